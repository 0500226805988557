package io.upm.plugin.mysql.upgrade;

import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.client.Sql;
import io.upm.plugin.mysql.engine.PrivateServer;
import io.upm.plugin.mysql.live.OptionFile;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.instance.ProcessSpec;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the authentication methods, plugins, components and persisted variables that a running
 * server uses and the target lacks. The target would start without them, and only log that.
 */
final class TargetFeatures {
  private static final String ACTIVE_PLUGINS =
      "information_schema.plugins WHERE plugin_status = 'ACTIVE'";
  private static final String COMPONENT_SCHEME = "file://";

  private final PrivateServer test;
  private final ProcessRunner processes;
  private final EngineVersion target;

  /**
   * @param test a server of the target image, with the unit's future configuration
   */
  TargetFeatures(PrivateServer test, ProcessRunner processes, EngineVersion target) {
    this.processes = processes;
    this.test = test;
    this.target = target;
  }

  /** A plugin that is missing, or that refuses an option, doesn't keep the server from starting. */
  List<String> findUnloadedPlugins(Instance instance) {
    Set<String> loaded =
        query("plugin_library", ACTIVE_PLUGINS + " AND plugin_library IS NOT NULL");
    return OptionFile.in(instance.layout().config()).find("plugin_load_add").stream()
        .flatMap(libraries -> Stream.of(libraries.split(",", -1)))
        .filter(library -> !loaded.contains(library))
        .map(
            "The plugin %s doesn't load. Check its options in spec.parameters, and that the image has it."
                ::formatted)
        .toList();
  }

  List<String> findMissing(MysqlSession live) throws SQLException {
    Map<String, String> installed =
        live.rowsIfAllowed("SELECT name, dl FROM mysql.plugin").stream()
            .collect(
                Collectors.toMap(
                    row -> row.getOrDefault("name", "").toLowerCase(Locale.ROOT),
                    row -> row.getOrDefault("dl", "")));
    var found = new ArrayList<>(findLockouts(live));
    Set<String> active = query("LOWER(plugin_name)", ACTIVE_PLUGINS);
    installed.forEach((name, library) -> {
      if (!active.contains(name) && !hasLibrary(library)) {
        found.add(
            "The image lacks the plugin %s (%s). Run: UNINSTALL PLUGIN %s;"
                .formatted(name, library, Sql.quoted(name)));
      }
    });
    for (String urn : column(live, "SELECT component_urn FROM mysql.component")) {
      if (urn.startsWith(COMPONENT_SCHEME)
          && !hasLibrary(urn.substring(COMPONENT_SCHEME.length()) + ".so")) {
        found.add(
            "The image lacks the component %1$s. Run: UNINSTALL COMPONENT '%1$s';".formatted(urn));
      }
    }
    found.addAll(findRemovedVariables(live, installed.keySet()));
    return found;
  }

  /**
   * Accounts that can't log in now lose nothing. Plugins with a library are checked by its file.
   */
  private List<String> findLockouts(MysqlSession live) throws SQLException {
    List<String> builtIn =
        column(live, "SELECT plugin_name FROM " + ACTIVE_PLUGINS + " AND plugin_library IS NULL");
    Set<String> active = query("plugin_name", ACTIVE_PLUGINS);
    List<AccountMethod> lockedOut =
        AccountMethod.readAll(live).stream()
            .filter(
                method -> builtIn.contains(method.plugin()) && !active.contains(method.plugin()))
            .toList();
    var found = new ArrayList<>(lockedOut.stream().map(AccountMethod::describeLockout).toList());
    if (target.before("9.0")
        && lockedOut.stream().anyMatch(one -> one.plugin().equals(AccountMethod.NATIVE_PASSWORD))) {
      found.add(
          "To keep mysql_native_password instead, set the parameter mysql_native_password to true in the same change.");
    }
    return found;
  }

  /** The test server has neither the installed plugins and components, nor the X protocol. */
  private List<String> findRemovedVariables(MysqlSession live, Set<String> installedPlugins)
      throws SQLException {
    Set<String> known = query("LOWER(variable_name)", "performance_schema.global_variables");
    return column(live, "SELECT LOWER(variable_name) FROM performance_schema.persisted_variables")
        .stream()
        .filter(name -> !known.contains(name) && !name.contains(".") && !name.startsWith("mysqlx"))
        .filter(name -> installedPlugins.stream().noneMatch(name::startsWith))
        .map(
            "The persisted variable %1$s no longer exists, and would be ignored. Run: RESET PERSIST %1$s;"
                ::formatted)
        .toList();
  }

  private boolean hasLibrary(String file) {
    String directory = test.queryStrings("@@GLOBAL.plugin_dir", "DUAL").getFirst();
    var command =
        new ProcessSpec(List.of("test", "-f", directory + "/" + file), Map.of(), Path.of("/"));
    return processes.run(command, new byte[0], Duration.ofSeconds(30)).succeeded();
  }

  private Set<String> query(String expression, String from) {
    return Set.copyOf(test.queryStrings(expression, from));
  }

  private static List<String> column(MysqlSession live, String query) throws SQLException {
    return live.rowsIfAllowed(query).stream().flatMap(row -> row.values().stream()).toList();
  }
}
