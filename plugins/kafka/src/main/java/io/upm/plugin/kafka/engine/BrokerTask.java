package io.upm.plugin.kafka.engine;

import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import java.util.Map;

/** Work that the agent does beside a running node, on threads of its own. */
public interface BrokerTask extends AutoCloseable {
  /** Each probe calls this, which starts the work that is due. It must return at once. */
  Health addTo(Health health, Instance instance);

  /** Runs while the node is stopped, just before its start. */
  default void beforeStart(Instance instance) {}

  /** Returns the values for the metrics of the source {@code archive}. */
  default Map<String, String> figures() {
    return Map.of();
  }

  @Override
  void close();
}
