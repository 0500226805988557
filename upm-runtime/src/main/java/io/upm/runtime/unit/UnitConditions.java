package io.upm.runtime.unit;

import static io.upm.api.ConditionTypes.AGENT_CONNECTED;
import static io.upm.api.ConditionTypes.AGENT_CURRENT;
import static io.upm.api.ConditionTypes.CONFIG_APPLIED;
import static io.upm.api.ConditionTypes.CREDENTIALS_APPLIED;
import static io.upm.api.ConditionTypes.ENGINE_RUNNING;
import static io.upm.api.ConditionTypes.OOM_KILLED;
import static io.upm.api.ConditionTypes.PLUGIN_AVAILABLE;
import static io.upm.api.ConditionTypes.READY;
import static io.upm.api.ConditionTypes.RESTART_REQUESTED;
import static io.upm.api.ConditionTypes.UPDATED;
import static io.upm.api.ConditionTypes.VOLUMES_KEPT;
import static io.upm.api.ConditionTypes.VOLUMES_SIZED;
import static io.upm.api.Reasons.APPLIED;
import static io.upm.api.Reasons.DATA_LOST;
import static io.upm.api.Reasons.DRIFTED;
import static io.upm.api.Reasons.HANDING_OVER;
import static io.upm.api.Reasons.RESTART_NEEDED;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Pod;
import io.upm.api.Conditions;
import io.upm.api.Conditions.DesiredCondition;
import io.upm.api.EngineContainer;
import io.upm.api.Reasons;
import io.upm.api.UnitStatus;
import io.upm.runtime.agent.AgentView;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.unit.UnitDecision.Awaited;
import io.upm.runtime.unit.UnitDecision.PodStep;
import io.upm.runtime.unit.UnitDecision.RestoreStep;
import io.upm.runtime.unit.pod.ManualPodEdits;
import io.upm.spi.Problem;
import io.upm.spi.instance.Health;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Derives the conditions of a Unit. Has no side effects. */
public final class UnitConditions {

  /** The maximum number of items that a message lists. */
  private static final int MAX_LISTED = 3;

  private final UnitView view;
  private final UnitDecision decision;
  private final AgentState agent;

  UnitConditions(UnitView view, UnitDecision decision, AgentState agent) {
    this.view = view;
    this.decision = decision;
    this.agent = agent;
  }

  List<DesiredCondition> desired(List<String> failures) {
    var desired =
        new ArrayList<DesiredCondition>(
            List.of(
                ready(failures),
                kept(ENGINE_RUNNING, this::engineRunning),
                kept(AGENT_CONNECTED, this::agentConnected),
                pluginFault().orElseGet(this::pluginAvailable),
                kept(CONFIG_APPLIED, this::configApplied),
                kept(CREDENTIALS_APPLIED, this::credentialsApplied),
                updated(failures),
                kept(VOLUMES_SIZED, this::volumesSized)));
    TerminatingClaims.condition(view).ifPresent(desired::add);
    agentCurrent().ifPresent(desired::add);
    report()
        .map(AgentView.Report::health)
        .flatMap(UnitConditions::restartRequested)
        .ifPresent(desired::add);
    return desired;
  }

  private static Optional<DesiredCondition> restartRequested(Health health) {
    String reason = health.facts().containsKey(Health.RESTART_URGENT) ? Reasons.URGENT : "Due";
    return Optional.ofNullable(health.facts().get(Health.RESTART_REQUESTED))
        .map(message -> DesiredCondition.is(RESTART_REQUESTED, reason, message));
  }

  /** Returns the condition only while the agent is outdated. */
  private Optional<DesiredCondition> agentCurrent() {
    UnitStatus last = view.unit().getStatus();
    return isReconnecting() && last != null
        ? Conditions.find(last.conditions(), AGENT_CURRENT).map(UnitConditions::unchanged)
        : AgentCondition.of(view, decision.agentStep());
  }

  private DesiredCondition ready(List<String> failures) {
    if (!decision.problems().isEmpty()) {
      return DesiredCondition.not(READY, "InvalidSpec", describe(decision.problems()));
    }
    // A Pod that is kept stays ready even if another write is refused.
    if (!failures.isEmpty() && kept().isEmpty()) {
      return DesiredCondition.not(READY, "Failed", String.join(" ", failures));
    }
    if (view.unit().getSpec().hibernates()) {
      return isHibernated()
          ? DesiredCondition.not(
              READY,
              Reasons.HIBERNATED,
              "the Unit is hibernated: it has no Pod, and its volumes are kept")
          : DesiredCondition.not(READY, "Hibernating", awaitedOr("the Pod is being deleted"));
    }
    if (!view.unit().getSpec().running()) {
      return DesiredCondition.not(
          READY, "Stopped", "spec.startup is false: set it to true to start");
    }
    return kept(READY, this::readiness);
  }

  private boolean isHibernated() {
    return view.unit().getSpec().hibernates() && view.children().pod().isEmpty();
  }

  private DesiredCondition readiness() {
    Optional<Pod> pod = view.children().pod();
    if (pod.isEmpty() || decision.pod() instanceof PodStep.Delete) {
      return DesiredCondition.not(READY, "NoPod", awaitedOr("the Pod is being created"));
    }
    if (agent != AgentState.REPORTING) {
      return isNodeLost()
          ? DesiredCondition.not(READY, "NodeNotReady", awaitedOr("its node is not ready"))
          : DesiredCondition.not(READY, "AgentNotConnected", whyAgentIsUnavailable(pod.get()));
    }
    AgentView.Report report = view.agent().orElseThrow().report().orElse(null);
    Optional<Awaited> dataLost =
        decision
            .restore()
            .filter(RestoreStep.AskUser.class::isInstance)
            .flatMap(RestoreStep::awaited);
    if (dataLost.isPresent()) {
      return DesiredCondition.not(READY, DATA_LOST, dataLost.get().message());
    }
    if (decision.restore().flatMap(RestoreStep::awaited).isPresent()) {
      return DesiredCondition.not(READY, "Restoring", awaitedOr("the data is being restored"));
    }
    if (report == null || !view.agent().get().ready()) {
      return DesiredCondition.not(READY, "EngineNotReady", EngineCondition.explain(report));
    }
    return isPodReady(pod.get())
        ? DesiredCondition.is(READY, "Serving", "the engine is serving clients")
        : DesiredCondition.not(
            READY, "PodNotReady", "the engine is ready; waiting for the kubelet's readiness probe");
  }

  private DesiredCondition engineRunning() {
    return EngineCondition.of(report(), decision.restore());
  }

  private DesiredCondition agentConnected() {
    Optional<String> problem =
        agent == AgentState.REPORTING ? Optional.empty() : PodStartupProblem.of(view);
    if (problem.isPresent()) {
      return NodeImageReport.of(view)
          .orElseGet(() -> DesiredCondition.not(AGENT_CONNECTED, "PodNotRunning", problem.get()));
    }
    return switch (agent) {
      case REPORTING -> DesiredCondition.is(AGENT_CONNECTED, "Reporting", "the agent is connected");
      case ABSENT ->
          DesiredCondition.not(
              AGENT_CONNECTED, "NoPod", awaitedOr("the Pod has no IP address yet"));
      case CONNECTING ->
          DesiredCondition.not(
              AGENT_CONNECTED, "Connecting", "waiting for the agent's first report");
      case UNREACHABLE ->
          PodStartupProblem.isStarting(view)
              ? DesiredCondition.not(AGENT_CONNECTED, "Connecting", "the Pod is starting")
              : DesiredCondition.not(AGENT_CONNECTED, "Silent", unreachableMessage());
    };
  }

  private Optional<DesiredCondition> pluginFault() {
    return view.engine()
        .map(Engine::plugin)
        .flatMap(plugin ->
            report()
                .flatMap(report ->
                    report
                        .probation()
                        .failureOf(plugin)
                        .map(failure ->
                            DesiredCondition.not(
                                PLUGIN_AVAILABLE,
                                "PluginFault",
                                "plugin %s fails in this unit, whose agent uses version %s: %s; the Pod's log has the details"
                                    .formatted(plugin, report.plugin(), failure)))));
  }

  private DesiredCondition pluginAvailable() {
    String type = EngineContainer.of(view.unit()).map(EngineContainer::type).orElse("the engine");
    return view.engine()
        .map(engine ->
            DesiredCondition.is(
                PLUGIN_AVAILABLE,
                "Available",
                "%s@%s serves %s".formatted(engine.plugin().id(), engine.plugin().version(), type)))
        .orElseGet(() ->
            DesiredCondition.not(
                PLUGIN_AVAILABLE,
                "NotInstalled",
                "no plugin is installed for \"%s\": install one; a running engine keeps running"
                    .formatted(type)));
  }

  private DesiredCondition configApplied() {
    Optional<AgentView.Report> report = report();
    if (report.isEmpty()) {
      return new DesiredCondition(
          CONFIG_APPLIED, Conditions.UNKNOWN, "AgentNotConnected", "the agent is not connected");
    }
    if (!report.get().config().refused().isEmpty()) {
      AgentView.Config config = report.get().config();
      String kept =
          config.digest().isEmpty() ? "" : "the last valid configuration stays in effect: ";
      return DesiredCondition.not(CONFIG_APPLIED, "Refused", kept + config.refused());
    }
    boolean agentHasDocument =
        decision
            .agent()
            .map(attachment -> attachment.desired().revision() == report.get().revision())
            .orElse(false);
    String missing = missingSources();
    if (!agentHasDocument) {
      return DesiredCondition.not(
          CONFIG_APPLIED,
          HANDING_OVER,
          "the agent has not received the latest configuration yet" + missing);
    }
    if (isConfigReportStale(report.get())) {
      return DesiredCondition.not(
          CONFIG_APPLIED, HANDING_OVER, "the agent has not applied the configuration yet");
    }
    if (report.get().config().pendingRestart()) {
      return DesiredCondition.not(
          CONFIG_APPLIED,
          RESTART_NEEDED,
          restartFor(report.get().config().restartFor())
              + " of the engine: upm restart unit/"
              + view.unit().getMetadata().getName()
              + ", or its UnitSet for all of its units");
    }
    if (!report.get().config().drift().isEmpty()) {
      return DesiredCondition.not(
          CONFIG_APPLIED, DRIFTED, abbreviate(report.get().config().drift(), "; "));
    }
    return DesiredCondition.is(CONFIG_APPLIED, APPLIED, "the configuration is in effect" + missing);
  }

  /**
   * Whether the agent's configuration status is about an earlier document. The agent accepts a
   * document at once, and has the engine validate the resulting configuration afterwards. Nothing
   * is validated for an engine that is to be stopped, except in a check Unit.
   */
  private boolean isConfigReportStale(AgentView.Report report) {
    boolean isValidated =
        view.unit().getSpec().running() || view.unit().getSpec().checkedUnit() != null;
    return isValidated && report.config().revision() < report.revision();
  }

  private DesiredCondition credentialsApplied() {
    return CredentialsCondition.of(report().map(AgentView.Report::accounts));
  }

  private static String restartFor(List<String> parameters) {
    return switch (parameters.size()) {
      case 0 -> "some parameters need a restart";
      case 1 -> parameters.getFirst() + " needs a restart";
      default -> abbreviate(parameters, ", ") + " need a restart";
    };
  }

  private static String abbreviate(List<String> all, String separator) {
    String first = all.stream().limit(MAX_LISTED).collect(Collectors.joining(separator));
    return all.size() <= MAX_LISTED
        ? first
        : "%s%sand %d more".formatted(first, separator, all.size() - MAX_LISTED);
  }

  private DesiredCondition updated(List<String> failures) {
    if (!failures.isEmpty()) {
      return DesiredCondition.not(UPDATED, "Failed", String.join(" ", failures));
    }
    return switch (decision.pod()) {
      case PodStep.Keep keep when keep.current() -> upToDate(keep.pod());
      case PodStep.Keep keep ->
          DesiredCondition.not(
              UPDATED, "OlderTemplate", awaitedOr("the Pod is from an older template"));
      case PodStep.Resize resize ->
          DesiredCondition.not(UPDATED, "Resizing", awaitedOr("the Pod is being resized"));
      case PodStep.Create create ->
          DesiredCondition.not(UPDATED, "Creating", "the Pod is being created");
      case PodStep.Delete delete ->
          DesiredCondition.not(
              UPDATED, "Replacing", "the Pod is being replaced: " + delete.reason());
      case PodStep.Wait wait when isHibernated() ->
          DesiredCondition.is(UPDATED, Reasons.HIBERNATED, wait.reason());
      case PodStep.Wait wait -> DesiredCondition.not(UPDATED, "Waiting", wait.reason());
    };
  }

  /** Manual changes of the Pod are reported, but not reverted. */
  private static DesiredCondition upToDate(Pod pod) {
    return ManualPodEdits.find(pod, DecideUnit.FIELD_MANAGER)
        .map(edits ->
            DesiredCondition.is(
                UPDATED,
                "ChangedByHand",
                edits + ": delete the Pod to recreate it from the template"))
        .orElseGet(() -> DesiredCondition.is(UPDATED, "Current", "the Pod matches the template"));
  }

  private DesiredCondition volumesSized() {
    return VolumeSizeCondition.of(
        view, report().map(AgentView.Report::fullVolumes).orElse(List.of()));
  }

  private boolean isNodeLost() {
    return view.placement().node().filter(node -> !node.isReady()).isPresent();
  }

  /** Returns the Pod, unless it is being created, deleted or waited for. */
  private Optional<Pod> kept() {
    return switch (decision.pod()) {
      case PodStep.Keep keep -> Optional.of(keep.pod());
      case PodStep.Resize resize -> Optional.of(resize.pod());
      case PodStep.Create create -> Optional.empty();
      case PodStep.Delete delete -> Optional.empty();
      case PodStep.Wait wait -> Optional.empty();
    };
  }

  /** Keeps the previous condition while the runtime is reconnecting to the agent. */
  private DesiredCondition kept(String type, Supplier<DesiredCondition> computed) {
    UnitStatus last = view.unit().getStatus();
    return isReconnecting() && last != null
        ? Conditions.find(last.conditions(), type)
            .map(UnitConditions::unchanged)
            .orElseGet(computed)
        : computed.get();
  }

  private boolean isReconnecting() {
    return agent == AgentState.CONNECTING && kept().filter(UnitConditions::isPodReady).isPresent();
  }

  private static DesiredCondition unchanged(Condition condition) {
    return new DesiredCondition(
        condition.getType(), condition.getStatus(), condition.getReason(), condition.getMessage());
  }

  private String unreachableMessage() {
    String problem = view.agent().map(AgentView::problem).orElse("");
    return "the agent doesn't answer"
        + (problem.isEmpty() ? "" : ": " + problem)
        + "; check the Pod's log, its node, and network policies for port 2214";
  }

  private String awaitedOr(String otherwise) {
    return decision
        .awaited()
        .map(Awaited::message)
        .orElseGet(() -> decision.pod() instanceof PodStep.Wait wait ? wait.reason() : otherwise);
  }

  private String whyAgentIsUnavailable(Pod pod) {
    boolean started = pod.getStatus() == null || "Running".equals(pod.getStatus().getPhase());
    return PodStartupProblem.of(view)
        .map(problem -> NodeImageReport.of(view).map(DesiredCondition::message).orElse(problem))
        .orElseGet(() -> started ? agentConnected().message() : "the Pod is starting");
  }

  static boolean isPodReady(Pod pod) {
    return pod.getStatus() != null
        && pod.getStatus().getConditions().stream()
            .anyMatch(condition ->
                "Ready".equals(condition.getType())
                    && Conditions.TRUE.equals(condition.getStatus()));
  }

  private String missingSources() {
    List<String> missing = view.sources().missing();
    return missing.isEmpty()
        ? ""
        : "; ConfigMap %s, which the spec of %s refers to, doesn't exist"
            .formatted(
                missing.stream().map(name -> "\"" + name + "\"").collect(Collectors.joining(", ")),
                view.unit().getMetadata().getName());
  }

  private Optional<AgentView.Report> report() {
    return agent == AgentState.REPORTING
        ? view.agent().flatMap(AgentView::report)
        : Optional.empty();
  }

  private static String describe(List<Problem> problems) {
    return problems.stream().map(Problem::sentence).collect(Collectors.joining("; "));
  }

  /** Returns the condition types whose transitions are published as Events. */
  static Set<String> eventTypes() {
    return Set.of(
        READY,
        PLUGIN_AVAILABLE,
        CONFIG_APPLIED,
        CREDENTIALS_APPLIED,
        VOLUMES_KEPT,
        AGENT_CURRENT,
        RESTART_REQUESTED,
        OOM_KILLED);
  }
}
