package io.upm.runtime.unitset;

import io.fabric8.kubernetes.api.model.Condition;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.Conditions.DesiredCondition;
import io.upm.api.Names;
import io.upm.api.Reasons;
import io.upm.api.Unit;
import io.upm.api.UnitLabels;
import io.upm.api.UnitSetStatus;
import io.upm.api.UpdateStrategySpec;
import io.upm.runtime.connection.ExposureWarning;
import io.upm.runtime.topology.TopologyObjects.TopologyState;
import io.upm.runtime.validation.EndOfLife;
import io.upm.runtime.validation.IgnoredSettings;
import io.upm.runtime.validation.IndependentUnits;
import io.upm.spi.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Derives the conditions of a UnitSet. Has no side effects. */
final class SetConditions {
  static final String READY = ConditionTypes.READY;
  static final String PROGRESSING = ConditionTypes.PROGRESSING;
  static final String DEGRADED = ConditionTypes.DEGRADED;
  static final String VALID = ConditionTypes.VALID;

  private static final String PLUGIN_MISSING = "PluginMissing";

  /** A unit that takes longer than this to become ready needs attention. */
  static final Duration READY_TIMEOUT = Duration.ofMinutes(5);

  /** A fallback. Normally the topology triggers a reconciliation once its state is current. */
  private static final Duration UNKNOWN_TOPOLOGY_RECHECK = Duration.ofSeconds(10);

  /** A new node triggers no reconciliation of a set. */
  private static final Duration MISSING_NODE_RECHECK = Duration.ofMinutes(1);

  private final ObservedSet view;
  private final SetDecision decision;

  SetConditions(ObservedSet view, SetDecision decision) {
    this.view = view;
    this.decision = decision;
  }

  List<DesiredCondition> desired(List<String> failures) {
    var desired = new ArrayList<>(List.of(ready(), progressing(), degraded(failures), valid()));
    independentUnits(view)
        .map(
            warning -> DesiredCondition.is(ConditionTypes.INDEPENDENT_UNITS, "NoTopology", warning))
        .ifPresent(desired::add);
    view.engines()
        .engine()
        .flatMap(engine -> EndOfLife.warning(view.set().getSpec(), engine, view.now()))
        .map(warning -> DesiredCondition.is(ConditionTypes.END_OF_LIFE, "SeriesEnded", warning))
        .ifPresent(desired::add);
    Placement.singleFailureDomain(view.units()).ifPresent(desired::add);
    view.standbyRole()
        .condition()
        .map(one -> DesiredCondition.when(one.status(), one.type(), one.reason(), one.message()))
        .or(() ->
            view.unconfirmedStandby()
                .map(last ->
                    DesiredCondition.when(
                        "True".equals(last.getStatus()),
                        last.getType(),
                        last.getReason(),
                        last.getMessage())))
        .ifPresent(desired::add);
    return desired;
  }

  private static Optional<String> independentUnits(ObservedSet view) {
    // A mode that came from a label stays when the label is removed.
    boolean hasMode =
        view.units().stream().anyMatch(unit -> LegacyLabels.modeByLabel(unit).isPresent());
    return view.engines()
        .engine()
        .filter(_ -> !hasMode)
        .flatMap(
            engine -> IndependentUnits.warning(view.set(), view.set().getSpec().units(), engine));
  }

  /** Returns the condition types whose transitions are published as Events. */
  static Set<String> eventTypes() {
    return Set.of(READY, DEGRADED, VALID);
  }

  private DesiredCondition ready() {
    int desired = view.set().getSpec().units();
    if (!decision.problems().isEmpty()) {
      return DesiredCondition.not(READY, problemReason(), describeProblems());
    }
    if (Hibernation.isComplete(view)) {
      String target = view.set().getMetadata().getAnnotations().get(Names.ANNOTATION_MOVED_TO);
      return DesiredCondition.not(
          READY,
          Reasons.HIBERNATED,
          target == null
              ? "the set is hibernated; to resume it: upm start "
                  + view.set().getMetadata().getName()
              : "the set is hibernated, because it was moved to " + target);
    }
    List<Unit> unready = view.units().stream().filter(unit -> !UnitState.isReady(unit)).toList();
    long ready = view.units().size() - unready.size();
    if (!unready.isEmpty() || view.units().size() < desired) {
      String detail =
          unready.stream()
              .findFirst()
              .map(unit -> "; " + nameOf(unit) + ": " + UnitState.whyNotReady(unit))
              .orElse("");
      return DesiredCondition.not(
          READY, "UnitsNotReady", "%d of %d units are ready%s".formatted(ready, desired, detail));
    }
    if (view.set().getSpec().topology() != null) {
      return topologyReady(ready);
    }
    return allReady(ready);
  }

  private static DesiredCondition allReady(long units) {
    return DesiredCondition.is(READY, "AllReady", "all %d units are ready".formatted(units));
  }

  private DesiredCondition topologyReady(long units) {
    Optional<TopologyState> state = view.topology().state();
    if (state.isPresent()) {
      return state.get().ready()
          ? allReady(units)
          : DesiredCondition.not(READY, "TopologyNotReady", state.get().message());
    }
    UnitSetStatus last = view.set().getStatus();
    boolean wasReady = last != null && Conditions.isTrue(last.conditions(), READY);
    // A restart of the runtime changes no status.
    return wasReady && view.topology().warmingUp()
        ? allReady(units)
        : DesiredCondition.not(READY, "TopologyForming", "the topology object is being created");
  }

  private DesiredCondition progressing() {
    int desired = view.set().getSpec().units();
    if (!decision.problems().isEmpty() || !decision.haltReason().isEmpty()) {
      return DesiredCondition.not(PROGRESSING, "Halted", "no changes are applied");
    }
    Optional<RolloutHold> failed = decision.hold().filter(hold -> hold.failure().isPresent());
    if (failed.isPresent()) {
      return DesiredCondition.not(PROGRESSING, "Halted", "the rollout has stopped");
    }
    Optional<String> hibernation = Hibernation.progress(view);
    if (hibernation.isPresent()) {
      return DesiredCondition.is(
          PROGRESSING,
          view.set().getSpec().hibernate() ? "Hibernating" : "Resuming",
          hibernation.get());
    }
    if (view.units().size() < desired) {
      return DesiredCondition.is(
          PROGRESSING,
          "ScalingOut",
          "%d of %d units exist".formatted(view.units().size(), desired));
    }
    if (view.units().size() > desired && decision.refusal().isEmpty()) {
      return DesiredCondition.is(
          PROGRESSING,
          "ScalingIn",
          "%d units exist, %d are desired".formatted(view.units().size(), desired)
              + (view.isTopologyOutdated()
                  ? ". The removal waits for a current status of the topology. If that lasts, fix the problem that the topology reports"
                  : ""));
    }
    return rolloutProgress();
  }

  private DesiredCondition rolloutProgress() {
    var rollout = decision.rollout();
    if (!rollout.remaining().isEmpty()) {
      return DesiredCondition.when(
          !rollout.deferred(),
          PROGRESSING,
          rollout.deferred() ? Reasons.DEFERRED : "RollingOut",
          "%s %s for %s"
                  .formatted(
                      String.join(", ", rollout.remaining()),
                      rollout.remaining().size() == 1 ? "waits" : "wait",
                      rollout.waitingFor())
              + blockedCommitsWarning().map(warning -> ". " + warning).orElse(""));
    }
    List<Unit> unsettled =
        view.units().stream().filter(unit -> !UnitState.isSettled(unit)).toList();
    if (!rollout.updateNow().isEmpty() || !unsettled.isEmpty()) {
      if (UpdateStrategySpec.orDefault(view.set().getSpec().updateStrategy()).onDelete()) {
        return DesiredCondition.is(
            PROGRESSING, "OnDelete", "changed units are updated when their Pods are deleted");
      }
      return DesiredCondition.is(
          PROGRESSING,
          "UnitsStarting",
          unsettled.stream()
              .findFirst()
              .map(unit -> nameOf(unit) + ": " + UnitState.whyNotReady(unit))
              .orElse("units are being updated"));
    }
    return DesiredCondition.not(
        PROGRESSING,
        "Done",
        view.units().stream()
            .flatMap(unit ->
                UnitState.configProblem(unit)
                    .map(problem -> nameOf(unit) + ": " + problem)
                    .stream())
            .findFirst()
            .orElse("all units match the spec"));
  }

  private Optional<String> blockedCommitsWarning() {
    var rollout = decision.rollout();
    List<String> restarting =
        view.units().stream()
            .filter(unit ->
                rollout.remaining().contains(nameOf(unit))
                    || rollout.updateNow().contains(UnitLabels.ordinal(unit)))
            .map(unit -> nameOf(unit))
            .toList();
    return view.topology()
        .state()
        .flatMap(state -> state.blockedCommits().warning(restarting, state.source()));
  }

  private DesiredCondition degraded(List<String> failures) {
    Optional<DesiredCondition> stopped = stoppedRollout();
    if (stopped.isPresent()) {
      return stopped.get();
    }
    if (!decision.problems().isEmpty()) {
      return DesiredCondition.is(
          DEGRADED, problemReason(), "no changes are applied: " + describeProblems());
    }
    if (!failures.isEmpty()) {
      return DesiredCondition.is(DEGRADED, "Failed", String.join(" ", failures));
    }
    if (!decision.haltReason().isEmpty() && !view.set().getSpec().pause()) {
      return DesiredCondition.is(DEGRADED, PLUGIN_MISSING, decision.haltReason());
    }
    if (!decision.refusal().isEmpty()) {
      return DesiredCondition.is(DEGRADED, "ScaleInRefused", decision.refusal());
    }
    if (!decision.addOns().certManagerProblem().isEmpty()) {
      return DesiredCondition.is(
          DEGRADED, "CertManagerMissing", decision.addOns().certManagerProblem());
    }
    Optional<Unit> slow = view.units().stream().filter(this::isUnreadyTooLong).findFirst();
    return slow.map(unit ->
            DesiredCondition.is(
                DEGRADED,
                "UnitNotReady",
                "%s has not been ready for more than %d minutes: %s%s"
                    .formatted(
                        nameOf(unit),
                        READY_TIMEOUT.toMinutes(),
                        UnitState.whyNotReady(unit),
                        decision.rollout().remaining().isEmpty()
                            ? ""
                            : "; the rollout is halted: revert the spec to recover")))
        .orElseGet(() -> DesiredCondition.not(DEGRADED, "Healthy", "no action is needed"));
  }

  /** A rollback can undo the preparation that made the spec valid, and is the better answer. */
  private Optional<DesiredCondition> stoppedRollout() {
    if (decision.problems().stream().anyMatch(one -> one.field().equals("spec.version"))) {
      return Rollback.describeFailureOfVersion(view)
          .map(message -> DesiredCondition.is(DEGRADED, Reasons.ROLLED_BACK, message));
    }
    return decision
        .hold()
        .flatMap(hold ->
            hold.failure().map(reason -> DesiredCondition.is(DEGRADED, reason, hold.message())));
  }

  private DesiredCondition valid() {
    if (!decision.problems().isEmpty()) {
      return DesiredCondition.not(VALID, problemReason(), describeProblems());
    }
    if (view.engines().engine().isEmpty()) {
      return new DesiredCondition(VALID, Conditions.UNKNOWN, PLUGIN_MISSING, decision.haltReason());
    }
    return DesiredCondition.is(VALID, "Valid", String.join("; ", validNotes()));
  }

  private List<String> validNotes() {
    var notes = new ArrayList<String>();
    notes.add("the spec is valid");
    if (view.references().sharedMissing()) {
      notes.add(
          "ConfigMap \"%s\" doesn't exist, so the engine's default ports are used"
              .formatted(view.set().getSpec().sharedConfigName()));
    }
    if (!decision.addOns().monitoringProblem().isEmpty()) {
      notes.add(decision.addOns().monitoringProblem());
    }
    decision.budgets().unusableBudgetNote().ifPresent(notes::add);
    notes.addAll(IgnoredSettings.of(view.set()));
    notes.addAll(AmbiguousValues.notes(view));
    DefaultsTable.of(view).unknownNamesNote().ifPresent(notes::add);
    view.engines()
        .engine()
        .flatMap(engine -> ExposureWarning.of(view.set(), engine))
        .ifPresent(notes::add);
    LegacyLabels.ignoredLabelNote(view).ifPresent(notes::add);
    return notes;
  }

  /**
   * Returns the time until a unit has been unready for too long, or ready for long enough. Returns
   * empty if nothing is waited for.
   */
  static Optional<Duration> nextRecheck(ObservedSet view) {
    if (view.isTopologyUnknown() || view.isTopologyOutdated()) {
      return Optional.of(UNKNOWN_TOPOLOGY_RECHECK);
    }
    Duration minReady = view.set().getSpec().minReady();
    Stream<Duration> ofUnits =
        view.units().stream()
            .flatMap(unit ->
                Stream.concat(
                    unreadySince(unit)
                        .map(since -> since.plus(READY_TIMEOUT).plusSeconds(1))
                        .stream(),
                    UnitState.availableAt(unit, minReady).stream()))
            .map(then -> Duration.between(view.now(), then));
    return Stream.concat(
            Stream.concat(
                ofUnits,
                view.backupsHeldUntil().map(then -> Duration.between(view.now(), then)).stream()),
            view.isPinnedToMissingNode() ? Stream.of(MISSING_NODE_RECHECK) : Stream.empty())
        .filter(Duration::isPositive)
        .min(Duration::compareTo);
  }

  private boolean isUnreadyTooLong(Unit unit) {
    return unreadySince(unit)
        .filter(since -> view.now().isAfter(since.plus(READY_TIMEOUT)))
        .isPresent();
  }

  static Optional<Instant> unreadySince(Unit unit) {
    if (unit.getStatus() == null || !unit.getSpec().running()) {
      return Optional.empty();
    }
    return Conditions.find(unit.getStatus().conditions(), ConditionTypes.READY)
        .filter(condition -> Conditions.FALSE.equals(condition.getStatus()))
        .map(Condition::getLastTransitionTime)
        .map(Instant::parse);
  }

  /** If no engine is installed at all, no other spec would be valid either. */
  private String problemReason() {
    return view.engines().types().isEmpty() ? PLUGIN_MISSING : "InvalidSpec";
  }

  private String describeProblems() {
    return decision.problems().stream().map(Problem::sentence).collect(Collectors.joining("; "));
  }

  private static String nameOf(Unit unit) {
    return unit.getMetadata().getName();
  }
}
