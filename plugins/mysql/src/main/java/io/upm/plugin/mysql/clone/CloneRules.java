package io.upm.plugin.mysql.clone;

import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.spi.PluginException;
import io.upm.spi.engine.EngineVersion;
import org.jspecify.annotations.Nullable;

/** The preconditions of MySQL's clone plugin. */
public final class CloneRules {
  /**
   * Finds the first table that a clone would leave empty, because only InnoDB data is copied
   * (manual, 7.6.7.14). MEMORY tables are empty after any restart, and the other excluded engines
   * store no data locally.
   */
  static final String NOT_COPIED =
      "SELECT COALESCE(MIN(CONCAT(table_schema, '.', table_name, ' (', engine, ')')), '') AS found"
          + " FROM information_schema.tables"
          + " WHERE engine NOT IN ('InnoDB', 'MEMORY', 'BLACKHOLE', 'FEDERATED', 'MRG_MYISAM')"
          + " AND table_schema NOT IN"
          + " ('mysql', 'sys', 'information_schema', 'performance_schema', 'ndbcluster')";

  /** Returns the size of the data that a clone copies. */
  static final String BYTES =
      "SELECT COALESCE(SUM(file_size), 0) AS bytes FROM information_schema.innodb_tablespaces";

  /**
   * The minimum space for changes during the clone, which go into both the copy and the original.
   */
  static final long MIN_RESERVE = 128 << 20;

  /** From this release on, all patch releases of a series can clone from each other. */
  private static final String CROSS_PATCH_CLONE_SINCE = "8.0.37";

  public static final String VERSIONS =
      "run the same version on both, or releases of the same series from %s on"
          .formatted(CROSS_PATCH_CLONE_SINCE);

  private CloneRules() {}

  /**
   * Whether a server can be cloned to one of another version (manual, 7.6.7.14).
   *
   * @param donor the donor's version
   */
  public static boolean isCompatible(EngineVersion donor, EngineVersion recipient) {
    boolean sameSeries = donor.at(0) == recipient.at(0) && donor.at(1) == recipient.at(1);
    return donor.compareTo(recipient) == 0
        || sameSeries
            && donor.atLeast(CROSS_PATCH_CLONE_SINCE)
            && recipient.atLeast(CROSS_PATCH_CLONE_SINCE);
  }

  /**
   * @throws PluginException of kind USER if the versions are incompatible
   */
  static void checkVersion(String unit, EngineVersion donor, EngineVersion recipient) {
    if (!isCompatible(donor, recipient)) {
      throw PluginException.user(
          "unit %s runs MySQL %s and this one %s, so its data can't be cloned: %s"
              .formatted(unit, donor, recipient, VERSIONS));
    }
  }

  /**
   * @param bytes the size of the server's tablespaces
   * @param free the free space on the volume
   * @throws PluginException of kind USER if there isn't enough disk space for a copy
   */
  public static void checkDiskSpace(long bytes, long free) {
    long needed = bytes + Math.max(MIN_RESERVE, bytes / 10);
    if (free < needed) {
      throw PluginException.user(
          "the data volume has %d MiB free; a physical-backup needs %d MiB there for a copy of the"
                  .formatted(free >> 20, needed >> 20)
              + " data and the changes during the copy: expand the volume, or take a"
              + " logical-backup");
    }
  }

  /**
   * Unlike a dump, a server's files contain the replication password in clear text.
   *
   * @throws PluginException of kind USER if they would be stored unencrypted
   */
  public static void checkEncrypted(@Nullable String encryption, boolean encrypted, String mode) {
    if (!encrypted && MysqlEngine.sharesData(mode)) {
      throw Place.wrong(
          "encryption",
          encryption,
          "AES256, because the files of a replicated server contain the replication" + " password");
    }
  }

  /**
   * @param found the result of {@link #NOT_COPIED}
   * @throws PluginException of kind USER if it found a table
   */
  static void checkEngines(String found) {
    if (!found.isEmpty()) {
      throw PluginException.user(
          ("table %s doesn't use InnoDB, and would be empty in a clone: take a"
                      + " logical-backup, or")
                  .formatted(found)
              + " ALTER TABLE … ENGINE=InnoDB");
    }
  }

  /** Says what a table that {@link #NOT_COPIED} has found means for a replicated set. */
  static String describeUncopied(String table) {
    return "No unit can be re-cloned, because table %s doesn't use InnoDB. Convert it on the source with ALTER TABLE … ENGINE=InnoDB."
        .formatted(table);
  }
}
