package io.upm.runtime.unit;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodIP;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.EngineContainer;
import io.upm.api.FailureCause;
import io.upm.api.LogArchiveStatus;
import io.upm.api.Unit;
import io.upm.api.UnitStatus;
import io.upm.api.UnitStatus.Phase;
import io.upm.operations.Fields;
import io.upm.operations.unit.EngineReport;
import io.upm.operations.unit.LogArchiveCodec;
import io.upm.records.catalog.ArchiveReportCodec;
import io.upm.runtime.agent.AgentView;
import io.upm.runtime.unit.UnitDecision.PodStep;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.instance.Health;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Derives the status of a Unit. Has no side effects. */
final class UnitReport {
  private final UnitView view;
  private final UnitDecision decision;
  private final Unit unit;
  private final AgentState agentState;
  private final @Nullable UnitStatus last;

  private UnitReport(UnitView view, UnitDecision decision) {
    this.view = view;
    this.decision = decision;
    this.unit = view.unit();
    this.agentState = AgentState.of(view);
    this.last = unit.getStatus();
  }

  /**
   * Returns the Unit's status.
   *
   * @param failures a message for each write that was refused
   */
  static UnitStatus status(UnitView view, UnitDecision decision, List<String> failures) {
    return new UnitReport(view, decision).status(failures);
  }

  private UnitStatus status(List<String> failures) {
    Long generation = unit.getMetadata().getGeneration();
    var desired = new ArrayList<>(new UnitConditions(view, decision, agentState).desired(failures));
    StartFailure.condition(view, decision, desired).ifPresent(desired::add);
    AccessibleCondition.condition(view).ifPresent(desired::add);
    EngineAdvice.condition(view, decision).ifPresent(desired::add);
    UnmaskedOutput.condition(view).ifPresent(desired::add);
    List<Condition> conditions =
        new ArrayList<>(
            Conditions.merge(
                last == null
                    ? null
                    : last.conditions().stream()
                        .filter(one -> !EngineCondition.isOfEarlierRun(one, view))
                        .toList(),
                DefaultLimits.explain(view, desired),
                generation,
                view.now()));
    OomCondition.of(view).ifPresent(conditions::add);
    var engine =
        new EngineReport(
            ImageConditions.runningVersion(view), MinimumMemory.quantity(view), logArchive());
    conditions.addAll(
        engine.conditions(last == null ? List.of() : last.conditions(), generation, view.now()));
    AgentFields reported = fromAgent();
    return new UnitStatus(
        generation,
        phase(conditions),
        reported.process(),
        failureCause(),
        reported.role(),
        reported.engineStarts(),
        node(),
        view.placement().node().map(NodeState::ready).orElse(null),
        pod().map(pod -> pod.getStatus().getHostIP()).orElse(null),
        // An empty string is not stored, so the status would never equal the stored one.
        view.placement().node().map(node -> text(node.zone())).orElse(null),
        addresses(),
        configSync(conditions),
        claims(),
        LostData.dataId(view),
        reported.preparedFor(),
        dataVersion(),
        engine.runningVersion().orElse(null),
        engine.minimumMemory().orElse(null),
        engine.logArchive().orElse(null),
        reported.agent(),
        waitingFor(conditions),
        conditions);
  }

  private Optional<LogArchiveStatus> logArchive() {
    Optional<LogArchiveStatus> previous = EngineReport.of(unit).logArchive();
    String since = previous.map(LogArchiveStatus::reportedSince).orElseGet(() -> time(view.now()));
    return view.currentReport()
        .flatMap(report -> ArchiveReportCodec.textIn(report.health()))
        .map(text ->
            LogArchiveCodec.toStatus(
                ArchiveReportCodec.parse(text, /* lastObserved= */ null), since))
        .or(() -> previous.filter(_ -> !isArchivingOff()).map(this::keepAsLastReport));
  }

  /** Whether the Unit lacks the variable with which its engine's agent archives logs. */
  private boolean isArchivingOff() {
    String mode = Objects.requireNonNullElse(view.unit().getSpec().mode(), "");
    List<String> destinations =
        view.engine().stream()
            .flatMap(engine ->
                Stream.concat(
                    engine.backupProfile(mode).stream(),
                    engine.backupProfileOfNewSets(mode).stream()))
            .flatMap(profile -> Stream.ofNullable(profile.archiveSettings().get("destination")))
            .toList();
    return !destinations.isEmpty()
        && EngineContainer.of(view.unit()).stream()
            .flatMap(engine -> engine.container().getEnv().stream())
            .noneMatch(variable -> destinations.contains(variable.getName()));
  }

  /** Users need the recovery window most while the primary is down. */
  private LogArchiveStatus keepAsLastReport(LogArchiveStatus previous) {
    if (previous.lastObserved() != null || agentState == AgentState.CONNECTING) {
      return previous;
    }
    // The runtime may have been down itself when the server failed.
    Optional<Instant> lostAt =
        pod().stream()
            .flatMap(pod -> pod.getStatus().getConditions().stream())
            .filter(one ->
                "ContainersReady".equals(one.getType()) && !Conditions.TRUE.equals(one.getStatus()))
            .findFirst()
            .map(one -> Fields.time(one.getLastTransitionTime()))
            .or(() ->
                view.agent()
                    .filter(agent -> agent.report().isPresent())
                    .map(agent -> agent.connected() ? view.now() : agent.since()));
    // If the end of the reports is unknown, their start is the only safe time.
    return previous.lastObservedAt(
        lostAt
            .map(UnitReport::time)
            .orElse(Objects.requireNonNullElse(previous.reportedSince(), time(Instant.EPOCH))));
  }

  private @Nullable String failureCause() {
    String missingClass = FailureCause.STORAGE_CLASS_MISSING.value();
    if (PodStartupProblem.lacksStorageClass(view)) {
      return missingClass;
    }
    if (agentState == AgentState.CONNECTING
        && last != null
        && !missingClass.equals(last.failureCause())) {
      return last.failureCause();
    }
    if (DefaultLimits.areTooLow(view)) {
      return FailureCause.LIMIT_RANGE_TOO_LOW.value();
    }
    return report()
        .filter(_ -> agentState == AgentState.REPORTING)
        .flatMap(AgentView.Report::failureCause)
        .map(FailureCause::value)
        .orElse(null);
  }

  /** The data outlive the Pod, so the last value stays until a running plugin reports another. */
  private @Nullable String dataVersion() {
    Optional<AgentView.Report> report = view.currentReport();
    boolean hasNone =
        report
            .map(AgentView.Report::process)
            .filter(process ->
                process == AgentView.Process.INITIALIZING
                    || process == AgentView.Process.AWAITING_RESTORE)
            .isPresent();
    return report
        .flatMap(one -> one.container().dataVersion())
        .map(EngineVersion::toString)
        .orElse(last == null || hasNone ? null : last.dataVersion());
  }

  private record AgentFields(
      @Nullable String process,
      @Nullable String role,
      @Nullable Integer engineStarts,
      @Nullable String preparedFor,
      UnitStatus.@Nullable AgentStatus agent) {}

  /** Keeps the previous values while the runtime is connecting to the agent. */
  private AgentFields fromAgent() {
    if (agentState == AgentState.CONNECTING && last != null) {
      return new AgentFields(
          last.processState(), last.role(), last.engineStarts(), last.preparedFor(), last.agent());
    }
    Optional<AgentView.Report> report = report();
    return new AgentFields(
        process(report),
        report.map(one -> text(one.health().role())).orElse(null),
        report.map(AgentView.Report::engineStarts).orElse(null),
        report.map(one -> one.health().facts().get(Health.PREPARED_FOR)).orElse(null),
        report.map(this::agent).orElse(null));
  }

  private Phase phase(List<Condition> conditions) {
    if (pod().isEmpty()) {
      return Phase.PENDING;
    }
    String phase = pod().get().getStatus().getPhase();
    if (phase == null || decision.pod() instanceof PodStep.Delete) {
      return Phase.PENDING;
    }
    return switch (phase) {
      case "Running" -> running(conditions);
      case "Failed" -> Phase.FAILED;
      case "Succeeded" -> Phase.SUCCEEDED;
      case "Unknown" -> Phase.UNKNOWN;
      default -> Phase.PENDING;
    };
  }

  private Phase running(List<Condition> conditions) {
    if (Conditions.isTrue(conditions, ConditionTypes.READY)) {
      return Phase.READY;
    }
    boolean hasReported = view.agent().flatMap(AgentView::report).isPresent();
    return agentState == AgentState.UNREACHABLE && hasReported ? Phase.UNKNOWN : Phase.RUNNING;
  }

  private @Nullable String process(Optional<AgentView.Report> report) {
    if (agentState == AgentState.ABSENT) {
      return null;
    }
    return agentState == AgentState.REPORTING && report.isPresent()
        ? report.get().process().name().toLowerCase(Locale.ROOT)
        : "unknown";
  }

  /** Keeps the node's name after the Pod is gone, for a Unit that is bound to its node. */
  private @Nullable String node() {
    return pod()
        .map(pod -> pod.getSpec() == null ? null : pod.getSpec().getNodeName())
        .orElse(last == null ? null : last.nodeName());
  }

  private List<UnitStatus.PodAddress> addresses() {
    return pod().map(pod -> pod.getStatus().getPodIPs()).orElse(List.of()).stream()
        .map(PodIP::getIp)
        .map(UnitStatus.PodAddress::new)
        .toList();
  }

  private UnitStatus.ConfigSyncStatus configSync(List<Condition> conditions) {
    Optional<Condition> applied = Conditions.find(conditions, ConditionTypes.CONFIG_APPLIED);
    ParameterStates parameters = parameterStates();
    return new UnitStatus.ConfigSyncStatus(
        applied.map(Condition::getStatus).orElse(Conditions.UNKNOWN),
        applied.map(Condition::getLastTransitionTime).orElseGet(() -> time(view.now())),
        parameters.pendingRestart(),
        parameters.drifted(),
        parameters.effective());
  }

  /** Keeps the previous values while the runtime is connecting to the agent. */
  private ParameterStates parameterStates() {
    UnitStatus.ConfigSyncStatus before = last == null ? null : last.configSyncStatus();
    return agentState == AgentState.CONNECTING && before != null
        ? new ParameterStates(before.pendingRestart(), before.drifted(), before.effective())
        : report().map(report -> ParameterStates.of(report.config())).orElse(ParameterStates.NONE);
  }

  /** Returns what the decision waits for, or else why the Unit isn't ready. */
  private UnitStatus.@Nullable WaitingFor waitingFor(List<Condition> conditions) {
    if (decision.awaited().isPresent()) {
      var awaited = decision.awaited().get();
      UnitStatus.WaitingFor before = last == null ? null : last.waitingFor();
      String since =
          before != null && before.predicate().equals(awaited.predicate())
              ? before.since()
              : time(view.now());
      return new UnitStatus.WaitingFor(awaited.predicate(), since, text(awaited.unblock()));
    }
    boolean stopped = !unit.getSpec().running();
    return Conditions.find(conditions, ConditionTypes.READY)
        .filter(ready -> !stopped && Conditions.FALSE.equals(ready.getStatus()))
        .map(ready ->
            new UnitStatus.WaitingFor(ready.getMessage(), ready.getLastTransitionTime(), null))
        .orElse(null);
  }

  private static String time(Instant now) {
    return Conditions.time(now);
  }

  private List<UnitStatus.ClaimStatus> claims() {
    return unit.getSpec().volumeClaimTemplates().stream()
        .map(template -> ClaimObjects.name(unit, template))
        .map(name -> claim(name, view.children().claims().get(name)))
        .toList();
  }

  private UnitStatus.ClaimStatus claim(String name, @Nullable PersistentVolumeClaim live) {
    if (live == null || live.getStatus() == null) {
      return new UnitStatus.ClaimStatus(name, null, List.of(), null, "Pending");
    }
    var capacity = live.getStatus().getCapacity();
    return new UnitStatus.ClaimStatus(
        name,
        live.getSpec().getVolumeName(),
        live.getSpec().getAccessModes(),
        capacity == null || capacity.get("storage") == null
            ? null
            : new UnitStatus.ClaimCapacity(capacity.get("storage")),
        live.getMetadata().getDeletionTimestamp() == null
            ? live.getStatus().getPhase()
            : UnitStatus.ClaimStatus.TERMINATING,
        VolumePolicy.neededSize(view, name).orElse(null),
        live.getMetadata().getCreationTimestamp());
  }

  private UnitStatus.AgentStatus agent(AgentView.Report report) {
    String image =
        view.children().pod().flatMap(pod -> AgentUpgrade.image(pod, report)).orElse(null);
    return new UnitStatus.AgentStatus(
        text(report.agentVersion()), image, text(report.plugin()), text(report.spiVersion()));
  }

  private Optional<AgentView.Report> report() {
    return agentState == AgentState.ABSENT
        ? Optional.empty()
        : view.agent().flatMap(AgentView::report);
  }

  /** Returns the Pod if it has a status. */
  private Optional<Pod> pod() {
    return view.children().pod().filter(pod -> pod.getStatus() != null);
  }

  private static @Nullable String text(String value) {
    return value.isEmpty() ? null : value;
  }
}
