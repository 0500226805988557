package io.upm.plugin.proxysql.engine;

import io.upm.plugin.kit.ParameterTable;
import io.upm.plugin.kit.config.ConfigCheck;
import io.upm.plugin.kit.config.PlainSettings;
import io.upm.plugin.proxysql.ProxysqlEngine;
import io.upm.plugin.proxysql.client.AdminSql;
import io.upm.spi.Problem;
import io.upm.spi.config.ConfigFile;
import io.upm.spi.config.ConfigInput;
import io.upm.spi.config.ConfigRenderer;
import io.upm.spi.config.Parameter;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.engine.Account;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.instance.Instance;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Renders the variables that differ from ProxySQL's own defaults. Pure. */
public final class ProxysqlConfig implements ConfigRenderer {
  static final String FILE = "variables.conf";

  private static final List<Parameter> PARAMETERS = ParameterTable.read(ProxysqlConfig.class);

  /** The variables whose default in the table is UPM's. The table says why. */
  private static final List<String> TUNED =
      List.of(
          "mysql-auto_increment_delay_multiplex_timeout_ms",
          "mysql-connect_retries_delay",
          "mysql-connect_retries_on_failure",
          "mysql-connect_timeout_server_max",
          "mysql-default_authentication_plugin",
          "mysql-default_charset",
          "mysql-default_collation_connection",
          "mysql-enforce_autocommit_on_reads",
          "mysql-hostgroup_manager_verbose",
          "mysql-monitor_local_dns_cache_ttl",
          "mysql-poll_timeout_on_failure",
          "mysql-query_cache_size_MB",
          "mysql-query_retries_on_failure",
          "mysql-threads");

  /**
   * Without multiplexing, ProxySQL still repeats a read on another server connection, where
   * LAST_INSERT_ID() is 0, unless the session has a recent INSERT. So every INSERT counts as
   * recent. And unused connections must not take up the database's {@code max_connections}.
   */
  private static final Map<String, String> SESSION_DEFAULTS =
      Map.of("mysql-auto_increment_delay_multiplex", "1000000", "mysql-free_connections_pct", "1");

  public static ParameterCatalog catalog(EngineVersion version) {
    return ParameterCatalog.of(
        PARAMETERS.stream().filter(one -> one.served().by(version)).toList());
  }

  public static Optional<String> insteadOf(String name, EngineVersion version) {
    return owned(name)
        .or(() ->
            catalog(version).all().stream()
                .map(Parameter::name)
                .filter(
                    known -> known.substring(known.indexOf('-') + 1).equalsIgnoreCase(name.strip()))
                .findFirst()
                .map("write %s"::formatted));
  }

  private static Optional<String> owned(String name) {
    String variable = name.strip().toLowerCase(Locale.ROOT).replace('-', '_');
    if (variable.matches("admin_(admin|stats)_credentials|mysql_monitor_(username|password)")) {
      return Optional.of("put the user's password into the UnitSet's Secret instead");
    }
    if (variable.matches("admin_cluster_(username|password)")) {
      return Optional.of(
          "leave it out, because ProxysqlSync configures each unit, and ProxySQL Cluster would overwrite that");
    }
    return variable.matches(
            "mysql_(interfaces|have_ssl)|admin_(\\w+_ifaces|read_only|version|version_check)")
        ? Optional.of("leave it out, because UPM depends on it to manage ProxySQL")
        : Optional.empty();
  }

  @Override
  public List<Problem> check(ConfigInput input) {
    Instance instance = input.instance();
    ParameterCatalog catalog = catalog(instance.version());
    var check =
        new ConfigCheck(input, ProxysqlEngine.DESCRIPTOR.minimum())
            .parameters(catalog, _ -> List.of())
            .then(() -> PlainSettings.check(input.parameters()))
            .then(() -> ownedAmong(input.parameters()));
    for (Account account : ProxysqlEngine.DESCRIPTOR.accounts()) {
      check.require(
          instance.user(account).matches("(?!upm-)[\\w.-]{1,32}"),
          "spec.env." + account.variable(),
          instance.user(account),
          "up to 32 letters, digits, dots, dashes and underscores, not beginning with upm-");
    }
    String tls = input.parameters().getOrDefault(ProxysqlRequiredTls.PARAMETER, "false");
    return check
        .require(
            !tls.strip().matches("(?i)on|yes|true|1")
                || instance.layout().volumes().containsKey("certificate"),
            "spec.parameters." + ProxysqlRequiredTls.PARAMETER,
            tls,
            "off, because the UnitSet has no certificate; set spec.tls.enabled to true first")
        .require(
            !instance.user(ProxysqlEngine.REMOTE_ADMIN).equals("admin"),
            "spec.env.RADM_USER",
            "admin",
            "another name, because ProxySQL refuses remote logins of admin")
        .problems();
  }

  /** Newer versions accept any name, so the catalogue doesn't keep these out. */
  static List<Problem> ownedAmong(Map<String, String> parameters) {
    return parameters.keySet().stream()
        .sorted()
        .flatMap(name -> owned(name).map(why -> new Problem("spec.parameters", name, why)).stream())
        .toList();
  }

  @Override
  public List<String> warnings(ConfigInput input, long dataVolumeBytes) {
    String retries =
        spell(catalog(input.instance().version()), input.parameters())
            .getOrDefault("mysql-query_retries_on_failure", "0");
    return retries.equals("0")
        ? List.of()
        : List.of(
            "mysql-query_retries_on_failure is %s. A write that was running when the primary failed can then be applied twice."
                .formatted(retries));
  }

  @Override
  public List<ConfigFile> render(ConfigInput input) {
    ParameterCatalog catalog = catalog(input.instance().version());
    var variables = new HashMap<String, String>();
    TUNED.forEach(
        name -> catalog.find(name).ifPresent(one -> variables.put(name, one.defaultValue())));
    variables.putAll(spell(catalog, input.parameters()));
    if ("false".equals(variables.get(AdminSql.MULTIPLEXING))) {
      SESSION_DEFAULTS.forEach(variables::putIfAbsent);
    }
    return List.of(new ConfigFile(FILE, PlainSettings.render(variables), false));
  }

  /** A unit with a new volume gets its servers and users from its ProxysqlSync. */
  @Override
  public boolean keepsData(ConfigInput input) {
    return false;
  }

  /** Returns valid parameters as ProxySQL shows them. */
  static Map<String, String> spell(ParameterCatalog catalog, Map<String, String> parameters) {
    var variables = new TreeMap<>(catalog.normalize(parameters));
    variables.replaceAll((name, value) -> {
      Parameter parameter = catalog.find(name).orElseThrow();
      return switch (parameter.type()) {
        case BOOLEAN -> Boolean.toString(parameter.same(value, "ON"));
        case INTEGER -> new BigDecimal(value).toPlainString();
        case SIZE -> Parameter.bytes(value).orElseThrow().toPlainString();
        case ENUMERATION ->
            parameter.range().values().stream()
                .filter(value::equalsIgnoreCase)
                .findFirst()
                .orElse(value);
        default -> value.strip();
      };
    });
    return variables;
  }

  static Map<String, String> read(Path directory) {
    return Files.exists(directory.resolve(FILE))
        ? PlainSettings.read(directory.resolve(FILE))
        : new HashMap<>();
  }
}
