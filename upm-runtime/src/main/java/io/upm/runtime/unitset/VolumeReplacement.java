package io.upm.runtime.unitset;

import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.Reasons;
import io.upm.api.Unit;
import io.upm.api.UnitSetSpec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides which unit gets new volumes next, after a change of the storage class or a smaller size.
 * Has no side effects.
 *
 * <p>Only a replica loses its volumes, and only while all units are ready and the topology has
 * taken each one back. The primary is last, after a switchover. In a cluster without a primary, the
 * unit that status names as the source is last too, but needs no switchover.
 *
 * @param now the unit whose PVCs and Pod are deleted now
 * @param rollout the progress, in the form of a rolling update
 */
record VolumeReplacement(Optional<Unit> now, RollingOrder.Rollout rollout) {
  /** A unit on an empty volume may be ready before its topology notices that. */
  private static final Duration MIN_READY = Duration.ofSeconds(30);

  /**
   * @param update the set's rolling update, which goes first
   */
  static VolumeReplacement decide(ObservedSet view, SetPlan plan, RollingOrder.Rollout update) {
    if (!isPending(view) || !update.updateNow().isEmpty() || !update.remaining().isEmpty()) {
      return new VolumeReplacement(Optional.empty(), update);
    }
    List<Unit> waiting =
        view.units().reversed().stream().filter(VolumeReplacement::needsReplacement).toList();
    List<String> names = waiting.stream().map(VolumeReplacement::nameOf).toList();
    // A unit whose PVCs are already being deleted must not stay that way.
    Optional<RollingOrder.Rollout> deferred =
        DeferredRollout.whileClosed(view, names)
            .filter(_ -> waiting.stream().noneMatch(UnitState::hasTerminatingPvc));
    if (deferred.isPresent()) {
      return new VolumeReplacement(Optional.empty(), deferred.get());
    }
    Optional<String> obstacle = findObstacle(view, plan);
    if (obstacle.isPresent()) {
      return new VolumeReplacement(
          Optional.empty(),
          new RollingOrder.Rollout(Set.of(), names, "new volumes, until " + obstacle.get()));
    }
    Optional<Unit> replica =
        waiting.stream()
            .filter(unit -> !nameOf(unit).equals(view.primary()))
            .findFirst()
            .or(() -> waiting.stream().findFirst().filter(_ -> mayHaveNoPrimary(view)));
    return new VolumeReplacement(
        replica,
        replica.isPresent()
            ? new RollingOrder.Rollout(Set.of(), names, "new volumes")
            : new RollingOrder.Rollout(
                Set.of(),
                names,
                "a switchover, and then new volumes",
                Optional.of(view.primary()).filter(_ -> !view.successor().isEmpty())));
  }

  /**
   * Such a topology guards each node itself, and offers no switchover. The check before the
   * deletion confirms it with a fresh report.
   */
  private static boolean mayHaveNoPrimary(ObservedSet view) {
    return view.successor().isEmpty()
        && view.topology()
            .state()
            .filter(state -> state.needed().containsKey(state.source()))
            .isPresent();
  }

  static boolean isPending(ObservedSet view) {
    UnitSetSpec spec = view.set().getSpec();
    return spec.storagePolicy() != null
        && spec.storagePolicy().replaces()
        && !spec.hibernate()
        && view.units().stream().anyMatch(VolumeReplacement::needsReplacement);
  }

  private static Optional<String> findObstacle(ObservedSet view, SetPlan plan) {
    if (view.standbyRole().isStandby()) {
      return Optional.of("this standby is promoted");
    }
    if (view.units().size() != plan.spec().units()) {
      return Optional.of("the set is scaled");
    }
    for (Unit unit : view.units()) {
      if (!UnitState.isReady(unit)
          || !UnitState.isSettled(unit)
          || UnitState.isWithinMinReady(unit, MIN_READY, view.now())
          || !unit.getSpec().volumeClaimTemplates().equals(UnitObjects.claims(plan))) {
        return Optional.of(
            "%s has been ready for %d s".formatted(nameOf(unit), MIN_READY.toSeconds()));
      }
    }
    return view.topology()
            .state()
            .filter(
                state -> state.ready() && state.pending().isEmpty() && !state.source().isEmpty())
            .isPresent()
        ? Optional.empty()
        : Optional.of("all replicas have caught up");
  }

  private static boolean needsReplacement(Unit unit) {
    return unit.getStatus() != null
        && Conditions.find(unit.getStatus().conditions(), ConditionTypes.VOLUMES_SIZED)
            .filter(condition -> Reasons.NEEDS_REPLACEMENT.equals(condition.getReason()))
            .isPresent();
  }

  private static String nameOf(Unit unit) {
    return unit.getMetadata().getName();
  }
}
