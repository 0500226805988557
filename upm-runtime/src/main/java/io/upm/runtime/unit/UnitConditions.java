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

/** The conditions of a Unit. Pure. */
public final class UnitConditions {

  /** Of what there may be many, those that a message names. */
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

  /** Only there while the agent is to be another one. */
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
    // What serves goes on serving when something beside it is refused.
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
      return Wanted.not(READY, "NoPod", waiting("the Pod is being made"));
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
      return Wanted.not(READY, "Restoring", waiting("the data are restored"));
    }
    if (report == null || !view.agent().get().ready()) {
      return Wanted.not(READY, "EngineNotReady", EngineCondition.why(report));
    }
    return podReady(pod.get())
        ? Wanted.is(READY, "Serving", "the engine serves clients")
        : Wanted.not(READY, "PodNotReady", "the engine serves; the kubelet has not noticed yet");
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
      case REPORTING -> Wanted.is(AGENT_CONNECTED, "Reporting", "the agent reports");
      case ABSENT -> Wanted.not(AGENT_CONNECTED, "NoPod", waiting("the Pod has no address yet"));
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
                "no plugin serves \"%s\": install one; what runs goes on".formatted(type)));
  }

  private Wanted configApplied() {
    Optional<AgentView.Report> report = report();
    if (report.isEmpty()) {
      return new Wanted(CONFIG_APPLIED, Conditions.UNKNOWN, "AgentNotConnected", "not known");
    }
    if (!report.get().config().refused().isEmpty()) {
      AgentView.Config config = report.get().config();
      String kept = config.digest().isEmpty() ? "" : "the last good configuration is in force: ";
      return Wanted.not(CONFIG_APPLIED, "Refused", kept + config.refused());
    }
    boolean handedOver =
        decision
            .agent()
            .map(attachment -> attachment.desired().revision() == report.get().revision())
            .orElse(false);
    String missing = missingSources();
    if (!handedOver) {
      return Wanted.not(CONFIG_APPLIED, HANDING_OVER, "the agent has an older document" + missing);
    }
    if (isUnchecked(report.get())) {
      return Wanted.not(
          CONFIG_APPLIED, HANDING_OVER, "the agent has yet to bring the configuration in force");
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
    return Wanted.is(CONFIG_APPLIED, APPLIED, "the configuration is in force" + missing);
  }

  /**
   * Whether what the agent says of its configuration is about a former document: it takes a
   * document at once, and only then has the engine check what follows from it. For an engine that
   * is to be stopped nothing is checked.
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
      case PodStep.Resize resize -> Wanted.not(UPDATED, "Resizing", waiting("it is resized"));
      case PodStep.Create create -> Wanted.not(UPDATED, "Creating", "the Pod is being made");
      case PodStep.Delete delete ->
          Wanted.not(UPDATED, "Replacing", "the Pod is replaced: " + delete.reason());
      case PodStep.Wait wait -> Wanted.not(UPDATED, "Waiting", wait.reason());
    };
  }

  /** What somebody changed by hand is told, and left to him. */
  private static Wanted current(Pod pod) {
    return HandEdits.find(pod, DecideUnit.FIELD_MANAGER)
        .map(edits ->
            Wanted.is(
                UPDATED,
                "ChangedByHand",
                edits + ": delete the Pod to have it as the template says"))
        .orElseGet(() -> Wanted.is(UPDATED, "Current", "the Pod is as the template says"));
  }

  private Wanted volumesSized() {
    return VolumesSized.of(view, report().map(AgentView.Report::fullVolumes).orElse(List.of()));
  }

  private boolean isNodeLost() {
    return view.place().node().filter(node -> !node.isReady()).isPresent();
  }

  /** The Pod when it goes on. */
  private Optional<Pod> kept() {
    return switch (decision.pod()) {
      case PodStep.Keep keep -> Optional.of(keep.pod());
      case PodStep.Resize resize -> Optional.of(resize.pod());
      case PodStep.Create create -> Optional.empty();
      case PodStep.Delete delete -> Optional.empty();
      case PodStep.Wait wait -> Optional.empty();
    };
  }

  /** While the agent is awaited, what was known before still holds. */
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
    return "nothing is heard from the agent"
        + (problem.isEmpty() ? "" : ": " + problem)
        + "; look at the Pod's log, at its node, and at network policies for port 2214";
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
        : "; there is no ConfigMap %s, which the spec of %s names"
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

  /** Conditions whose changes are worth an Event. */
  static Set<String> told() {
    return Set.of(
        READY, PLUGIN_AVAILABLE, CONFIG_APPLIED, CREDENTIALS_APPLIED, VOLUMES_KEPT, AGENT_CURRENT);
  }
}
