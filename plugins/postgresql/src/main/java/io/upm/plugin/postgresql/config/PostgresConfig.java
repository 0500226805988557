package io.upm.plugin.postgresql.config;

import io.upm.plugin.kit.config.ConfigCheck;
import io.upm.plugin.kit.config.OpenParameters;
import io.upm.plugin.kit.metric.CustomMetrics;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.plugin.postgresql.archive.ArchiveSettings;
import io.upm.plugin.postgresql.client.Quoted;
import io.upm.spi.Problem;
import io.upm.spi.action.ClonedServer;
import io.upm.spi.action.RecoveryActions;
import io.upm.spi.config.ConfigFile;
import io.upm.spi.config.ConfigInput;
import io.upm.spi.config.ConfigRenderer;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.engine.Account;
import io.upm.spi.instance.Instance;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Renders {@code postgresql.conf} from UPM's defaults, the sizing, the user's parameters, and the
 * fixed settings.
 */
public final class PostgresConfig implements ConfigRenderer {
  /** UPM's defaults that differ from the server's. Users may override them. */
  static final Map<String, String> DEFAULTS =
      Map.of(
          // The server sees the node's huge pages, and crashes with SIGBUS if its Pod may not use
          // any.
          "huge_pages", "off",
          // A Pod's /dev/shm has 64 MiB, which parallel queries exceed.
          "dynamic_shared_memory_type", "sysv",
          "log_line_prefix", "%m [%p] %q%u@%d ",
          "log_lock_waits", "on",
          "tcp_keepalives_idle", "60",
          "tcp_keepalives_interval", "10",
          "TimeZone", "UTC",
          "log_timezone", "UTC");

  @Override
  public List<Problem> check(ConfigInput input) {
    Instance instance = input.instance();
    ParameterCatalog catalog = PostgresParameters.of(instance.version());
    ConfigCheck check =
        new ConfigCheck(input, PostgresEngine.DESCRIPTOR.minimum())
            .parameters(catalog, values -> PostgresValues.check(instance, values))
            .then(() -> new SettingRules(instance, catalog, configurableSettings(input)).problems())
            .then(() -> CustomMetrics.check(input.parameters()))
            .then(ArchiveSettings.of(instance)::problems)
            .socket(PostgresLayout.of(instance).sockets().resolve(".s.PGSQL.65535"));
    for (Account account : PostgresEngine.DESCRIPTOR.accounts()) {
      String user = instance.user(account);
      check.require(
          user.matches("(?!pg_|(public|none)$)[\\w.@-]{1,63}"),
          "spec.env." + account.variable(),
          user,
          "at most 63 letters, digits and _.@-, and not public, none or pg_…");
    }
    return check.problems();
  }

  @Override
  public List<String> warnings(ConfigInput input, long dataVolumeBytes) {
    ParameterCatalog catalog = PostgresParameters.of(input.instance().version());
    Map<String, String> settings = configurableSettings(input);
    var warnings =
        new ArrayList<>(
            new SettingRules(input.instance(), catalog, settings)
                .warnings(
                    PostgresValues.normalize(catalog, input.parameters()).keySet(),
                    dataVolumeBytes));
    warnings.addAll(HostRule.warnings(input.instance(), settings));
    OpenParameters.unlisted(catalog, input.parameters()).keySet().stream()
        .filter(name -> !name.contains("."))
        .map(
            "spec.parameters.%s is not a setting that UPM knows. If the server doesn't have it either, the units refuse the configuration."
                ::formatted)
        .forEach(warnings::add);
    return warnings;
  }

  private static Map<String, String> configurableSettings(ConfigInput input) {
    Instance instance = input.instance();
    Map<String, String> userSettings =
        PostgresValues.normalize(PostgresParameters.of(instance.version()), input.parameters());
    var settings = new TreeMap<>(DEFAULTS);
    long connections = Long.parseLong(userSettings.getOrDefault("max_connections", "100"));
    settings.putAll(PostgresSizing.settings(instance.limits(), connections));
    if (ArchiveSettings.of(instance).isEnabled()) {
      settings.put("archive_timeout", ArchiveSettings.defaultTimeout(instance));
    }
    if (SettingRules.syncsSlots(instance, userSettings)) {
      settings.putAll(Map.of("sync_replication_slots", "on", "hot_standby_feedback", "on"));
    }
    settings.putAll(userSettings);
    if (RecoveryActions.isTemporary(instance)) {
      long locks =
          Math.max(
              Long.parseLong(settings.getOrDefault("max_locks_per_transaction", "64")),
              PostgresSizing.locksForExport(instance.limits()) / connections);
      settings.put("max_locks_per_transaction", Long.toString(locks));
    }
    return settings;
  }

  private static Map<String, String> fixedSettings(Instance instance) {
    PostgresLayout layout = PostgresLayout.of(instance);
    var settings = new TreeMap<String, String>();
    settings.put("listen_addresses", "*");
    settings.put("port", Integer.toString(PostgresEngine.port(instance)));
    settings.put("unix_socket_directories", layout.sockets().toString());
    settings.put("hba_file", layout.hba().toString());
    settings.put("ident_file", "/dev/null");
    settings.put("cluster_name", instance.identity().unit());
    settings.put("password_encryption", "scram-sha-256");
    settings.put("lc_messages", "C");
    // pg_rewind needs it where there are no checksums.
    settings.put("wal_log_hints", "on");
    // A standby also keeps its WAL until it is archived, because its primary may be lost before
    // that.
    settings.put("archive_mode", ArchiveSettings.of(instance).isEnabled() ? "always" : "off");
    if (PostgresEngine.majorVersion(instance) >= 17) {
      // For incremental backups.
      settings.put("summarize_wal", "on");
    }
    if (RecoveryActions.isTemporary(instance) || ClonedServer.isClone(instance)) {
      // Subscriptions, pg_cron and other schedulers all need a background worker.
      settings.put("max_worker_processes", "0");
      settings.put("max_logical_replication_workers", "0");
    }
    return settings;
  }

  @Override
  public List<ConfigFile> render(ConfigInput input) {
    PostgresLayout layout = PostgresLayout.of(input.instance());
    // If a setting appears twice, the later line wins.
    String text =
        "# Written by UPM: change spec.parameters instead.\n"
            + "include_if_exists "
            + Quoted.setting(layout.derivedSettings().toString())
            + "\n\n"
            + SettingsFile.text(configurableSettings(input))
            + "\n"
            + SettingsFile.text(fixedSettings(input.instance()))
            + "\n"
            + "include_if_exists "
            + Quoted.setting(layout.liveSettings().toString())
            + "\n"
            + "include_if_exists "
            + Quoted.setting(layout.synchronizedStandbySlots().toString())
            + "\n"
            + "include_dir "
            + Quoted.setting(layout.settings().toString())
            + "\n";
    return List.of(new ConfigFile(PostgresLayout.MAIN, text, false));
  }
}
