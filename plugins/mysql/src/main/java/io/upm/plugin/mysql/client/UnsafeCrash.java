package io.upm.plugin.mysql.client;

import java.util.Arrays;
import java.util.Optional;

/**
 * A crash after which a server's rows may not match its GTID set. Comparing GTID sets can't reveal
 * that, so the agent records the crash and starts the server with it in {@code report_user}, a
 * read-only variable that has no effect on replication. Whoever reads the server's state therefore
 * learns of the crash in the same query, without waiting for a report of the agent.
 *
 * @param cause why the crash was unsafe
 * @param id distinguishes it from other crashes
 */
public record UnsafeCrash(Cause cause, String id) {
  /** Why crash recovery can't be relied on. */
  public enum Cause {
    /** InnoDB and the binary log may have lost different commits. */
    RELAXED_FLUSH(
        "upm-crash-flush-",
        "it crashed while innodb_flush_log_at_trx_commit or sync_binlog was not 1"),
    /** A statement changes such a table at once, and is logged only when it ends. */
    NON_TRANSACTIONAL_TABLES(
        "upm-crash-tables-", "it crashed as the source with MyISAM, ARCHIVE or CSV tables in use");

    private final String prefix;
    private final String description;

    Cause(String prefix, String description) {
      this.prefix = prefix;
      this.description = description;
    }
  }

  /** Reads a {@link #label}; empty for any other text. */
  public static Optional<UnsafeCrash> parse(String label) {
    return Arrays.stream(Cause.values())
        .filter(cause -> label.startsWith(cause.prefix))
        .findFirst()
        .map(cause -> new UnsafeCrash(cause, label.substring(cause.prefix.length())));
  }

  /** The value of {@code report_user}. */
  public String label() {
    return cause.prefix + id;
  }

  /** What happened and what follows from it, as a clause about the server. */
  public String description() {
    return cause.description + ", so its rows may differ from those of the other servers";
  }
}
