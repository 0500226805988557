package io.upm.api;

import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.Optional;

/**
 * Reads the version that a Unit's server reports, which a custom image can make differ from {@code
 * spec.version}. It is kept in a condition, because UPM 0.2.0 refuses unknown status fields.
 */
public final class RunningVersion {
  private RunningVersion() {}

  /** Returns dotted numbers; empty without a Pod, or if the plugin has reported no version. */
  public static Optional<String> of(Unit unit) {
    return Optional.ofNullable(unit.getStatus())
        .flatMap(status -> Conditions.find(status.conditions(), ConditionTypes.RUNNING_VERSION))
        .map(Condition::getMessage);
  }

  /** Returns the distinct versions of these Units, separated by commas; empty if none is known. */
  public static Optional<String> ofAll(List<Unit> units) {
    return units.stream()
        .flatMap(unit -> of(unit).stream())
        .distinct()
        .sorted()
        .reduce((first, next) -> first + "," + next);
  }
}
