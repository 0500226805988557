package io.upm.runtime.unitset;

import io.fabric8.kubernetes.api.model.Condition;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.Reasons;
import io.upm.api.UnitSetSpec;
import io.upm.api.UnitSetStatus;
import java.util.List;
import java.util.Set;

/** Summarizes a UnitSet's conditions in one word, for {@code kubectl get}. Has no side effects. */
final class SetState {
  static final String DEGRADED = "Degraded";
  private static final String STARTING = "Starting";
  private static final String INVALID = "Invalid";
  private static final String HIBERNATED = "Hibernated";
  private static final String STOPPED = "Stopped";

  /** A set that isn't ready after one of these states is starting, and not failing. */
  private static final Set<String> NOT_STARTED = Set.of(STARTING, INVALID, HIBERNATED, STOPPED);

  private SetState() {}

  static String of(ObservedSet view, SetDecision decision, List<Condition> conditions) {
    UnitSetSpec spec = view.set().getSpec();
    if (view.set().isMarkedForDeletion()) {
      return Reasons.DELETING;
    }
    if (!decision.problems().isEmpty()) {
      return INVALID;
    }
    boolean isStopped =
        !view.units().isEmpty()
            && view.units().stream()
                .noneMatch(unit -> unit.getSpec().running() || unit.getSpec().hibernates());
    if (spec.pause()) {
      if (isStopped || Hibernation.isComplete(view)) {
        return isStopped ? STOPPED : HIBERNATED;
      }
      return "Paused";
    }
    if (Conditions.isTrue(conditions, ConditionTypes.DEGRADED)) {
      return DEGRADED;
    }
    if (spec.hibernate()) {
      return Hibernation.isComplete(view) ? HIBERNATED : "Hibernating";
    }
    if (isStopped) {
      return STOPPED;
    }
    boolean updating =
        view.units().size() != spec.units()
            || !(decision.rollout().remaining().isEmpty() || decision.rollout().deferred())
            || !decision.rollout().updateNow().isEmpty()
            || !view.units().stream().allMatch(UnitState::isUpdated);
    if (Conditions.isTrue(conditions, ConditionTypes.READY)) {
      String settled = Conditions.isTrue(conditions, ConditionTypes.STANDBY) ? "Standby" : "Ready";
      return updating ? "Updating" : settled;
    }
    UnitSetStatus last = view.set().getStatus();
    if (last == null || (last.state() != null && NOT_STARTED.contains(last.state()))) {
      return STARTING;
    }
    return updating || "Updating".equals(last.state()) ? "Updating" : "NotReady";
  }
}
