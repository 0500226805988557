package io.upm.runtime.unitset;

import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.Reasons;
import io.upm.api.Unit;
import io.upm.api.UnitSetStatus;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Decides which units of a set have no Pod because of {@code spec.hibernate}. Has no side effects.
 *
 * <p>The primary stops last and starts first. No replica runs while it is down, so there is no
 * failover to a replica that lacks its last commits.
 */
final class Hibernation {
  private Hibernation() {}

  /**
   * @param live the existing Unit; empty for one that is about to be created
   */
  static boolean hibernates(ObservedSet view, Optional<Unit> live) {
    boolean requested = view.set().getSpec().hibernate();
    if (live.isEmpty()) {
      return requested;
    }
    Unit unit = live.get();
    if (unit.getSpec().hibernates()) {
      return requested
          || awaitedPrimary(view).filter(primary -> !primary.equals(nameOf(unit))).isPresent();
    }
    if (!requested || (view.isTopologyUnknown() && view.topology().warmingUp())) {
      return false;
    }
    return !nameOf(unit).equals(primary(view))
        || view.units().stream()
            .filter(other -> !nameOf(other).equals(nameOf(unit)))
            .allMatch(Hibernation::isHibernated);
  }

  /**
   * Returns the primary. A topology may forget it while no unit runs, so the status remembers it.
   */
  static String primary(ObservedSet view) {
    UnitSetStatus last = view.set().getStatus();
    boolean anyHibernates = view.units().stream().anyMatch(unit -> unit.getSpec().hibernates());
    return view.primary().isEmpty() && anyHibernates && last != null && last.primary() != null
        ? last.primary()
        : view.primary();
  }

  /**
   * Returns the primary if the other units wait for its engine. It need not be ready, because that
   * may take a quorum.
   */
  private static Optional<String> awaitedPrimary(ObservedSet view) {
    return view.units().stream()
        .filter(unit -> nameOf(unit).equals(primary(view)))
        .filter(unit ->
            unit.getSpec().hibernates()
                || !UnitState.isObserved(unit)
                || !Conditions.isTrue(unit.getStatus().conditions(), ConditionTypes.ENGINE_RUNNING))
        .map(Hibernation::nameOf)
        .findFirst();
  }

  /** Whether the set hibernates, and all its Pods are gone. */
  static boolean isComplete(ObservedSet view) {
    return view.set().getSpec().hibernate()
        && view.units().stream().allMatch(Hibernation::isHibernated);
  }

  /** Describes what the units wait for while the set stops or starts; empty if it does neither. */
  static Optional<String> progress(ObservedSet view) {
    if (view.set().getSpec().hibernate()) {
      String running =
          view.units().stream()
              .filter(unit -> !isHibernated(unit))
              .map(Hibernation::nameOf)
              .collect(Collectors.joining(", "));
      return running.isEmpty() ? Optional.empty() : Optional.of("stopping the Pods of " + running);
    }
    return awaitedPrimary(view)
        .flatMap(primary ->
            view.units().stream()
                .filter(unit -> unit.getSpec().hibernates() && !nameOf(unit).equals(primary))
                .findFirst()
                .map(waiting ->
                    "the primary %s starts first, because only it may have the last commits; if it can't start, this starts a replica, which may take over without them: kubectl delete unit %s"
                        .formatted(primary, nameOf(waiting))));
  }

  private static boolean isHibernated(Unit unit) {
    return unit.getSpec().hibernates()
        && UnitState.isObserved(unit)
        && Conditions.find(unit.getStatus().conditions(), ConditionTypes.READY)
            .filter(ready -> Reasons.HIBERNATED.equals(ready.getReason()))
            .isPresent();
  }

  private static String nameOf(Unit unit) {
    return unit.getMetadata().getName();
  }
}
