package io.upm.plugin.mysql.backup.pitr;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.client.LocalMysql;
import io.upm.plugin.mysql.client.MysqlLogin;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.client.SemiSyncCheck;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import java.io.DataInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.regex.Pattern;

/** Reads and rotates the binary logs of a running server. */
final class ServerLogs implements AutoCloseable {
  /** ER_CANNOT_PURGE_BINLOG_WITH_BACKUP_LOCK. */
  private static final int BACKUP_IS_RUNNING = 4085;

  private static final Pattern NAME = Pattern.compile("[\\w.-]+");

  private static final Duration MAX_CLOCK_SKEW = Duration.ofSeconds(2);

  private final MysqlSession session;

  ServerLogs(MysqlSession session) {
    this.session = session;
  }

  /** Opens a session of its own, which must be closed. */
  ServerLogs(Instance instance, Accounts accounts) throws SQLException {
    this(MysqlSession.open(MysqlLogin.administrator(instance, accounts), LocalMysql.TIMEOUT));
  }

  /**
   * Whether the server is a source. A replica or a fenced server may have transactions that the
   * set's history lacks.
   */
  boolean isWritable() throws SQLException {
    session.within(LocalMysql.TIMEOUT);
    return !session.isSuperReadOnly();
  }

  /** Whether the server has these transactions, and its files have all of its other ones. */
  boolean continues(GtidSet archived) throws SQLException {
    return executed().contains(archived) && archived.contains(purged());
  }

  /**
   * Whether the server has reused GTIDs of a backup for other transactions, as it does after its
   * volume was restored from an older snapshot. It has if a file that it began after the backup
   * doesn't follow all of the backup's transactions that originate from this server.
   */
  boolean hasReusedGtids(ArchivedBackup backup, Path directory) throws SQLException {
    Instant ended = Instant.parse(backup.manifest().ended()).plus(MAX_CLOCK_SKEW);
    List<String> later =
        sizes().sequencedKeySet().reversed().stream()
            .takeWhile(name -> creationTime(directory.resolve(name)).isAfter(ended))
            .toList();
    if (later.isEmpty()) {
      return false;
    }
    GtidSet missing = backup.gtids().minus(previous(later.getLast())).minus(purged());
    return !missing.equals(missing.withoutOrigin(session.global("server_uuid")));
  }

  /** The first event follows the magic number, and starts with its time in seconds. */
  static Instant creationTime(Path file) {
    return FileWork.get(
        "a binary log can't be read",
        () -> {
          try (var in = new DataInputStream(Files.newInputStream(file))) {
            in.skipNBytes(Integer.BYTES);
            return Instant.ofEpochSecond(
                Integer.toUnsignedLong(Integer.reverseBytes(in.readInt())));
          }
        });
  }

  /** Returns the size of each file, oldest first. */
  SequencedMap<String, Long> sizes() throws SQLException {
    var sizes = new LinkedHashMap<String, Long>();
    for (Map<String, String> row : session.rows("SHOW BINARY LOGS")) {
      sizes.put(
          row.getOrDefault("log_name", ""), Long.parseLong(row.getOrDefault("file_size", "0")));
    }
    return sizes;
  }

  /** Does nothing while a backup holds its lock. The name was checked by {@link #previous}. */
  void purgeBefore(String name) throws SQLException {
    try {
      session.run("PURGE BINARY LOGS TO '%s'".formatted(name));
    } catch (SQLException e) {
      if (e.getErrorCode() != BACKUP_IS_RUNNING) {
        throw e;
      }
    }
  }

  @Override
  public void close() {
    session.close();
  }

  /** Returns the server's executed GTID set. */
  GtidSet executed() throws SQLException {
    // The upload since the last query may have taken long.
    session.within(LocalMysql.TIMEOUT);
    return session.executed();
  }

  /** Whether the server is a replica, which may not know its source's latest commits. */
  boolean isReplica() throws SQLException {
    return session.row("SHOW REPLICA STATUS").isPresent();
  }

  /**
   * Rotates the log, and lists the files back to the archived position, or all if none reaches it.
   *
   * @throws PluginException of kind USER if a file is encrypted by the server
   */
  BinlogSelection flush(GtidSet archived) throws SQLException {
    if (SemiSyncCheck.commitsAreBlocked(session)) {
      throw PluginException.retryable(
          "the binary log can't be rotated while commits wait for a replica. Try again when a replica is ready",
          null);
    }
    session.run("FLUSH NO_WRITE_TO_BINLOG BINARY LOGS");
    GtidSet purged = purged();
    var files = new ArrayList<BinlogFile>();
    for (Map<String, String> row : session.rows("SHOW BINARY LOGS").reversed()) {
      String name = row.getOrDefault("log_name", "");
      if ("Yes".equals(row.get("encrypted"))) {
        throw PluginException.user(
            "binary log %s is encrypted by the server (binlog_encryption): it can't be archived"
                .formatted(name));
      }
      var file =
          new BinlogFile(name, Long.parseLong(row.getOrDefault("file_size", "0")), previous(name));
      files.addFirst(file);
      // The last file is still being written.
      if (files.size() > 1 && archived.contains(file.previous())) {
        break;
      }
    }
    return BinlogSelection.of(List.copyOf(files), purged);
  }

  /**
   * Returns {@code gtid_purged} (manual, 19.1.3.3). It covers purged files and transactions that
   * came from a clone or a restore. The files themselves show only the former.
   */
  GtidSet purged() throws SQLException {
    return GtidSet.parse(
        session
            .row("SELECT @@GLOBAL.gtid_purged AS gtids")
            .map(row -> row.get("gtids"))
            .orElse(""));
  }

  GtidSet previous(String name) throws SQLException {
    if (!NAME.matcher(name).matches()) {
      throw PluginException.internal(
          "binary log \"%s\" has an unexpected name".formatted(name), null);
    }
    // It is among the first events. The file name can't be a bound parameter here.
    return session.rows("SHOW BINLOG EVENTS IN '%s' LIMIT 3".formatted(name)).stream()
        .filter(row -> "Previous_gtids".equals(row.get("event_type")))
        .map(row -> GtidSet.parse(row.getOrDefault("info", "")))
        .findFirst()
        .orElseThrow(() ->
            PluginException.user("binary log %s has no Previous_gtids event".formatted(name)));
  }
}
