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

/**
 * The engines' processes as they were when a look began. Whatever the look leads to is about these:
 * an engine that was started since is another one.
 */
final class SeenEngines {
  private final Agents agents;
  private final Map<UnitKey, Optional<AgentView.EngineRun>> runs = new LinkedHashMap<>();
  private final String namespace;

  /**
   * @param managed nodes with a Unit
   */
  SeenEngines(Agents agents, String namespace, List<Endpoint> managed) {
    this.agents = agents;
    this.namespace = namespace;
    for (Endpoint node : managed) {
      var unit = new UnitKey(namespace, node.name());
      runs.put(unit, run(unit));
    }
  }

  /**
   * What plugins are told of a process. An agent that waits may have found an engine running, and
   * one that is blocked may still have one.
   *
   * @param said the last report of an agent that is heard
   */
  static ProcessPhase phase(Optional<AgentView.Report> said) {
    return said.map(report ->
            switch (report.process()) {
              case WAITING -> ProcessPhase.UNKNOWN;
              case INITIALIZING, STARTING -> ProcessPhase.STARTING;
              case RUNNING, STOPPING -> ProcessPhase.RUNNING;
              case AWAITING_RESTORE, STOPPED, CRASHED, BLOCKED ->
                  report.run().isEmpty() ? ProcessPhase.ENDED : ProcessPhase.UNKNOWN;
            })
        .orElse(ProcessPhase.UNKNOWN);
  }

  /** Whether the node's engine is still the process that was seen; so it is if nobody can tell. */
  boolean isCurrent(String node) {
    var unit = new UnitKey(namespace, node);
    Optional<AgentView.EngineRun> run = runs.get(unit);
    return run == null || run.equals(run(unit));
  }

  boolean sameAs(SeenEngines other) {
    return runs.equals(other.runs);
  }

  private Optional<AgentView.EngineRun> run(UnitKey unit) {
    return agents.view(unit).flatMap(AgentView::report).flatMap(AgentView.Report::run);
  }

  /** As {@link io.upm.spi.topology.Nodes#killEngine} has it. */
  void kill(String node, String reason) {
    var unit = new UnitKey(namespace, node);
    Optional<AgentView.EngineRun> run = runs.get(unit);
    if (run == null) {
      throw PluginException.user(
          "%s has no agent that could end its engine: stop it yourself".formatted(node));
    }
    agents.kill(
        unit,
        run.orElseThrow(() ->
            PluginException.retryable(
                "the agent of %s told of no engine that runs".formatted(node), null)),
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
