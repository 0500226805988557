package io.upm.spi.topology;

import java.util.Map;
import java.util.Objects;

/**
 * An auxiliary unit: a Unit that takes part in a topology without holding its data, such as a
 * sentinel or arbiter of another engine. It is read and changed like any node, but no Service
 * routes to it, and it doesn't appear in a report.
 *
 * @param topology the name of the topology object that names it
 * @param engine {@code spec.type} of its UnitSet
 * @param settings the environment variables of its UnitSet
 * @param parameters the values that its user has set, normalized by its plugin's catalog
 * @see TopologyManager#attendants
 */
public record Attendant(
    String topology, String engine, Map<String, String> settings, Map<String, String> parameters) {
  public Attendant {
    Objects.requireNonNull(topology, "topology");
    Objects.requireNonNull(engine, "engine");
    settings = Map.copyOf(settings);
    parameters = Map.copyOf(parameters);
  }
}
