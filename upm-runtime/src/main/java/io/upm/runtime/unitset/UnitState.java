package io.upm.runtime.unitset;

import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.Reasons;
import io.upm.api.Unit;
import io.upm.api.UnitStatus;
import io.upm.spi.engine.EngineVersion;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Interprets a Unit's status for its set. */
final class UnitState {
  /** The reason for a configuration that the engine refuses, or that doesn't fit its data. */
  static final String REFUSED = "Refused";

  private UnitState() {}

  /** Whether the status describes the current generation of the spec. */
  static boolean isObserved(Unit unit) {
    return unit.getStatus() != null
        && Objects.equals(
            unit.getStatus().observedGeneration(), unit.getMetadata().getGeneration());
  }

  static boolean isReady(Unit unit) {
    return unit.getStatus() != null && unit.getStatus().phase() == UnitStatus.Phase.READY;
  }

  /**
   * Whether the Pod is scheduled. The node name of a pending Unit may be that of its previous Pod.
   */
  static boolean hasNode(Unit unit) {
    UnitStatus status = unit.getStatus();
    if (status == null || status.phase() == null) {
      return false;
    }
    return status.phase() != UnitStatus.Phase.PENDING
        || (status.nodeName() != null && status.hostIP() != null);
  }

  /** Returns the engine version that the Unit's data was prepared for. */
  static Optional<String> preparedFor(Unit unit) {
    return Optional.ofNullable(unit.getStatus()).map(UnitStatus::preparedFor);
  }

  /** Returns the oldest version that can open the Unit's data. */
  static Optional<EngineVersion> dataVersion(Unit unit) {
    return Optional.ofNullable(unit.getStatus())
        .map(UnitStatus::dataVersion)
        .flatMap(EngineVersion::tryParse);
  }

  /** Whether the Pod matches the Unit's template. */
  static boolean isUpdated(Unit unit) {
    return isObserved(unit)
        && Conditions.isTrue(unit.getStatus().conditions(), ConditionTypes.UPDATED);
  }

  /** Whether one of the Unit's PVCs is being deleted, and would be gone with its Pod. */
  static boolean hasTerminatingPvc(Unit unit) {
    return unit.getMetadata().getDeletionTimestamp() == null
        && unit.getStatus() != null
        && Conditions.find(unit.getStatus().conditions(), ConditionTypes.VOLUMES_KEPT).isPresent();
  }

  /** Whether the Unit is updated, and is either ready or stopped by its spec. */
  static boolean isSettled(Unit unit) {
    return isUpdated(unit) && (isReady(unit) || !unit.getSpec().running());
  }

  /** Whether the engine needs a restart before all its parameters are in effect. */
  static boolean needsRestart(Unit unit) {
    return configReason(unit).filter(Reasons.RESTART_NEEDED::equals).isPresent();
  }

  /**
   * Whether the configuration was applied, even if someone has changed the engine's settings since.
   */
  static boolean hasAppliedConfig(Unit unit) {
    return configReason(unit)
        .filter(reason -> reason.equals(Reasons.APPLIED) || reason.equals(Reasons.DRIFTED))
        .isPresent();
  }

  /** Whether the engine keeps its previous parameters, because it refused the new ones. */
  static boolean refusesConfig(Unit unit) {
    return configReason(unit).filter(REFUSED::equals).isPresent();
  }

  /** Returns how the configuration differs from the spec, or empty if it is just being applied. */
  static Optional<String> configProblem(Unit unit) {
    return configReason(unit).filter(reason -> !reason.equals(Reasons.HANDING_OVER)).isPresent()
        ? Conditions.find(unit.getStatus().conditions(), ConditionTypes.CONFIG_APPLIED)
            .filter(condition -> Conditions.FALSE.equals(condition.getStatus()))
            .map(condition ->
                Objects.requireNonNullElse(condition.getMessage(), condition.getReason()))
        : Optional.empty();
  }

  /** Returns the reason of {@code ConfigApplied}, if the status describes the current spec. */
  private static Optional<String> configReason(Unit unit) {
    return isObserved(unit)
        ? Conditions.find(unit.getStatus().conditions(), ConditionTypes.CONFIG_APPLIED)
            .map(condition -> condition.getReason())
        : Optional.empty();
  }

  /**
   * Returns when the Unit will have been ready with its current Pod for the given time, or empty if
   * it isn't ready. Condition times are whole seconds, so the result is up to a second late, and
   * never early.
   */
  static Optional<Instant> availableAt(Unit unit, Duration minReady) {
    if (!isReady(unit) || minReady.isZero()) {
      return Optional.empty();
    }
    return Stream.of(ConditionTypes.READY, ConditionTypes.UPDATED)
        .flatMap(type -> Conditions.find(unit.getStatus().conditions(), type).stream())
        .filter(condition -> Conditions.TRUE.equals(condition.getStatus()))
        .map(condition -> Instant.parse(condition.getLastTransitionTime()))
        .max(Instant::compareTo)
        .map(since -> since.plus(minReady).plusSeconds(1));
  }

  /** Whether the Unit is ready, but not yet for the given time. */
  static boolean isWithinMinReady(Unit unit, Duration minReady, Instant now) {
    return availableAt(unit, minReady).filter(now::isBefore).isPresent();
  }

  static String whyNotReady(Unit unit) {
    return unit.getStatus() == null
        ? "it was just created"
        : Conditions.find(unit.getStatus().conditions(), ConditionTypes.READY)
            .map(condition -> condition.getMessage())
            .orElse("it was just created");
  }
}
