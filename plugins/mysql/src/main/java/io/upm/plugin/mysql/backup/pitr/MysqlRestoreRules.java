package io.upm.plugin.mysql.backup.pitr;

import io.upm.plugin.mysql.MysqlEngine;
import io.upm.spi.PluginException;
import io.upm.spi.engine.EngineSeries;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.instance.Instance;
import java.util.Optional;

/** Checks whether a backup can be restored on a unit. */
public final class MysqlRestoreRules {
  private MysqlRestoreRules() {}

  /**
   * A full backup includes the system tables, so it needs the same release series and no older
   * version.
   *
   * @throws PluginException of kind USER if the versions are incompatible
   */
  public static void checkVersion(String backup, EngineVersion target) {
    EngineVersion from = EngineVersion.parse(backup);
    if (from.compareTo(target) > 0 || !series(from).equals(series(target))) {
      throw PluginException.user(
          ("spec.parameters.source: a backup of MySQL %s can be restored on %s and"
                      + " later releases of its")
                  .formatted(from, from)
              + " series, but not on %s".formatted(target));
    }
  }

  /**
   * A dump of user databases or a binary log can be loaded into any server that isn't older.
   *
   * @throws PluginException of kind USER if the server is older
   */
  public static void checkNotOlder(String backup, EngineVersion target) {
    EngineVersion from = EngineVersion.parse(backup);
    if (from.compareTo(target) > 0) {
      throw PluginException.user(
          ("spec.parameters.source: a backup of MySQL %s can be restored on %s and"
                      + " later, but not on")
                  .formatted(from, from)
              + " %s".formatted(target));
    }
  }

  /**
   * Other units of the set couldn't replicate from a source with a different history.
   *
   * @throws PluginException of kind USER if the set has other replicating units
   */
  public static void requireSingleUnit(Instance instance) {
    if (MysqlEngine.sharesData(instance.mode()) && instance.peers().size() > 1) {
      throw PluginException.user(
          "UnitSet %s has %d units that replicate: scale it to 1, or restore into another set"
              .formatted(instance.identity().set(), instance.peers().size()));
    }
  }

  private static Optional<String> series(EngineVersion version) {
    return MysqlEngine.DESCRIPTOR.seriesOf(version).map(EngineSeries::name);
  }
}
