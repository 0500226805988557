package io.upm.runtime.unit;

import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.host.document.InstanceDocument;
import io.upm.runtime.agent.AgentProbation;
import io.upm.runtime.agent.AgentView;
import io.upm.runtime.agent.DesiredAgent;
import io.upm.runtime.agent.UnitKey;
import io.upm.runtime.engine.AgentCompatibility;
import io.upm.runtime.engine.EngineRegistry;
import io.upm.runtime.rollout.PluginRollout;
import io.upm.runtime.rollout.RolloutUnit;
import io.upm.runtime.rollout.RolloutUnit.State;
import java.time.Duration;
import java.util.Optional;

/** Limits a decision to the plugin that the Unit's agent may get now. */
final class PluginDelivery {
  private static final Duration TURN_POLL_INTERVAL = Duration.ofSeconds(2);
  private static final Duration ARCHIVE_RETRY_INTERVAL = Duration.ofSeconds(30);

  private final PluginRollout rollout;
  private final EngineRegistry engines;

  PluginDelivery(PluginRollout rollout, EngineRegistry engines) {
    this.rollout = rollout;
    this.engines = engines;
  }

  UnitDecision applyTo(UnitView view, UnitDecision decision) {
    UnitKey key = UnitKey.of(view.unit());
    if (view.engine().isEmpty()) {
      rollout.forget(key);
      return withRemovedPlugin(view, decision);
    }
    Optional<String> obstacle = obstacle(view);
    boolean mayChange = rollout.update(describe(view, decision, obstacle));
    if (obstacle.isPresent()) {
      return decision.withDesiredAgent(agent -> agent.withInitialPlugin(Optional.empty()));
    }
    if (!mayChange) {
      return decision.withDesiredAgent(agent -> agent.withInitialPlugin(agent.plugin()));
    }
    return rollout.hasTurn(key) ? decision.withRecheckWithin(TURN_POLL_INTERVAL) : decision;
  }

  /** Returns why the Unit's agent can't run the desired plugin, as a clause. */
  static Optional<String> obstacle(UnitView view) {
    return view.engine()
        .flatMap(engine ->
            view.currentReport()
                .flatMap(report ->
                    AgentCompatibility.obstacle(
                        engine, report.agentVersion(), report.spiVersion())));
  }

  /** An agent without a PVC loses its plugin with its Pod. */
  private UnitDecision withRemovedPlugin(UnitView view, UnitDecision decision) {
    if (view.currentReport().filter(report -> report.pluginDigest().isEmpty()).isEmpty()
        || DecideUnit.isInMaintenance(view.unit())) {
      return decision;
    }
    Optional<DesiredAgent.Zip> zip =
        UnitDocuments.stored(view)
            .map(InstanceDocument::plugin)
            .flatMap(plugin ->
                engines.storedArchive(plugin).map(path -> new DesiredAgent.Zip(plugin, path)));
    return decision
        .withDesiredAgent(agent -> agent.withInitialPlugin(zip))
        .withRecheckWithin(ARCHIVE_RETRY_INTERVAL);
  }

  private static RolloutUnit describe(
      UnitView view, UnitDecision decision, Optional<String> obstacle) {
    Optional<AgentView.Report> report = view.agent().flatMap(AgentView::report);
    return new RolloutUnit(
        UnitKey.of(view.unit()),
        UnitKey.setOf(view.unit()),
        view.engine().orElseThrow().plugin(),
        report.map(AgentView.Report::pluginDigest).orElse(""),
        state(view, decision, obstacle),
        view.children().pod().filter(DelayedEviction::isPrimary).isPresent(),
        view.currentReport().map(AgentView.Report::probation).orElse(AgentProbation.NONE),
        obstacle
            .or(() -> view.agent().filter(AgentView::connected).map(AgentView::problem))
            .orElse(""));
  }

  private static State state(UnitView view, UnitDecision decision, Optional<String> obstacle) {
    if (DecideUnit.isInMaintenance(view.unit()) || view.unit().getSpec().hibernates()) {
      return State.EXCLUDED;
    }
    return switch (AgentState.of(view)) {
      case CONNECTING -> State.AWAITED;
      case ABSENT -> State.UNAVAILABLE;
      case UNREACHABLE ->
          isAgentUpgradeDue(decision) && wasAgentUpgrading(view)
              ? State.AWAITED
              : State.UNAVAILABLE;
      case REPORTING -> {
        if (obstacle.isEmpty()) {
          yield engineState(view);
        }
        yield isAgentUpgradeDue(decision) && !wasAgentUpgradeRefused(view)
            ? State.AWAITED
            : State.INCOMPATIBLE;
      }
    };
  }

  private static State engineState(UnitView view) {
    if (!view.unit().getSpec().running()) {
      return State.STOPPED;
    }
    return view.agent().orElseThrow().ready() ? State.READY : State.UNREADY;
  }

  private static boolean isAgentUpgradeDue(UnitDecision decision) {
    return decision
        .agentStep()
        .filter(step -> step instanceof AgentStep.Install || step instanceof AgentStep.Await)
        .isPresent();
  }

  /** Without a report, a finished upgrade looks like one in progress. */
  private static boolean wasAgentUpgrading(UnitView view) {
    return view.agent()
        .flatMap(AgentView::report)
        .flatMap(AgentView.Report::tree)
        .filter(tree -> !tree.running().equals(view.agentImage().installationId()))
        .isPresent();
  }

  /** The decision doesn't show that Kubernetes has refused the ephemeral container. */
  private static boolean wasAgentUpgradeRefused(UnitView view) {
    return Optional.ofNullable(view.unit().getStatus())
        .flatMap(status -> Conditions.find(status.conditions(), ConditionTypes.AGENT_CURRENT))
        .filter(current -> "Refused".equals(current.getReason()))
        .isPresent();
  }
}
