package io.upm.plugin.postgresql.importing;

import io.upm.plugin.kit.client.SqlSession;
import java.sql.SQLException;
import java.time.Duration;

/**
 * Marks a position in the source's WAL, and waits for the target to pass it. It uses no table,
 * because the source's own publications could send that to subscribers that lack it.
 */
public final class ImportMarker {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

  private ImportMarker() {}

  /**
   * Returns whether the target gets all that the source has committed by now, within the timeout.
   */
  public static boolean awaitCatchUp(
      SqlSession source, SqlSession target, String name, Duration timeout) throws SQLException {
    long deadline = System.nanoTime() + timeout.toNanos();
    if (ImportCatalog.isTrue(source, "to_regclass('%s.flush') IS NULL".formatted(name))) {
      source.run("CREATE SEQUENCE %s.flush".formatted(name));
    }
    // Only flushed WAL is sent. A commit that has written something flushes the asynchronous
    // commits before it.
    String position =
        source.value("SELECT pg_current_wal_insert_lsn(), setval('%s.flush', 1)".formatted(name));
    // The apply worker reads a keepalive only after it has applied all earlier transactions.
    // Without keepalives, it confirms its position.
    while (!ImportCatalog.isTrue(
            target,
            "bool_or(latest_end_lsn > '%s') FROM pg_stat_subscription WHERE subname = '%s' AND relid IS NULL"
                .formatted(position, name))
        && !ImportCatalog.isTrue(
            source,
            "confirmed_flush_lsn > '%s' FROM pg_replication_slots WHERE slot_name = '%s'"
                .formatted(position, name))) {
      if (System.nanoTime() - deadline >= 0) {
        return false;
      }
      target.pause(POLL_INTERVAL);
    }
    return true;
  }
}
