package io.upm.runtime.topology;

import io.upm.api.Conditions.DesiredCondition;
import io.upm.spi.topology.Decision.WaitFor;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.TopologyReport;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The outcome of one reconciliation, from which the object's status is rendered.
 *
 * @param generation the generation of the reconciled spec
 * @param ready whether the topology matches its spec
 * @param message a summary for the user
 * @param observation what was observed; empty if observing failed, in which case status keeps the
 *     previous observation
 * @param memory the persisted state
 * @param awaited what the topology is waiting for
 * @param conditions all conditions
 */
record TopologyStatus(
    long generation,
    boolean ready,
    String message,
    Optional<Observation> observation,
    Memory memory,
    Optional<WaitFor> awaited,
    List<DesiredCondition> conditions) {
  /**
   * What was observed.
   *
   * @param endpoints the nodes in the spec
   * @param report the plugin's report about them
   * @param services the Services that route to them
   * @param unreachable the nodes that could not be read
   */
  record Observation(
      List<Endpoint> endpoints,
      TopologyReport report,
      ServiceNames services,
      Set<String> unreachable) {}

  /**
   * Names of Services.
   *
   * @param readwrite empty when there is none
   * @param readonly empty when there is none
   */
  record ServiceNames(String readwrite, Optional<String> readonly) {}
}
