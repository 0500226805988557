package io.upm.hub.engines.database;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.upm.api.UnitLabels;
import io.upm.hub.api.HubPermission;
import io.upm.hub.api.RequestFields;
import io.upm.hub.fleet.PlannedChange;
import io.upm.operations.Snapshot;
import io.upm.operations.ViewException;
import io.upm.operations.planner.OperationPlan;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * An operation that a UnitSet's engine supports.
 *
 * @param obstacle why it is not possible now
 * @param planner turns the form's values into the change
 */
record SetOperation(
    String id,
    Group group,
    HubPermission permission,
    String description,
    boolean mayLoseData,
    OperationForm form,
    Optional<String> obstacle,
    Function<RequestFields, PlannedChange> planner) {
  /** Where the console lists it. */
  enum Group {
    @JsonProperty("topology")
    TOPOLOGY,
    @JsonProperty("lifecycle")
    LIFECYCLE,
    @JsonProperty("capacity")
    CAPACITY,
    @JsonProperty("upgrade")
    UPGRADE,
    @JsonProperty("policy")
    POLICY,
    @JsonProperty("engine")
    ENGINE
  }

  /** Returns this operation with a further obstacle, which comes first. */
  SetOperation unless(Optional<String> refusal) {
    return new SetOperation(
        id, group, permission, description, mayLoseData, form, refusal.or(() -> obstacle), planner);
  }

  /** Runs a guard of {@code upm-operations}, and returns its refusal. */
  static Optional<String> refusalOf(Runnable guard) {
    try {
      guard.run();
      return Optional.empty();
    } catch (ViewException e) {
      return Optional.of(e.apiMessage());
    }
  }

  static Optional<String> obstacleOf(Supplier<OperationPlan> planner) {
    try {
      return planner.get().obstacle();
    } catch (ViewException e) {
      return Optional.of(e.apiMessage());
    }
  }

  static Optional<String> when(boolean blocked, String reason) {
    return Optional.of(reason).filter(_ -> blocked);
  }

  static List<String> unitNames(Snapshot snapshot) {
    return snapshot.units().stream()
        .sorted(Comparator.comparingInt(UnitLabels::ordinal))
        .map(unit -> unit.getMetadata().getName())
        .toList();
  }
}
