package io.upm.runtime.unitset;

import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.Reasons;
import io.upm.api.Unit;
import io.upm.api.UnitStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** What a Unit's status says to its set. */
final class UnitState {
  /** Reason of a configuration that an engine or its data refuse. */
  static final String REFUSED = "Refused";

  private UnitState() {}

  /** Whether its status is about its spec as it stands. */
  static boolean isObserved(Unit unit) {
    return unit.getStatus() != null
        && Objects.equals(
            unit.getStatus().observedGeneration(), unit.getMetadata().getGeneration());
  }

  static boolean isReady(Unit unit) {
    return unit.getStatus() != null && unit.getStatus().phase() == UnitStatus.Phase.READY;
  }

  /** Whether its Pod found a node; of one that waits, the name is that of the node before. */
  static boolean hasNode(Unit unit) {
    UnitStatus status = unit.getStatus();
    if (status == null || status.phase() == null) {
      return false;
    }
    return status.phase() != UnitStatus.Phase.PENDING
        || (status.nodeName() != null && status.hostIP() != null);
  }

  /** Version that its data were made ready for. */
  static Optional<String> preparedFor(Unit unit) {
    return Optional.ofNullable(unit.getStatus()).map(UnitStatus::preparedFor);
  }

  /** Whether its Pod is as its template says. */
  static boolean isUpdated(Unit unit) {
    return isObserved(unit)
        && Conditions.isTrue(unit.getStatus().conditions(), ConditionTypes.UPDATED);
  }

  /** Whether a volume claim of its is being deleted, and goes when its Pod does. */
  static boolean losesVolume(Unit unit) {
    return unit.getMetadata().getDeletionTimestamp() == null
        && unit.getStatus() != null
        && Conditions.find(unit.getStatus().conditions(), ConditionTypes.VOLUMES_KEPT).isPresent();
  }

  /** Whether it has become what it should be: ready, or stopped because its spec says so. */
  static boolean isSettled(Unit unit) {
    return isUpdated(unit) && (isReady(unit) || !unit.getSpec().running());
  }

  /** Whether its engine has to be started again before all of its parameters are in force. */
  static boolean needsRestart(Unit unit) {
    return config(unit).filter(Reasons.RESTART_NEEDED::equals).isPresent();
  }

  /** Whether its engine has its configuration, and what somebody changed in it is all there is. */
  static boolean hasConfig(Unit unit) {
    return config(unit)
        .filter(reason -> reason.equals(Reasons.APPLIED) || reason.equals(Reasons.DRIFTED))
        .isPresent();
  }

  /** Whether its engine goes on with former parameters, as those that it was given don't fit. */
  static boolean refusesConfig(Unit unit) {
    return config(unit).filter(REFUSED::equals).isPresent();
  }

  /** How its engine is configured otherwise than its spec says; empty when that merely comes. */
  static Optional<String> otherwise(Unit unit) {
    return config(unit).filter(reason -> !reason.equals(Reasons.HANDING_OVER)).isPresent()
        ? Conditions.find(unit.getStatus().conditions(), ConditionTypes.CONFIG_APPLIED)
            .filter(condition -> Conditions.FALSE.equals(condition.getStatus()))
            .map(condition ->
                Objects.requireNonNullElse(condition.getMessage(), condition.getReason()))
        : Optional.empty();
  }

  /** Reason of the condition about its configuration, when that is about its spec as it stands. */
  private static Optional<String> config(Unit unit) {
    return isObserved(unit)
        ? Conditions.find(unit.getStatus().conditions(), ConditionTypes.CONFIG_APPLIED)
            .map(condition -> condition.getReason())
        : Optional.empty();
  }

  /**
   * When it will have been ready for some time with the Pod that it has; empty while it isn't
   * ready. Times in conditions are whole seconds, so it is a second later at most, never earlier.
   */
  static Optional<Instant> lasting(Unit unit, Duration time) {
    if (!isReady(unit) || time.isZero()) {
      return Optional.empty();
    }
    return Stream.of(ConditionTypes.READY, ConditionTypes.UPDATED)
        .flatMap(type -> Conditions.find(unit.getStatus().conditions(), type).stream())
        .filter(condition -> Conditions.TRUE.equals(condition.getStatus()))
        .map(condition -> Instant.parse(condition.getLastTransitionTime()))
        .max(Instant::compareTo)
        .map(since -> since.plus(time).plusSeconds(1));
  }

  /** Whether it has been ready for some time, or isn't to be ready at all. */
  static boolean hasLasted(Unit unit, Duration time, Instant now) {
    return lasting(unit, time).map(then -> !now.isBefore(then)).orElse(true);
  }

  /** Why it is not ready. */
  static String trouble(Unit unit) {
    return unit.getStatus() == null
        ? "it is new"
        : Conditions.find(unit.getStatus().conditions(), ConditionTypes.READY)
            .map(condition -> condition.getMessage())
            .orElse("it is new");
  }
}
