package io.upm.plugin.postgresql.live;

import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.config.SettingsFile;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Instance;
import java.nio.file.Files;
import java.sql.SQLException;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Maintains {@code synchronized_standby_slots}, which keeps the consumers of failover slots behind
 * the standbys. A consumer that is ahead of the next primary would miss that primary's first
 * changes.
 *
 * <p>Consumers wait for every listed standby, so only streaming standbys are listed. While none is
 * streaming, as just after a promotion, all are listed in rpl_sync, where commits wait too, and
 * none in rpl_async.
 */
public final class SynchronizedStandbySlots {
  /** Returns no row if the setting is up to date, or if ALTER SYSTEM overrides it. */
  private static final String CHANGED_VALUE =
      """
      SELECT wanted FROM (SELECT coalesce(string_agg(slot_name, ',' ORDER BY slot_name) FILTER (WHERE state = 'streaming'),
          string_agg(slot_name, ',' ORDER BY slot_name) FILTER (WHERE %s), '') AS wanted
        FROM pg_replication_slots LEFT JOIN pg_stat_replication ON pid = active_pid
        WHERE slot_type = 'physical' AND starts_with(slot_name, 'upm_')) slots
      WHERE current_setting('sync_replication_slots')::bool AND wanted <> current_setting('synchronized_standby_slots')
        AND NOT EXISTS (SELECT FROM pg_settings WHERE name = 'synchronized_standby_slots' AND sourcefile ~ 'auto.conf$')
      """;

  private static final String CHANGED_IN_SYNC_MODE = CHANGED_VALUE.formatted(true);
  private static final String CHANGED_IN_ASYNC_MODE = CHANGED_VALUE.formatted(false);

  private SynchronizedStandbySlots() {}

  /** A server that starts as the primary has consumers before its first probe. */
  public static void writeForPrimaryStart(Instance instance) {
    PostgresLayout layout = PostgresLayout.of(instance);
    if (instance.mode().equals(PostgresEngine.SYNC)
        && "on".equals(SettingsFile.read(layout.configuration()).get("sync_replication_slots"))) {
      String slots =
          instance.peers().stream()
              .map(peer -> "upm_" + peer.unit().replace('-', '_'))
              .filter(slot -> Files.exists(layout.data().resolve("pg_replslot").resolve(slot)))
              .collect(Collectors.joining(","));
      SettingsFile.write(
          layout.synchronizedStandbySlots(), Map.of("synchronized_standby_slots", slots));
    }
  }

  /** Updates the setting to the current standbys. */
  public static void update(Instance instance, PostgresSession session) throws SQLException {
    if (!PostgresEngine.isReplicated(instance.mode())
        || PostgresEngine.majorVersion(instance) < 17) {
      return;
    }
    var file = PostgresLayout.of(instance).synchronizedStandbySlots();
    for (Map<String, String> row :
        session.rows(
            instance.mode().equals(PostgresEngine.SYNC)
                ? CHANGED_IN_SYNC_MODE
                : CHANGED_IN_ASYNC_MODE)) {
      try {
        SettingsFile.write(
            file, Map.of("synchronized_standby_slots", row.getOrDefault("wanted", "")));
        session.run("SELECT pg_reload_conf()");
      } catch (PluginException ignored) {
        // This doesn't affect the server's health, and the next probe tries again.
      }
    }
  }
}
