package io.upm.hub.engines.standby;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Condition;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.StandbyReasons;
import io.upm.api.UnitSet;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.engines.set.RequestedSet;
import io.upm.hub.engines.set.SetStore;
import io.upm.hub.fleet.PlannedChange;
import io.upm.hub.fleet.ShellCommand;
import io.upm.operations.operation.StandbySwitchover;
import io.upm.operations.planner.OperationPlan;
import io.upm.operations.planner.StandbyPlanner;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The two sets of a planned switchover. The hub only patches their specs, one at a time. Their
 * agents agree on the handover through the bucket, so it needs no hub once both are patched.
 *
 * @param source the set that is, or was, the primary
 */
public record SwitchoverPair(RequestedSet source, RequestedSet standby, StandbyPlanner planner) {
  /**
   * The schema SwitchoverProgress of the API.
   *
   * @param promoted whether the sets have exchanged their roles
   * @param done whether both are ready, too
   */
  public record Progress(boolean promoted, boolean done, boolean failed, String message) {}

  public static SwitchoverPair of(RequestedSet source, RequestedSet standby) {
    return new SwitchoverPair(source, standby, new StandbyPlanner(side(source), side(standby)));
  }

  private static StandbyPlanner.Side side(RequestedSet set) {
    return new StandbyPlanner.Side(
        set.cluster().reader(set.project()),
        set.set(),
        SetStore.require(set).spec(),
        set.qualifiedName());
  }

  void requireRequestable() {
    requireNoRefusal(planner.check());
  }

  /** Neither set is patched, or even previewed, if a GitOps tool manages one of them. */
  private static void requireNoRefusal(OperationPlan plan) {
    plan.refusals().stream()
        .findFirst()
        .ifPresent(refusal -> {
          throw refusal.reason() == OperationPlan.Reason.STATE
              ? ApiProblem.conflict(refusal.message())
              : new ApiProblem(ApiProblem.Reason.MANAGED_EXTERNALLY, refusal.message());
        });
  }

  PlannedChange demotion(Optional<String> address) {
    return patching(
            source,
            "switchover.demote",
            planner.demotion(address),
            "Make %s a standby of %s.".formatted(source.qualifiedName(), standby.qualifiedName()))
        .blame("spec.standbyOf.address", "address");
  }

  PlannedChange promotion() {
    return patching(
        standby,
        "switchover.promote",
        planner.promotion(),
        "Make %s the primary, once it has every commit of %s."
            .formatted(standby.qualifiedName(), source.qualifiedName()));
  }

  private PlannedChange patching(
      RequestedSet set, String action, OperationPlan plan, String summary) {
    requireNoRefusal(plan);
    JsonNode patch = plan.writes().getFirst().body();
    // A retry must also pass once the roles have changed, so this is not limited to a standby.
    return new PlannedChange(set.cluster(), action, set.project(), set.name())
        .following(plan)
        .takingTime()
        .confirmWith(source.name())
        .describe(summary, ShellCommand.patch("unitset", set.name(), patch).in(set.project()));
  }

  public Progress progress() {
    Optional<String> failure = failure();
    if (failure.isPresent()) {
      return new Progress(
          /* promoted= */ false, /* done= */ false, /* failed= */ true, failure.get());
    }
    Optional<String> awaited = planner.switchover().awaited();
    return new Progress(
        StandbySwitchover.isStandby(source.set()) && !standby.isStandby(),
        awaited.isEmpty(),
        /* failed= */ false,
        awaited.orElse(
            "%s is the primary, and %s follows it."
                .formatted(standby.qualifiedName(), source.qualifiedName())));
  }

  private Optional<String> failure() {
    if (standby.standbyRole().isOrBecomesDetached()) {
      return standby.standbyRole().takeoverObstacle();
    }
    if (!planner.switchover().isRequested()) {
      return Optional.of(
          "The specs don't ask for this switchover: %s must name %s in spec.standbyOf, and that set must not have the field. Request a new ticket."
              .formatted(source.qualifiedName(), standby.qualifiedName()));
    }
    return Stream.of(source, standby)
        .flatMap(set ->
            failureOf(set.set())
                .map(condition -> "%s: %s".formatted(set.qualifiedName(), condition.getMessage()))
                .stream())
        .findFirst();
  }

  /** Returns the condition of a set that is fenced, or whose current spec is refused. */
  private static Optional<Condition> failureOf(UnitSet set) {
    return StandbySwitchover.conditionOf(set)
        .filter(condition -> StandbyReasons.FENCED.equals(condition.getReason()))
        .or(() ->
            Optional.ofNullable(set.getStatus())
                .filter(status ->
                    Objects.equals(status.observedGeneration(), set.getMetadata().getGeneration()))
                .flatMap(status -> Conditions.find(status.conditions(), ConditionTypes.VALID))
                .filter(condition -> Conditions.FALSE.equals(condition.getStatus())));
  }
}
