package io.upm.plugin.mysql.config;

import io.upm.plugin.kit.config.OpenParameters;
import io.upm.spi.config.Parameter;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.engine.EngineVersion;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Names the options that users can't set, or not under that name, and gives advice for each. */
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

  /** Groups of options that UPM sets, or whose defaults it relies on. */
  private static final Pattern MANAGED_GROUPS =
      Pattern.compile(
          String.join(
              "|",
              "(admin|early_plugin|plugin|relay_log|report|rpl_semi_sync|ssl|mysqlx_ssl)(_.*)?",
              "gtid_(?!executed_compression_period).*|server_(uuid|id_bits)|tls_(?!version).*",
              "group_replication(?!_flow_control_|_transaction_size_limit|_compression_threshold"
                  + "|_communication_max_message_size|_poll_spin_loops).*",
              "clone|innodb|grant_tables|networking|name_resolve|replica_start|log_bin_index",
              "init_(file|replica)|offline_mode|terminology_use_previous|log_error_services"));

  /** Options that name a file or directory. Only UPM's own are backed up and cloned. */
  private static final Pattern PATHS =
      Pattern.compile(
          "(?!ft_stopword_file$)(.*_(dir|directory|directories|file|filename|path|tmpdir)|basedir|chroot)");

  /** Options with which servers would diverge, or their data couldn't be restored elsewhere. */
  private static final Pattern UNSAFE =
      Pattern.compile(
          String.join(
              "|",
              "replicate_.*|binlog_(do_db|ignore_db|error_action|encryption)|keyring_.*",
              "replica_(skip_errors|exec_mode)|sql_replica_skip_counter|sql_log_bin",
              "innodb_(force_.*|read_only|dedicated_server|(redo|undo)_log_encrypt)"));

  /** Options with which mysqld does something else than serve. */
  private static final Pattern COMMANDS =
      Pattern.compile(
          "daemonize|help|initialize(_insecure)?|print_defaults|no_.*|upgrade|validate_config|version");

  /** The server accepts these in front of any option. */
  private static final Pattern MODIFIER = Pattern.compile("^(loose|skip|disable|enable|maximum)_");

  private static final Set<String> VARIABLES_WITH_MODIFIER =
      Set.of("skip_external_locking", "skip_show_database");

  private static final Set<String> AUTHENTICATION =
      Set.of("authentication_policy", "default_authentication_plugin");

  /** Renamed options, apart from those in which only "slave" or "master" was replaced. */
  private static final Map<String, String> RENAMED =
      Map.of(
          "expire_logs_days",
          "binlog_expire_logs_seconds",
          "innodb_log_file_size",
          "innodb_redo_log_capacity",
          "time_zone",
          "default_time_zone",
          "tx_isolation",
          "transaction_isolation");

  /** Hints for replacements whose unit differs. */
  private static final Map<String, String> UNIT_HINTS =
      Map.of(
          "binlog_expire_logs_seconds", ", in seconds",
          "innodb_redo_log_capacity", ", the size of all its files together");

  private UnsupportedOptions() {}

  /** Returns what to do instead, or empty for a name that users may set. */
  public static Optional<String> advice(String name, EngineVersion version) {
    String option = OpenParameters.comparableName(name);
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
        .or(() -> reservedAdvice(currentName))
        .or(() -> modifierAdvice(currentName, version))
        .or(() -> MysqlParameters.hintForOtherVersion(option, version));
  }

  private static Optional<String> reservedAdvice(String option) {
    if (MANAGED.contains(option)
        || MANAGED_GROUPS.matcher(option).matches()
        || PATHS.matcher(option).matches()) {
      return Optional.of("leave it out, because UPM sets it");
    }
    if (UNSAFE.matcher(option).matches()) {
      return Optional.of("leave it out, because failover, cloning or backups would be unsafe");
    }
    return COMMANDS.matcher(option).matches()
        ? Optional.of("leave it out, because UPM starts and upgrades the server")
        : Optional.empty();
  }

  /** A modifier would get past the checks of the option behind it. */
  private static Optional<String> modifierAdvice(String option, EngineVersion version) {
    String modified = MODIFIER.matcher(option).replaceFirst("");
    return modified.equals(option) || VARIABLES_WITH_MODIFIER.contains(option)
        ? Optional.empty()
        : advice(modified, version)
            .or(() -> Optional.of("write %s, with a value".formatted(modified)));
  }

  /** {@code mysql_native_password} is disabled by default in 8.4, and removed in 9. */
  private static String authenticationAdvice(EngineVersion version) {
    if (version.atLeast("9.0")) {
      return "leave it out; clients must support caching_sha2_password";
    }
    return "leave it out; for a client that doesn't support caching_sha2_password,"
        + (version.atLeast("8.4")
            ? " set the parameter mysql_native_password to ON, restart, and"
            : "")
        + " change only its user: ALTER USER … IDENTIFIED WITH mysql_native_password BY …";
  }
}
