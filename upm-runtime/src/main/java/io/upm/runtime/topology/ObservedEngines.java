package io.upm.runtime.topology;

import io.upm.runtime.agent.AgentView;
import io.upm.runtime.agent.Agents;
import io.upm.runtime.agent.UnitKey;
import io.upm.spi.PluginException;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Node.ProcessPhase;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * The engine processes as they were at the start of a reconciliation. Its decisions apply only to
 * these processes, and not to an engine that has restarted since.
 */
final class ObservedEngines {
  private final Agents agents;
  private final Map<UnitKey, Optional<AgentView.EngineRun>> runs = new LinkedHashMap<>();
  private final String namespace;

  /**
   * Records the current engine processes.
   *
   * @param managed the nodes that have a Unit
   */
  ObservedEngines(Agents agents, String namespace, List<Endpoint> managed) {
    this.agents = agents;
    this.namespace = namespace;
    for (Endpoint node : managed) {
      var unit = new UnitKey(namespace, node.name());
      runs.put(unit, currentRun(unit));
    }
  }

  /**
   * Maps an agent's state to the process phase that plugins see. A waiting agent may have found a
   * running engine, and a blocked one may still have one.
   *
   * @param lastReport the last report, if the agent is connected
   */
  static ProcessPhase phase(Optional<AgentView.Report> lastReport) {
    return lastReport
        .map(report ->
            switch (report.process()) {
              case WAITING -> ProcessPhase.UNKNOWN;
              case INITIALIZING, STARTING -> ProcessPhase.STARTING;
              case RUNNING, STOPPING -> ProcessPhase.RUNNING;
              case AWAITING_RESTORE, STOPPED, CRASHED, BLOCKED ->
                  report.run().isEmpty() ? ProcessPhase.ENDED : ProcessPhase.UNKNOWN;
            })
        .orElse(ProcessPhase.UNKNOWN);
  }

  /**
   * Whether the node's engine is still the observed process. Also true for a node without an agent.
   */
  boolean isCurrent(String node) {
    var unit = new UnitKey(namespace, node);
    Optional<AgentView.EngineRun> run = runs.get(unit);
    return run == null || run.equals(currentRun(unit));
  }

  /** Returns a check for whether one of these nodes has finished a start of its engine since. */
  BooleanSupplier watchForRestart(Set<String> nodes) {
    Set<String> running = nodes.stream().filter(this::isRunning).collect(Collectors.toSet());
    return () ->
        nodes.stream()
            .anyMatch(node -> isRunning(node) && (!running.contains(node) || !isCurrent(node)));
  }

  private boolean isRunning(String node) {
    return agents
        .view(new UnitKey(namespace, node))
        .flatMap(AgentView::report)
        .filter(report -> report.process() == AgentView.Process.RUNNING)
        .isPresent();
  }

  boolean sameAs(ObservedEngines other) {
    return runs.equals(other.runs);
  }

  private Optional<AgentView.EngineRun> currentRun(UnitKey unit) {
    return agents.view(unit).flatMap(AgentView::report).flatMap(AgentView.Report::run);
  }

  /** Implements {@link io.upm.spi.topology.Nodes#killEngine}. */
  void kill(String node, String reason) {
    var unit = new UnitKey(namespace, node);
    Optional<AgentView.EngineRun> run = runs.get(unit);
    if (run == null) {
      throw PluginException.user(
          "%s has no agent that could kill its engine: stop the server yourself".formatted(node));
    }
    agents.kill(
        unit,
        run.orElseThrow(() ->
            PluginException.retryable(
                "the agent of %s reported no running engine".formatted(node), null)),
        reason);
  }

  Map<String, String> control(String node, Map<String, String> request) {
    var unit = new UnitKey(namespace, node);
    if (!runs.containsKey(unit)) {
      throw PluginException.user("There is no Unit %s.".formatted(node));
    }
    return agents.control(unit, request);
  }
}
