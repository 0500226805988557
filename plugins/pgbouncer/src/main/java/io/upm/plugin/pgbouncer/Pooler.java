package io.upm.plugin.pgbouncer;

import io.upm.spi.engine.Port;
import io.upm.spi.instance.Instance;
import java.nio.file.Path;

/**
 * The two PgBouncer processes of a unit. One process can't serve two targets under the same
 * database names.
 */
enum Pooler {
  READ_WRITE("readwrite", "pgbouncer", 6432),
  READ_ONLY("readonly", "pgbouncer-ro", 6433);

  private final String label;
  private final String portName;
  private final int defaultPort;

  Pooler(String label, String portName, int defaultPort) {
    this.label = label;
    this.portName = portName;
    this.defaultPort = defaultPort;
  }

  String label() {
    return label;
  }

  Port port() {
    return new Port(portName, defaultPort, true);
  }

  int port(Instance instance) {
    return instance.ports().getOrDefault(portName, defaultPort);
  }

  Path socket(Instance instance) {
    return instance.layout().run().resolve(".s.PGSQL." + port(instance));
  }
}
