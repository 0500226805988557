package io.upm.runtime.backup;

import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.GrpcCallStatus;
import io.upm.api.Unit;
import io.upm.operations.Fields;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The time from the start of a restore until its unit serves. The call alone would be too short,
 * because some engines load the data only when they start.
 */
record RestoreDuration(Instant start, Instant end) {

  /**
   * @param unit the restored unit, which has just become ready
   */
  static Optional<RestoreDuration> of(GrpcCallStatus call, Optional<Unit> unit) {
    Instant start = Fields.time(call.startTime());
    Instant completed = Fields.time(call.completionTime());
    if (call.phase() != GrpcCallStatus.Phase.SUCCEEDED || start == null || completed == null) {
      return Optional.empty();
    }
    Instant end =
        unit.map(Unit::getStatus)
            .flatMap(status -> Conditions.find(status.conditions(), ConditionTypes.READY))
            .map(ready -> Fields.time(ready.getLastTransitionTime()))
            .filter(completed::isBefore)
            .orElse(completed);
    return Optional.of(new RestoreDuration(start, end));
  }

  long seconds() {
    return Duration.between(start, end).toSeconds();
  }
}
