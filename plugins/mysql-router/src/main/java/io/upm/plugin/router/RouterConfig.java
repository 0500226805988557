package io.upm.plugin.router;

import io.upm.plugin.kit.ParameterTable;
import io.upm.plugin.kit.config.ConfigCheck;
import io.upm.spi.Problem;
import io.upm.spi.config.ConfigFile;
import io.upm.spi.config.ConfigInput;
import io.upm.spi.config.ConfigRenderer;
import io.upm.spi.config.Parameter;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.engine.Limits;
import io.upm.spi.instance.Instance;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Renders {@code mysqlrouter.conf}, with options that every release series supports. The
 * destinations are not in the file, because they are resolved at each start.
 */
final class RouterConfig implements ConfigRenderer {
  static final String FILE = "mysqlrouter.conf";

  /** The HTTP port for the probe, inside the Pod. It serves no content. */
  static final int PROBE_PORT = 8081;

  static final ParameterCatalog PARAMETERS =
      ParameterCatalog.of(ParameterTable.read(RouterConfig.class));

  /** The only parameter of the section {@code logger}. All others go into {@code DEFAULT}. */
  private static final String LEVEL = "level";

  /** Only a metadata cache supports this option. Without one, the router would reject it. */
  private static final String READ_TIMEOUT = "read_timeout";

  private static final int THREADS_WITHOUT_LIMIT = 4;
  private static final int MAX_THREADS = 1024;

  @Override
  public List<Problem> check(ConfigInput input) {
    return RoutedSet.of(input.instance())
        .check(new ConfigCheck(input, MysqlRouterPlugin.MINIMUM))
        .problems();
  }

  @Override
  public List<ConfigFile> render(ConfigInput input) {
    Instance instance = input.instance();
    Map<String, String> given = PARAMETERS.normalize(input.parameters());
    var lines = new ArrayList<>(general(instance));
    for (Parameter parameter : PARAMETERS.all()) {
      if (parameter.name().equals(READ_TIMEOUT)) {
        lines.add("# " + line(parameter, given));
      } else if (!parameter.name().equals(LEVEL)) {
        lines.add(line(parameter, given));
      }
    }
    lines.addAll(List.of("", "[logger]", line(PARAMETERS.find(LEVEL).orElseThrow(), given)));
    lines.addAll(List.of("", "[io]", "threads = " + threads(instance.limits())));
    lines.addAll(List.of("", "[http_server]", "bind_address = 127.0.0.1", "port = " + PROBE_PORT));
    for (RouterRoute route : RouterRoute.values()) {
      lines.addAll(
          List.of(
              "",
              "[" + route.section() + "]",
              "bind_port = " + route.port(instance),
              "protocol = " + route.protocol(),
              "routing_strategy = first-available"));
    }
    return List.of(new ConfigFile(FILE, String.join("\n", lines) + "\n", false));
  }

  @Override
  public boolean keepsData(ConfigInput input) {
    return false;
  }

  private static List<String> general(Instance instance) {
    return List.of(
        "# Written by UPM. Edits are overwritten: set spec.parameters instead.",
        "# Destinations and bind addresses are on the router's command line.",
        "[DEFAULT]",
        "# None: the log goes to the container's.",
        "logging_folder =",
        "runtime_folder = " + instance.layout().run(),
        "data_folder = " + instance.layout().run(),
        "# TLS and logins are between client and server; the router sees no password.",
        "client_ssl_mode = PASSTHROUGH",
        "server_ssl_mode = AS_CLIENT");
  }

  private static String line(Parameter parameter, Map<String, String> given) {
    return parameter.name()
        + " = "
        + given.getOrDefault(parameter.name(), parameter.defaultValue());
  }

  /** By default the router starts one thread for each core of the node. */
  private static long threads(Limits limits) {
    return limits.cpuMillis() == 0
        ? THREADS_WITHOUT_LIMIT
        : Math.min(Math.ceilDiv(limits.cpuMillis(), 1000), MAX_THREADS);
  }
}
