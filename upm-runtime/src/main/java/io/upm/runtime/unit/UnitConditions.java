package io.upm.runtime.unit;

import static io.upm.api.ConditionTypes.AGENT_CONNECTED;
import static io.upm.api.ConditionTypes.AGENT_CURRENT;
import static io.upm.api.ConditionTypes.CONFIG_APPLIED;
import static io.upm.api.ConditionTypes.CREDENTIALS_APPLIED;
import static io.upm.api.ConditionTypes.ENGINE_RUNNING;
import static io.upm.api.ConditionTypes.PLUGIN_AVAILABLE;
import static io.upm.api.ConditionTypes.READY;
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
import io.upm.api.Conditions.Wanted;
import io.upm.api.EngineContainer;
import io.upm.api.UnitStatus;
import io.upm.runtime.agent.AgentView;
import io.upm.runtime.unit.UnitDecision.Awaited;
import io.upm.runtime.unit.UnitDecision.PodStep;
import io.upm.runtime.unit.UnitDecision.RestoreStep;
import io.upm.spi.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Derives the conditions of a Unit. Pure. */
public final class UnitConditions {

  /** The maximum number of items that a message lists. */
  private static final int NAMED = 3;

  private final UnitView view;
  private final UnitDecision decision;
  private final AgentState agent;

  UnitConditions(UnitView view, UnitDecision decision, AgentState agent) {
    this.view = view;
    this.decision = decision;
    this.agent = agent;
  }

  List<Wanted> wanted(List<String> failures) {
    var wanted =
        new ArrayList<Wanted>(
            List.of(
                ready(failures),
                kept(ENGINE_RUNNING, this::engineRunning),
                kept(AGENT_CONNECTED, this::agentConnected),
                pluginAvailable(),
                kept(CONFIG_APPLIED, this::configApplied),
                kept(CREDENTIALS_APPLIED, this::credentialsApplied),
                updated(failures),
                kept(VOLUMES_SIZED, this::volumesSized)));
    LeavingClaims.condition(view).ifPresent(wanted::add);
    agentCurrent().ifPresent(wanted::add);
    return wanted;
  }

  /** Returns the condition only while the agent is outdated. */
  private Optional<Wanted> agentCurrent() {
    UnitStatus last = view.unit().getStatus();
    return isAwaited() && last != null
        ? Conditions.find(last.conditions(), AGENT_CURRENT).map(UnitConditions::again)
        : decision.agentStep().map(UnitConditions::agentCurrent);
  }

  private static Wanted agentCurrent(AgentStep step) {
    String reason =
        switch (step) {
          case AgentStep.Leave leave -> "ChangesWithPod";
          case AgentStep.Install install -> "Due";
          case AgentStep.Await await -> "Changing";
          case AgentStep.Refused refused -> "Refused";
        };
    return Wanted.not(AGENT_CURRENT, reason, step.message());
  }

  private Wanted ready(List<String> failures) {
    if (!decision.problems().isEmpty()) {
      return Wanted.not(READY, "InvalidSpec", sentences(decision.problems()));
    }
    // A Pod that is kept stays ready even if another write is refused.
    if (!failures.isEmpty() && kept().isEmpty()) {
      return Wanted.not(READY, "Failed", String.join(" ", failures));
    }
    if (!view.unit().getSpec().running()) {
      return Wanted.not(READY, "Stopped", "spec.startup is false: set it to true to start");
    }
    return kept(READY, this::serving);
  }

  private Wanted serving() {
    Optional<Pod> pod = view.children().pod();
    if (pod.isEmpty() || decision.pod() instanceof PodStep.Delete) {
      return Wanted.not(READY, "NoPod", waiting("the Pod is being created"));
    }
    if (agent != AgentState.REPORTING) {
      return isNodeLost()
          ? Wanted.not(READY, "NodeNotReady", waiting("its node is not ready"))
          : Wanted.not(READY, "AgentNotConnected", podTrouble(pod.get()));
    }
    AgentView.Report report = view.agent().orElseThrow().report().orElse(null);
    Optional<Awaited> dataLost =
        decision.restore().filter(RestoreStep.Ask.class::isInstance).flatMap(RestoreStep::awaited);
    if (dataLost.isPresent()) {
      return Wanted.not(READY, DATA_LOST, dataLost.get().sentence());
    }
    if (decision.restore().flatMap(RestoreStep::awaited).isPresent()) {
      return Wanted.not(READY, "Restoring", waiting("the data is being restored"));
    }
    if (report == null || !view.agent().get().ready()) {
      return Wanted.not(READY, "EngineNotReady", EngineCondition.why(report));
    }
    return podReady(pod.get())
        ? Wanted.is(READY, "Serving", "the engine is serving clients")
        : Wanted.not(
            READY, "PodNotReady", "the engine is ready; waiting for the kubelet's readiness probe");
  }

  private Wanted engineRunning() {
    return EngineCondition.of(report(), decision.restore());
  }

  private Wanted agentConnected() {
    Optional<String> trouble =
        agent == AgentState.REPORTING ? Optional.empty() : PodTrouble.of(view);
    if (trouble.isPresent()) {
      return Wanted.not(AGENT_CONNECTED, "PodNotRunning", trouble.get());
    }
    return switch (agent) {
      case REPORTING -> Wanted.is(AGENT_CONNECTED, "Reporting", "the agent is connected");
      case ABSENT -> Wanted.not(AGENT_CONNECTED, "NoPod", waiting("the Pod has no IP address yet"));
      case AWAITED ->
          Wanted.not(AGENT_CONNECTED, "Connecting", "waiting for the agent's first report");
      case SILENT ->
          PodTrouble.isStarting(view)
              ? Wanted.not(AGENT_CONNECTED, "Connecting", "the Pod is starting")
              : Wanted.not(AGENT_CONNECTED, "Silent", silence());
    };
  }

  private Wanted pluginAvailable() {
    String type = EngineContainer.of(view.unit()).map(EngineContainer::type).orElse("the engine");
    return view.engine()
        .map(engine ->
            Wanted.is(
                PLUGIN_AVAILABLE,
                "Available",
                "%s@%s serves %s".formatted(engine.plugin().id(), engine.plugin().version(), type)))
        .orElseGet(() ->
            Wanted.not(
                PLUGIN_AVAILABLE,
                "NotInstalled",
                "no plugin is installed for \"%s\": install one; a running engine keeps running"
                    .formatted(type)));
  }

  private Wanted configApplied() {
    Optional<AgentView.Report> report = report();
    if (report.isEmpty()) {
      return new Wanted(
          CONFIG_APPLIED, Conditions.UNKNOWN, "AgentNotConnected", "the agent is not connected");
    }
    if (!report.get().config().refused().isEmpty()) {
      AgentView.Config config = report.get().config();
      String kept =
          config.digest().isEmpty() ? "" : "the last valid configuration stays in effect: ";
      return Wanted.not(CONFIG_APPLIED, "Refused", kept + config.refused());
    }
    boolean handedOver =
        decision
            .agent()
            .map(attachment -> attachment.desired().revision() == report.get().revision())
            .orElse(false);
    String missing = missingSources();
    if (!handedOver) {
      return Wanted.not(
          CONFIG_APPLIED,
          HANDING_OVER,
          "the agent has not received the latest configuration yet" + missing);
    }
    if (isUnchecked(report.get())) {
      return Wanted.not(
          CONFIG_APPLIED, HANDING_OVER, "the agent has not applied the configuration yet");
    }
    if (report.get().config().pendingRestart()) {
      return Wanted.not(
          CONFIG_APPLIED,
          RESTART_NEEDED,
          restartFor(report.get().config().restartFor())
              + " of the engine: upm restart unit/"
              + view.unit().getMetadata().getName()
              + ", or its UnitSet for all of its units");
    }
    if (!report.get().config().drift().isEmpty()) {
      return Wanted.not(CONFIG_APPLIED, DRIFTED, named(report.get().config().drift(), "; "));
    }
    return Wanted.is(CONFIG_APPLIED, APPLIED, "the configuration is in effect" + missing);
  }

  /**
   * Whether the agent's configuration status is about an earlier document. The agent accepts a
   * document at once, and has the engine validate the resulting configuration afterwards. Nothing
   * is validated for an engine that is to be stopped.
   */
  private boolean isUnchecked(AgentView.Report report) {
    return view.unit().getSpec().running() && report.config().revision() < report.revision();
  }

  private Wanted credentialsApplied() {
    return CredentialsApplied.of(report().map(AgentView.Report::accounts));
  }

  private static String restartFor(List<String> parameters) {
    return switch (parameters.size()) {
      case 0 -> "some parameters need a restart";
      case 1 -> parameters.getFirst() + " needs a restart";
      default -> named(parameters, ", ") + " need a restart";
    };
  }

  private static String named(List<String> all, String between) {
    String first = all.stream().limit(NAMED).collect(Collectors.joining(between));
    return all.size() <= NAMED
        ? first
        : "%s%sand %d more".formatted(first, between, all.size() - NAMED);
  }

  private Wanted updated(List<String> failures) {
    if (!failures.isEmpty()) {
      return Wanted.not(UPDATED, "Failed", String.join(" ", failures));
    }
    return switch (decision.pod()) {
      case PodStep.Keep keep when keep.current() -> current(keep.pod());
      case PodStep.Keep keep ->
          Wanted.not(UPDATED, "OlderTemplate", waiting("the Pod is from an older template"));
      case PodStep.Resize resize ->
          Wanted.not(UPDATED, "Resizing", waiting("the Pod is being resized"));
      case PodStep.Create create -> Wanted.not(UPDATED, "Creating", "the Pod is being created");
      case PodStep.Delete delete ->
          Wanted.not(UPDATED, "Replacing", "the Pod is being replaced: " + delete.reason());
      case PodStep.Wait wait -> Wanted.not(UPDATED, "Waiting", wait.reason());
    };
  }

  /** Manual changes of the Pod are reported, but not reverted. */
  private static Wanted current(Pod pod) {
    return HandEdits.find(pod, DecideUnit.FIELD_MANAGER)
        .map(edits ->
            Wanted.is(
                UPDATED,
                "ChangedByHand",
                edits + ": delete the Pod to recreate it from the template"))
        .orElseGet(() -> Wanted.is(UPDATED, "Current", "the Pod matches the template"));
  }

  private Wanted volumesSized() {
    return VolumesSized.of(view, report().map(AgentView.Report::fullVolumes).orElse(List.of()));
  }

  private boolean isNodeLost() {
    return view.place().node().filter(node -> !node.isReady()).isPresent();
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
  private Wanted kept(String type, Supplier<Wanted> fresh) {
    UnitStatus last = view.unit().getStatus();
    return isAwaited() && last != null
        ? Conditions.find(last.conditions(), type).map(UnitConditions::again).orElseGet(fresh)
        : fresh.get();
  }

  private boolean isAwaited() {
    return agent == AgentState.AWAITED && kept().filter(UnitConditions::podReady).isPresent();
  }

  private static Wanted again(Condition condition) {
    return new Wanted(
        condition.getType(), condition.getStatus(), condition.getReason(), condition.getMessage());
  }

  private String silence() {
    String problem = view.agent().map(AgentView::problem).orElse("");
    return "the agent doesn't answer"
        + (problem.isEmpty() ? "" : ": " + problem)
        + "; check the Pod's log, its node, and network policies for port 2214";
  }

  private String waiting(String otherwise) {
    return decision
        .awaited()
        .map(Awaited::sentence)
        .orElseGet(() -> decision.pod() instanceof PodStep.Wait wait ? wait.reason() : otherwise);
  }

  private String podTrouble(Pod pod) {
    boolean begun = pod.getStatus() == null || "Running".equals(pod.getStatus().getPhase());
    return PodTrouble.of(view)
        .orElseGet(() -> begun ? agentConnected().message() : "the Pod is starting");
  }

  static boolean podReady(Pod pod) {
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

  private static String sentences(List<Problem> problems) {
    return problems.stream().map(Problem::sentence).collect(Collectors.joining("; "));
  }

  /** Returns the condition types whose transitions are published as Events. */
  static Set<String> told() {
    return Set.of(
        READY, PLUGIN_AVAILABLE, CONFIG_APPLIED, CREDENTIALS_APPLIED, VOLUMES_KEPT, AGENT_CURRENT);
  }
}
