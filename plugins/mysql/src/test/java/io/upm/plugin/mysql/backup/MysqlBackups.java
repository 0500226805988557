package io.upm.plugin.mysql.backup;

import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.mysql.backup.pitr.ArchivedBackup;
import io.upm.plugin.mysql.backup.pitr.BinlogBackup;
import io.upm.records.catalog.CatalogKeys;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.Encoding.Compression;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Creates descriptions of stored backups. Times are minutes after {@link #BEGAN}. */
public final class MysqlBackups {
  static final Instant BEGAN = Instant.parse("2026-11-22T10:00:00Z");
  public static final String A = "3e11fa47-71ca-11e1-9e33-c80aa9429562";
  public static final String B = "4a6f3b1c-0000-11ee-8000-0242ac120002";

  private MysqlBackups() {}

  public static Instant minute(int minutes) {
    return BEGAN.plusSeconds(60L * minutes);
  }

  public static ArchivedBackup full(int ended, String gtids) {
    return archived(
        LogicalBackup.NAME, ended, Map.of(ArchivedBackup.GTID_SET, gtids), minute(ended));
  }

  /** Returns a binlog backup whose last transaction was committed a minute before the backup. */
  public static ArchivedBackup link(int made, String base, String gtids) {
    var position = new HashMap<String, String>();
    position.put(ArchivedBackup.GTID_BASE, base);
    position.put(ArchivedBackup.GTID_SET, gtids);
    position.put(CatalogKeys.FROM, BEGAN.toString());
    position.put(CatalogKeys.UNTIL, minute(made).toString());
    if (!base.equals(gtids)) {
      position.put(ArchivedBackup.LAST, minute(made - 1).toString());
    }
    return archived(BinlogBackup.NAME, made, position, minute(made));
  }

  private static ArchivedBackup archived(
      String method, int minutes, Map<String, String> position, Instant ended) {
    return new ArchivedBackup(
        Place.of("source", "s3://backups/apps/db/%03d-db-0/".formatted(minutes)),
        new BackupManifest(
            BackupManifest.FORMAT,
            "mysql",
            "8.4.5",
            method,
            "apps",
            "db",
            "db-0",
            ended.toString(),
            ended.toString(),
            position,
            Compression.ZSTD,
            "",
            List.of()));
  }
}
