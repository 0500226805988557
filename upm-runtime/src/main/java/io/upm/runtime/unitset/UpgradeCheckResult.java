package io.upm.runtime.unitset;

import io.fabric8.kubernetes.api.model.Condition;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallStatus;
import io.upm.api.Unit;
import io.upm.api.UpgradeStatus.Phase;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The result of an upgrade check, or of one of its parts. Has no side effects.
 *
 * @param phase {@code CHECKING}, {@code FAILED} or {@code PASSED}
 * @param message what is awaited, the obstacles, or what the check has noticed; may be empty
 */
record UpgradeCheckResult(Phase phase, String message) {
  /** The first failure ends the check, with all obstacles that are known by then. */
  static UpgradeCheckResult of(List<Unit> checkUnits, List<GrpcCall> calls) {
    List<UpgradeCheckResult> parts =
        Stream.concat(
                checkUnits.stream().map(UpgradeCheckResult::of),
                calls.stream().map(UpgradeCheckResult::of))
            .toList();
    Phase phase =
        Stream.of(Phase.FAILED, Phase.CHECKING)
            .filter(one -> parts.stream().anyMatch(part -> part.phase() == one))
            .findFirst()
            .orElse(Phase.PASSED);
    return new UpgradeCheckResult(
        phase,
        parts.stream()
            .filter(part -> part.phase() == phase && !part.message().isEmpty())
            .map(part -> Conditions.withoutPeriod(part.message()))
            .distinct()
            .limit(phase == Phase.CHECKING ? 1 : 3)
            .collect(Collectors.joining("; ")));
  }

  /** Whether Kubernetes has refused the Pod of a check Unit. */
  static boolean isPodRefused(Unit unit) {
    return UnitState.isObserved(unit)
        && withReason(unit, ConditionTypes.UPDATED, "Failed").isPresent();
  }

  private static UpgradeCheckResult of(Unit unit) {
    String checked =
        Optional.ofNullable(unit.getSpec().checkedUnit()).map(one -> one.unit().name()).orElse("");
    if (!UnitState.isObserved(unit)) {
      return new UpgradeCheckResult(
          Phase.CHECKING, "the Pod that checks %s is being created".formatted(checked));
    }
    Optional<Condition> failure =
        find(unit, ConditionTypes.START_FAILED)
            .filter(one -> Conditions.TRUE.equals(one.getStatus()))
            .or(() -> withReason(unit, ConditionTypes.CONFIG_APPLIED, UnitState.REFUSED))
            .or(() -> withReason(unit, ConditionTypes.READY, "InvalidSpec"))
            .or(() -> withReason(unit, ConditionTypes.UPDATED, "Failed"));
    if (failure.isPresent()) {
      return new UpgradeCheckResult(Phase.FAILED, failure.get().getMessage());
    }
    if (UnitState.hasAppliedConfig(unit)) {
      return new UpgradeCheckResult(Phase.PASSED, "");
    }
    return new UpgradeCheckResult(
        Phase.CHECKING,
        find(unit, ConditionTypes.AGENT_CONNECTED)
            .filter(one -> !Conditions.TRUE.equals(one.getStatus()))
            .map(one -> "Pod %s: %s".formatted(unit.getMetadata().getName(), one.getMessage()))
            .orElse("the new image's programs check " + checked));
  }

  private static UpgradeCheckResult of(GrpcCall call) {
    GrpcCallStatus status = call.getStatus();
    if (status == null || !status.ended()) {
      return new UpgradeCheckResult(
          Phase.CHECKING,
          "the data of %s are being checked".formatted(call.getSpec().targetUnit()));
    }
    return new UpgradeCheckResult(
        status.phase() == GrpcCallStatus.Phase.SUCCEEDED ? Phase.PASSED : Phase.FAILED,
        Objects.requireNonNullElse(status.message(), ""));
  }

  private static Optional<Condition> withReason(Unit unit, String type, String reason) {
    return find(unit, type).filter(one -> reason.equals(one.getReason()));
  }

  private static Optional<Condition> find(Unit unit, String type) {
    return Conditions.find(unit.getStatus().conditions(), type);
  }
}
