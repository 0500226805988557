package io.upm.testkit;

import io.upm.spi.EnginePlugin;
import io.upm.spi.engine.EngineSeries;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.topology.TopologyManager;
import java.util.List;
import java.util.Map;

/** Supplies the plugin, and the test inputs that the contract can't get from the plugin itself. */
public interface PluginUnderTest {
  /** Returns a new instance for each call, created with the constructor that the host will call. */
  EnginePlugin plugin();

  /** Returns the engine versions to test. The default is the first of each series. */
  default List<EngineVersion> versions() {
    return plugin().descriptor().series().stream().map(EngineSeries::since).toList();
  }

  /** Returns the environment variables of a typical UnitSet. */
  default Map<String, String> settings() {
    return Map.of();
  }

  /**
   * Returns the YAML manifests of the plugin's topologies as its documentation shows them, at least
   * one for each kind.
   */
  default List<String> documentedManifests() {
    return List.of();
  }

  /**
   * Returns observations to test {@code decide} and {@code report} with, such as one for each state
   * of a node. The observation in which no node is reachable is always tested.
   *
   * @return observations of the manager's own type
   */
  default List<?> observations(TopologyManager<?, ?> manager, Record spec) {
    return List.of();
  }
}
