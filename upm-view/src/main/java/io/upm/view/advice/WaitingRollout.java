package io.upm.view.advice;

import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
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
        .filter(progressing -> "RollingOut".equals(progressing.getReason()))
        .map(progressing -> "The rollout is waiting: " + progressing.getMessage())
        .map(message ->
            CommandHints.complete(
                new ProblemFinder.Subject(
                    set.getKind(), set.getMetadata().getNamespace(), set.getMetadata().getName()),
                message));
  }
}
