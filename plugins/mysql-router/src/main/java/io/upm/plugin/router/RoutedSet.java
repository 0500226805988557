package io.upm.plugin.router;

import io.upm.plugin.kit.config.ConfigCheck;
import io.upm.spi.instance.Instance;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The MySQL UnitSet that a router's environment variables name.
 *
 * @param namespace the router's namespace
 * @param name the name as the user wrote it; empty if it is missing
 * @param port the port of the classic protocol, as the user wrote it
 */
record RoutedSet(String namespace, String name, String port) {
  static final String NAME_VARIABLE = "MYSQL_SERVICE_NAME";
  static final String PORT_VARIABLE = "MYSQL_PORT";

  /** A topology's Services use this port, whatever port their Pods listen on. */
  private static final String X_PORT = "33060";

  /** With "-readwrite" appended, it must fit into a Service name of 63 characters. */
  private static final Pattern NAME = Pattern.compile("[a-z]([a-z0-9-]{0,51}[a-z0-9])?");

  private static final Pattern PORT = Pattern.compile("[1-9][0-9]{0,4}");
  private static final int MAX_PORT = 65_535;

  static RoutedSet of(Instance instance) {
    return new RoutedSet(
        instance.identity().namespace(),
        instance.settings().getOrDefault(NAME_VARIABLE, ""),
        instance.settings().getOrDefault(PORT_VARIABLE, "3306"));
  }

  ConfigCheck check(ConfigCheck check) {
    boolean isPort = PORT.matcher(port).matches() && Integer.parseInt(port) <= MAX_PORT;
    return check
        .require(
            NAME.matcher(name).matches(),
            "spec.env." + NAME_VARIABLE,
            name,
            "the name of a replicated UnitSet of MySQL in the same namespace")
        .require(isPort, "spec.env." + PORT_VARIABLE, port, "a port from 1 to 65535");
  }

  /**
   * Returns the possible names of its topology object: from {@code spec.topology}, or by
   * convention.
   */
  List<String> topologies() {
    return List.of(name, name + "-replication");
  }

  /**
   * The name ends in ".svc", so that the node's search domains can't resolve it to a foreign host.
   */
  String host(RouterRoute route, String topology) {
    return "%s.%s.svc".formatted(route.service(topology), namespace);
  }

  String destination(RouterRoute route, String topology) {
    return host(route, topology) + ":" + (route == RouterRoute.X_READ_WRITE ? X_PORT : port);
  }

  /** Returns the message for when none of its topologies has a Service. */
  String notFoundMessage() {
    return ("%s is \"%s\", but namespace %s has no Service %s: name a UnitSet of MySQL with"
            + " spec.topology, or apply its replication object")
        .formatted(
            NAME_VARIABLE,
            name,
            namespace,
            String.join(
                " or ", topologies().stream().map(RouterRoute.READ_WRITE::service).toList()));
  }
}
