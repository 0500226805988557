package io.upm.plugin.mysql.backup;

import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.clone.LocalClone;
import io.upm.spi.PluginException;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Refuses a snapshot from which a crash recovery would not get every commit. */
final class SnapshotRules {
  /** The values with which each commit and each page is safe on disk. */
  private static final Map<String, Set<String>> SAFE_VALUES =
      Map.of(
          "innodb_flush_log_at_trx_commit", Set.of("1"),
          "sync_binlog", Set.of("1"),
          "innodb_doublewrite", Set.of("1", "ON", "DETECT_AND_RECOVER"));

  private static final String EXTERNAL_FILES =
      "SELECT path FROM information_schema.innodb_datafiles WHERE path LIKE '/%' OR path LIKE '../%' LIMIT 1";

  private SnapshotRules() {}

  /**
   * @throws PluginException of kind USER if the server is not fit for a snapshot
   */
  static void check(MysqlSession session) throws SQLException {
    for (Map.Entry<String, Set<String>> variable : new TreeMap<>(SAFE_VALUES).entrySet()) {
      String value = session.global(variable.getKey());
      if (!variable.getValue().contains(value)) {
        throw PluginException.user(
            "A snapshot could lack commits or be corrupt, because %s is %s. Set it to 1, or use backups to the bucket."
                .formatted(variable.getKey(), value));
      }
    }
    if (session.pairs("SHOW GLOBAL STATUS LIKE 'Innodb_redo_log_enabled'").containsValue("OFF")) {
      throw PluginException.user(
          "A snapshot would be corrupt, because the redo log is disabled. Run: ALTER INSTANCE ENABLE INNODB REDO_LOG");
    }
    Optional<String> table = LocalClone.findUncopiedTable(session);
    if (table.isPresent()) {
      throw PluginException.user(
          "A snapshot could be corrupt, because table %s is not crash-safe. Convert it with ALTER TABLE … ENGINE=InnoDB, or take a logical-backup."
              .formatted(table.get()));
    }
    Optional<Map<String, String>> file = session.row(EXTERNAL_FILES);
    if (file.isPresent()) {
      throw PluginException.user(
          "A snapshot can't be restored with the tablespace file %s, whose path is not relative to the data directory. Move its tables with ALTER TABLE … TABLESPACE = innodb_file_per_table."
              .formatted(file.get().get("path")));
    }
  }
}
