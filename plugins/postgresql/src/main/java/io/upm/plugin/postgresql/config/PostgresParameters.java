package io.upm.plugin.postgresql.config;

import io.upm.plugin.kit.ParameterTable;
import io.upm.plugin.kit.config.OpenParameters;
import io.upm.plugin.kit.metric.CustomMetrics;
import io.upm.spi.config.Parameter;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.engine.EngineVersion;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The parameters that users may set, by major version: a table generated from real servers, and
 * UPM's own parameters.
 */
public final class PostgresParameters {
  public static final String NETWORKS = "client_networks";
  public static final String REQUIRE_TLS = "require_tls";
  public static final String SUPERUSER_NETWORKS = "superuser_networks";
  public static final String HOST_RULES = "pg_hba";
  public static final String INIT_SQL = "init_sql";

  private static final Set<String> UPM_PARAMETERS =
      Set.of(
          NETWORKS,
          REQUIRE_TLS,
          SUPERUSER_NETWORKS,
          HOST_RULES,
          INIT_SQL,
          CustomMetrics.PARAMETER,
          "encoding",
          "locale",
          "locale_provider",
          "data_checksums");

  /**
   * The settings that UPM reserves, because files, replication, backups or logins depend on them.
   */
  private static final Pattern RESERVED =
      Pattern.compile(
          "(config|hba|ident|external_pid|promote_trigger)_file|data_directory|listen_addresses|port|unix_socket_.*"
              + "|cluster_name|ssl|ssl_(cert|key|ca|crl)_(file|dir)|ssl_passphrase_.*|password_encryption|db_user_namespace"
              + "|logging_collector|log_(destination|directory|filename|file_mode|rotation_.*|truncate_on_rotation)|lc_messages"
              + "|syslog_.*|event_source|bonjour.*|fsync|full_page_writes|wal_log_hints|hot_standby|restart_after_crash"
              + "|archive_(mode|command|library|cleanup_command)|restore_command|recovery_(target.*|end_command|min_apply_delay)"
              + "|primary_(conninfo|slot_name)|synchronous_standby_names|synchronized_standby_slots|sync_replication_slots"
              + "|wal_receiver_create_temp_slot|summarize_wal|allow_alter_system|default_transaction_read_only"
              + "|transaction_(isolation|read_only|deferrable)|application_name|client_encoding|exit_on_error"
              + "|include(_dir|_if_exists)?|upm\\..*|role|session_authorization|(pre|post)_auth_delay");

  private static final List<Parameter> ALL = ParameterTable.read(PostgresParameters.class);

  private PostgresParameters() {}

  public static ParameterCatalog of(EngineVersion version) {
    return ParameterCatalog.of(
        ALL.stream().filter(parameter -> parameter.served().by(version)).toList());
  }

  /** Returns what to do instead of setting a name that UPM reserves or this version lacks. */
  public static Optional<String> insteadOf(String name, EngineVersion version) {
    if (name.equalsIgnoreCase("hba_file")) {
      return Optional.of("put your rules into the parameter " + HOST_RULES);
    }
    return isReserved(name)
        ? Optional.of("leave it out, because UPM sets it")
        : OpenParameters.hintForOtherVersion(ALL, name, version);
  }

  public static boolean isReserved(String name) {
    return RESERVED.matcher(name.toLowerCase(Locale.ROOT).replace('-', '_')).matches();
  }

  /** Whether UPM interprets the parameter, and it is not a setting of the server. */
  public static boolean isUpmParameter(String name) {
    return UPM_PARAMETERS.contains(name);
  }
}
