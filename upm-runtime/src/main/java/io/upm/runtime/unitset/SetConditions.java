package io.upm.runtime.unitset;

import io.fabric8.kubernetes.api.model.Condition;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.Conditions.Wanted;
import io.upm.api.Unit;
import io.upm.api.UnitSetStatus;
import io.upm.api.UpdateStrategySpec;
import io.upm.runtime.topology.TopologyObjects.TopologyState;
import io.upm.runtime.validation.IndependentUnits;
import io.upm.runtime.validation.SetNotes;
import io.upm.spi.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Derives the conditions of a UnitSet. Pure. */
final class SetConditions {
  static final String READY = ConditionTypes.READY;
  static final String PROGRESSING = ConditionTypes.PROGRESSING;
  static final String DEGRADED = ConditionTypes.DEGRADED;
  static final String VALID = ConditionTypes.VALID;

  private static final String PLUGIN_MISSING = "PluginMissing";

  /** A unit that takes longer than this to become ready needs attention. */
  static final Duration SLOW = Duration.ofMinutes(5);

  /** A fallback. Normally the topology triggers a reconciliation once its state is known. */
  private static final Duration BLIND_LOOK = Duration.ofSeconds(10);

  /** A new node triggers no reconciliation of a set. */
  private static final Duration NODE_LOOK = Duration.ofMinutes(1);

  private final ObservedSet view;
  private final SetDecision decision;

  SetConditions(ObservedSet view, SetDecision decision) {
    this.view = view;
    this.decision = decision;
  }

  List<Wanted> wanted(List<String> failures) {
    var wanted = new ArrayList<>(List.of(ready(), progressing(), degraded(failures), valid()));
    independentUnits(view)
        .map(warning -> Wanted.is(ConditionTypes.INDEPENDENT_UNITS, "NoTopology", warning))
        .ifPresent(wanted::add);
    return wanted;
  }

  private static Optional<String> independentUnits(ObservedSet view) {
    // A mode that came from a label stays when the label is removed.
    boolean hasMode = view.units().stream().anyMatch(unit -> Conventions.had(unit).isPresent());
    return view.engines()
        .engine()
        .filter(_ -> !hasMode)
        .flatMap(
            engine -> IndependentUnits.warning(view.set(), view.set().getSpec().units(), engine));
  }

  /** Returns the condition types whose transitions are published as Events. */
  static Set<String> told() {
    return Set.of(READY, DEGRADED, VALID);
  }

  private Wanted ready() {
    int wanted = view.set().getSpec().units();
    if (!decision.problems().isEmpty()) {
      return Wanted.not(READY, problemReason(), sentences());
    }
    List<Unit> unready = view.units().stream().filter(unit -> !UnitState.isReady(unit)).toList();
    long ready = view.units().size() - unready.size();
    if (!unready.isEmpty() || view.units().size() < wanted) {
      String detail =
          unready.stream()
              .findFirst()
              .map(unit -> "; " + named(unit) + ": " + UnitState.trouble(unit))
              .orElse("");
      return Wanted.not(
          READY, "UnitsNotReady", "%d of %d units are ready%s".formatted(ready, wanted, detail));
    }
    if (view.set().getSpec().topology() != null) {
      return topologyReady(ready);
    }
    return allReady(ready);
  }

  private static Wanted allReady(long units) {
    return Wanted.is(READY, "AllReady", "all %d units are ready".formatted(units));
  }

  private Wanted topologyReady(long units) {
    Optional<TopologyState> state = view.topology().state();
    if (state.isPresent()) {
      return state.get().ready()
          ? allReady(units)
          : Wanted.not(READY, "TopologyNotReady", state.get().message());
    }
    UnitSetStatus last = view.set().getStatus();
    boolean wasReady = last != null && Conditions.isTrue(last.conditions(), READY);
    // A restart of the runtime changes no status.
    return wasReady && view.topology().warmingUp()
        ? allReady(units)
        : Wanted.not(READY, "TopologyForming", "the topology object is being created");
  }

  private Wanted progressing() {
    int wanted = view.set().getSpec().units();
    if (!decision.problems().isEmpty() || !decision.standstill().isEmpty()) {
      return Wanted.not(PROGRESSING, "Halted", "no changes are applied");
    }
    if (view.units().size() < wanted) {
      return Wanted.is(
          PROGRESSING, "ScalingOut", "%d of %d units exist".formatted(view.units().size(), wanted));
    }
    if (view.units().size() > wanted && decision.refusal().isEmpty()) {
      return Wanted.is(
          PROGRESSING,
          "ScalingIn",
          "%d units exist, %d are desired".formatted(view.units().size(), wanted));
    }
    return rolling();
  }

  private Wanted rolling() {
    var roll = decision.roll();
    if (!roll.left().isEmpty()) {
      return Wanted.is(
          PROGRESSING,
          "RollingOut",
          "%s %s for %s"
              .formatted(
                  String.join(", ", roll.left()),
                  roll.left().size() == 1 ? "waits" : "wait",
                  roll.waitingFor()));
    }
    List<Unit> unsettled =
        view.units().stream().filter(unit -> !UnitState.isSettled(unit)).toList();
    if (!roll.now().isEmpty() || !unsettled.isEmpty()) {
      if (UpdateStrategySpec.orDefault(view.set().getSpec().updateStrategy()).onDelete()) {
        return Wanted.is(
            PROGRESSING, "OnDelete", "changed units are updated when their Pods are deleted");
      }
      return Wanted.is(
          PROGRESSING,
          "UnitsStarting",
          unsettled.stream()
              .findFirst()
              .map(unit -> named(unit) + ": " + UnitState.trouble(unit))
              .orElse("units are being updated"));
    }
    return Wanted.not(
        PROGRESSING,
        "Done",
        view.units().stream()
            .flatMap(
                unit -> UnitState.otherwise(unit).map(why -> named(unit) + ": " + why).stream())
            .findFirst()
            .orElse("all units match the spec"));
  }

  private Wanted degraded(List<String> failures) {
    if (!decision.problems().isEmpty()) {
      return Wanted.is(DEGRADED, problemReason(), "no changes are applied: " + sentences());
    }
    if (!failures.isEmpty()) {
      return Wanted.is(DEGRADED, "Failed", String.join(" ", failures));
    }
    if (!decision.standstill().isEmpty() && !view.set().getSpec().pause()) {
      return Wanted.is(DEGRADED, PLUGIN_MISSING, decision.standstill());
    }
    if (!decision.refusal().isEmpty()) {
      return Wanted.is(DEGRADED, "ScaleInRefused", decision.refusal());
    }
    if (!decision.addOns().noCertificates().isEmpty()) {
      return Wanted.is(DEGRADED, "CertManagerMissing", decision.addOns().noCertificates());
    }
    Optional<Unit> slow = view.units().stream().filter(this::isSlow).findFirst();
    return slow.map(unit ->
            Wanted.is(
                DEGRADED,
                "UnitNotReady",
                "%s has not been ready for more than %d minutes: %s%s"
                    .formatted(
                        named(unit),
                        SLOW.toMinutes(),
                        UnitState.trouble(unit),
                        decision.roll().left().isEmpty()
                            ? ""
                            : "; the rollout is halted: revert the spec to recover")))
        .orElseGet(() -> Wanted.not(DEGRADED, "Healthy", "no action is needed"));
  }

  private Wanted valid() {
    if (!decision.problems().isEmpty()) {
      return Wanted.not(VALID, problemReason(), sentences());
    }
    if (view.engines().engine().isEmpty()) {
      return new Wanted(VALID, Conditions.UNKNOWN, PLUGIN_MISSING, decision.standstill());
    }
    return Wanted.is(VALID, "Valid", String.join("; ", validNotes()));
  }

  private List<String> validNotes() {
    var notes = new ArrayList<String>();
    notes.add("the spec is valid");
    if (view.references().sharedMissing()) {
      notes.add(
          "ConfigMap \"%s\" doesn't exist, so the engine's default ports are used"
              .formatted(view.set().getSpec().sharedConfigName()));
    }
    if (!decision.addOns().noMonitoring().isEmpty()) {
      notes.add(decision.addOns().noMonitoring());
    }
    decision.disruptions().note().ifPresent(notes::add);
    notes.addAll(SetNotes.of(view.set()));
    Conventions.note(view).ifPresent(notes::add);
    return notes;
  }

  /**
   * Returns the time until a unit has been unready for too long, or ready for long enough. Returns
   * empty if nothing is waited for.
   */
  static Optional<Duration> nextLook(ObservedSet view) {
    if (view.isBlind()) {
      return Optional.of(BLIND_LOOK);
    }
    Duration minReady = view.set().getSpec().minReady();
    Stream<Duration> ofUnits =
        view.units().stream()
            .flatMap(unit ->
                Stream.concat(
                    unreadySince(unit).map(since -> since.plus(SLOW).plusSeconds(1)).stream(),
                    UnitState.lasting(unit, minReady).stream()))
            .map(then -> Duration.between(view.now(), then));
    return Stream.concat(ofUnits, view.lacksNode() ? Stream.of(NODE_LOOK) : Stream.empty())
        .filter(Duration::isPositive)
        .min(Duration::compareTo);
  }

  private boolean isSlow(Unit unit) {
    return unreadySince(unit).filter(since -> view.now().isAfter(since.plus(SLOW))).isPresent();
  }

  private static Optional<Instant> unreadySince(Unit unit) {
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

  private String sentences() {
    return decision.problems().stream().map(Problem::sentence).collect(Collectors.joining("; "));
  }

  private static String named(Unit unit) {
    return unit.getMetadata().getName();
  }
}
