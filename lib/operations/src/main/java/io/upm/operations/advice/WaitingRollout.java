package io.upm.operations.advice;

import io.fabric8.kubernetes.api.model.Condition;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.Reasons;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetStatus;
import java.util.Optional;

/**
 * Explains why a rollout is waiting although every unit is ready. No unit's own status shows that.
 */
public final class WaitingRollout {
  private WaitingRollout() {}

  public static Optional<String> message(UnitSet set) {
    return Optional.ofNullable(set.getStatus())
        .map(UnitSetStatus::conditions)
        .filter(conditions -> Conditions.isTrue(conditions, ConditionTypes.READY))
        .flatMap(conditions -> Conditions.find(conditions, ConditionTypes.PROGRESSING))
        .filter(progressing -> "RollingOut".equals(progressing.getReason()) || isDeferred(set))
        .map(progressing -> "The rollout is waiting: " + progressing.getMessage())
        .map(message ->
            CommandHints.complete(
                new ProblemFinder.Subject(
                    set.getKind(), set.getMetadata().getNamespace(), set.getMetadata().getName()),
                message));
  }

  /** Whether changes wait for the set's maintenance window. */
  public static boolean isDeferred(UnitSet set) {
    return progressWith(Reasons.DEFERRED, set).isPresent();
  }

  /** Returns what the set's deletion waits for. */
  public static Optional<String> ofDeletion(UnitSet set) {
    return progressWith(Reasons.DELETING, set);
  }

  private static Optional<String> progressWith(String reason, UnitSet set) {
    return Optional.ofNullable(set.getStatus())
        .flatMap(status -> Conditions.find(status.conditions(), ConditionTypes.PROGRESSING))
        .filter(progressing -> reason.equals(progressing.getReason()))
        .map(Condition::getMessage);
  }
}
