package io.upm.plugin.proxysql.engine;

import io.upm.plugin.kit.config.SettingChanges;
import io.upm.plugin.kit.config.UnlistedSettings;
import io.upm.plugin.proxysql.client.AdminSql;
import io.upm.plugin.proxysql.client.WireSession;
import io.upm.spi.PluginException;
import io.upm.spi.Problem;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.config.ParameterChange;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.LiveParameters;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Changes the variables of a running ProxySQL. */
record ProxysqlVariables(LocalAdmin local) implements LiveParameters {

  /** Removing a variable that ProxySQL started with takes a restart, unless it is listed. */
  @Override
  public List<ParameterChange> changes(Instance instance, Path before, Path after) {
    ParameterCatalog catalog = ProxysqlConfig.catalog(instance.version());
    UnlistedSettings unlisted = UnlistedSettings.of(instance);
    return SettingChanges.between(
        catalog,
        ProxysqlConfig.read(before),
        ProxysqlConfig.read(after),
        (parameter, _, value) ->
            Optional.of(
                catalog.lists(parameter.name())
                    ? parameter.impact()
                    : unlisted.impact(parameter.name(), value)));
  }

  /** The next probe applies {@code require_tls}. */
  @Override
  public void apply(Instance instance, List<ParameterChange> changes) {
    ParameterCatalog catalog = ProxysqlConfig.catalog(instance.version());
    UnlistedSettings unlisted = UnlistedSettings.of(instance);
    Map<String, String> current = local.use(instance, ProxysqlVariables::read);
    var values = new TreeMap<String, String>();
    for (ParameterChange change : changes) {
      String name = change.name();
      if (!catalog.lists(name) && change.before().isEmpty() && current.containsKey(name)) {
        unlisted.recordDefault(name, current.getOrDefault(name, ""));
      }
      String defaultValue =
          unlisted.defaultValue(name).orElse(catalog.find(name).orElseThrow().defaultValue());
      values.put(name, change.after().isEmpty() ? defaultValue : change.after());
    }
    values.remove(ProxysqlRequiredTls.PARAMETER);
    setAllOrNone(instance, values);
  }

  /** Sets variables. ProxySQL drops a bad value without an error, so they are read back. */
  void setAllOrNone(Instance instance, Map<String, String> values) {
    values.forEach((name, value) -> {
      if (name.matches("mysql-ssl_p2s_(ca|capath|cert|crl|crlpath|key)")
          && !value.isEmpty()
          && !Files.isReadable(Path.of(value))) {
        throw PluginException.user(
            new Problem(
                    "spec.parameters." + name,
                    value,
                    "a file in the Pod, such as /CERT_MOUNT/ca.crt")
                .sentence());
      }
    });
    local.use(
        instance,
        admin -> {
          Map<String, String> previous = read(admin);
          for (String name : values.keySet()) {
            if (!previous.containsKey(name)) {
              throw PluginException.user("This ProxySQL has no variable %s.".formatted(name));
            }
          }
          load(admin, values);
          Map<String, String> actual = read(admin);
          for (var wanted : values.entrySet()) {
            if (!wanted.getValue().equalsIgnoreCase(actual.get(wanted.getKey()))) {
              load(admin, previous);
              throw PluginException.user(
                  "ProxySQL refuses %s = \"%s\", and would use \"%s\". Its manual lists the allowed values."
                      .formatted(wanted.getKey(), wanted.getValue(), actual.get(wanted.getKey())));
            }
          }
          return true;
        });
  }

  /** Loads the values that differ, without verifying them. */
  static void load(WireSession admin, Map<String, String> values) throws SQLException {
    Map<String, String> current =
        admin.pairs(
            "SELECT * FROM GLOBAL_VARIABLES WHERE variable_name IN (%s)"
                .formatted(
                    values.keySet().stream()
                        .map(AdminSql::text)
                        .collect(Collectors.joining(", "))));
    var modules = new TreeSet<String>();
    for (var wanted : values.entrySet()) {
      if (!wanted.getValue().equals(current.get(wanted.getKey()))) {
        admin.run(AdminSql.setVariable(wanted.getKey(), wanted.getValue()));
        modules.add(wanted.getKey().startsWith("admin-") ? "ADMIN" : "MYSQL");
      }
    }
    admin.runAll(modules.stream().map("LOAD %s VARIABLES TO RUNTIME"::formatted).toList());
  }

  private static Map<String, String> read(WireSession admin) throws SQLException {
    return admin.pairs("SELECT * FROM GLOBAL_VARIABLES");
  }

  @Override
  public List<String> drift(Instance instance, Path configuration) {
    Map<String, String> actual = local.use(instance, ProxysqlVariables::read);
    var drift = new ArrayList<String>();
    Map<String, String> configured = ProxysqlConfig.read(configuration);
    configured.remove(ProxysqlRequiredTls.PARAMETER);
    configured.forEach((name, value) -> {
      if (!actual.containsKey(name)) {
        drift.add("This ProxySQL has no variable %s. Remove the parameter.".formatted(name));
      } else if (!value.equalsIgnoreCase(actual.get(name))
          && !name.equals(ProxysqlProbe.MONITOR_ENABLED)) {
        drift.add(
            "%s is \"%s\" in ProxySQL, and \"%s\" in the configuration. Set it with the action set-variable, or change the parameter."
                .formatted(name, actual.get(name), value));
      }
    });
    return drift;
  }
}
