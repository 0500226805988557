package io.upm.plugin.mysql.config;

import io.upm.spi.config.Parameter;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.engine.EngineVersion;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Gives advice for common my.cnf options that users can't set here under that name. */
public final class UnsupportedOptions {
  private static final Set<String> MANAGED =
      Set.of(
          "bind_address",
          "binlog_format",
          "binlog_transaction_dependency_tracking",
          "datadir",
          "enforce_gtid_consistency",
          "general_log_file",
          "gtid_mode",
          "innodb_numa_interleave",
          "log_bin",
          "log_error",
          "log_replica_updates",
          "mysqlx_bind_address",
          "mysqlx_port",
          "mysqlx_socket",
          "pid_file",
          "plugin_load_add",
          "port",
          "read_only",
          "relay_log",
          "relay_log_recovery",
          "replica_parallel_type",
          "report_host",
          "report_port",
          "secure_file_priv",
          "server_id",
          "skip_name_resolve",
          "skip_replica_start",
          "slow_query_log_file",
          "socket",
          "super_read_only",
          "tmpdir",
          "user");

  /** UPM sets the options of these server plugins, except for those in the catalog. */
  private static final Set<String> MANAGED_PREFIXES =
      Set.of("group_replication_", "rpl_semi_sync_replica_", "rpl_semi_sync_source_");

  private static final Set<String> AUTHENTICATION =
      Set.of("authentication_policy", "default_authentication_plugin");

  /** Renamed options, apart from those in which only "slave" or "master" was replaced. */
  private static final Map<String, String> RENAMED =
      Map.of(
          "expire_logs_days", "binlog_expire_logs_seconds",
          "innodb_log_file_size", "innodb_redo_log_capacity",
          "tx_isolation", "transaction_isolation");

  /** Hints for replacements whose unit differs. */
  private static final Map<String, String> UNIT_HINTS =
      Map.of(
          "binlog_expire_logs_seconds", ", in seconds",
          "innodb_redo_log_capacity", ", the size of all its files together");

  private UnsupportedOptions() {}

  /** Returns what to do instead, or empty for an unknown name. */
  public static Optional<String> advice(String name, EngineVersion version) {
    String option = name.strip().toLowerCase(Locale.ROOT).replace('-', '_');
    ParameterCatalog catalog = MysqlParameters.of(version);
    if (catalog.find(option).isPresent()) {
      return Optional.empty();
    }
    if (AUTHENTICATION.contains(option)) {
      return Optional.of(authenticationAdvice(version));
    }
    String currentName =
        RENAMED.getOrDefault(
            option, option.replace("slave", "replica").replace("master", "source"));
    return catalog
        .find(currentName)
        .map(Parameter::name)
        .map(found -> "write " + found + UNIT_HINTS.getOrDefault(found, ""))
        .or(() ->
            MANAGED.contains(currentName)
                    || MANAGED_PREFIXES.stream().anyMatch(currentName::startsWith)
                ? Optional.of("leave it out, because UPM sets it")
                : Optional.empty());
  }

  /** {@code mysql_native_password} is disabled by default in 8.4, and removed in 9. */
  private static String authenticationAdvice(EngineVersion version) {
    return version.before("8.4")
        ? "leave it out; for a client that doesn't support caching_sha2_password,"
            + " change only its user: ALTER USER … IDENTIFIED WITH mysql_native_password"
            + " BY …"
        : "leave it out; clients must support caching_sha2_password";
  }
}
