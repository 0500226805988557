package io.upm.plugin.router;

import io.upm.spi.engine.Port;
import io.upm.spi.instance.Instance;
import java.util.Locale;

/** A port of the router, and the topology's Service that it routes to. */
enum RouterRoute {
  READ_WRITE("mysql-router", 6446, "classic", "-readwrite"),
  X_READ_WRITE("mysqlx-router", 6447, "x", "-readwrite"),
  READ_ONLY("mysql-readonly", 6448, "classic", "-readonly");

  private final String portName;
  private final int defaultPort;
  private final String protocol;
  private final String suffix;

  RouterRoute(String portName, int defaultPort, String protocol, String suffix) {
    this.portName = portName;
    this.defaultPort = defaultPort;
    this.protocol = protocol;
    this.suffix = suffix;
  }

  Port port() {
    return new Port(portName, defaultPort, true);
  }

  /** Returns the unit's number for the port, or the default. */
  int port(Instance instance) {
    return instance.ports().getOrDefault(portName, defaultPort);
  }

  String protocol() {
    return protocol;
  }

  /** Returns the route's section in the configuration. */
  String section() {
    return "routing:" + name().toLowerCase(Locale.ROOT);
  }

  String service(String topology) {
    return topology + suffix;
  }
}
