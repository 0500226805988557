package io.upm.operations.fleet;

import io.upm.api.UnitSet;
import io.upm.operations.Snapshot;
import io.upm.operations.planner.OperationPlan;
import io.upm.operations.planner.SetPlanner;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** What a fleet does to each of its sets. Only {@link #plan} reads from the cluster. */
public sealed interface FleetChange permits FleetUpgrade, FleetEdit, FleetRestart {
  /**
   * Whether the set was given the change, even if that is not rolled out yet. This is all the state
   * that a repeated command needs.
   */
  boolean isRequestedOf(UnitSet set);

  /** Plans the change of one set, as the command for a single set does. */
  OperationPlan plan(SetPlanner sets, Instant now);

  /**
   * Returns the command that takes the change back, if there is one.
   *
   * @param before the set as it was when this command began
   */
  Optional<String> revertCommand(UnitSet before, Snapshot now);

  /** Returns why the change doesn't suit this set. */
  default Optional<String> obstacle(UnitSet set) {
    return Optional.empty();
  }

  /**
   * Checks the sets that would have the change.
   *
   * @throws io.upm.operations.ViewException if the user can't have meant all of these sets
   */
  default void requireUnambiguous(List<UnitSet> sets) {}

  /** Whether an earlier command has halted at this set without changing it. */
  default boolean hasFailedCheck(UnitSet set) {
    return false;
  }

  /** Whether a GitOps tool would revert it. */
  default boolean changesSpec() {
    return true;
  }

  /** Says how to go on after a halt. */
  default String describeResumption() {
    return "To resume, repeat the command.";
  }
}
