package io.upm.runtime.cli;

import io.upm.runtime.api.UnitSet;
import io.upm.runtime.api.UnitSetStatus;
import io.upm.runtime.kube.Conditions;
import java.util.Optional;

/** Says why a rollout waits although every unit is ready, which no unit's own status explains. */
final class WaitingRollout {
  private WaitingRollout() {}

  static Optional<String> message(UnitSet set) {
    return Optional.ofNullable(set.getStatus())
        .map(UnitSetStatus::conditions)
        .filter(conditions -> Conditions.isTrue(conditions, "Ready"))
        .flatMap(conditions -> Conditions.find(conditions, "Progressing"))
        .filter(progressing -> "RollingOut".equals(progressing.getReason()))
        .map(progressing -> "The rollout is waiting: " + progressing.getMessage())
        .map(message ->
            TypedCommands.complete(
                new Trouble.Subject(
                    set.getKind(), set.getMetadata().getNamespace(), set.getMetadata().getName()),
                message));
  }
}
