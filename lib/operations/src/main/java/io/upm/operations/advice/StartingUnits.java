package io.upm.operations.advice;

import io.fabric8.kubernetes.api.model.Condition;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.Unit;
import io.upm.operations.Snapshot;
import io.upm.operations.StatusView.Concern;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Withholds a plugin's advice while units are starting. It may be to accept data loss, although
 * their data comes back with them. A unit that takes too long makes its set {@code Degraded}, and
 * the advice is then shown again. It does no I/O.
 */
public final class StartingUnits {
  private static final Set<String> AGENT_STARTING_REASONS =
      Set.of("NoPod", "Connecting", "Reporting");
  private static final Set<String> ENGINE_STARTING_REASONS =
      Set.of("AgentNotConnected", "Waiting", "Initializing", "Starting", "Running");

  private final List<String> names;

  public StartingUnits(Snapshot snapshot) {
    boolean degraded =
        snapshot
            .set()
            .filter(set -> set.getStatus() != null)
            .filter(set -> Conditions.isTrue(set.getStatus().conditions(), ConditionTypes.DEGRADED))
            .isPresent();
    names =
        degraded
            ? List.of()
            : snapshot.units().stream()
                .filter(StartingUnits::isStarting)
                .map(unit -> unit.getMetadata().getName())
                .toList();
  }

  /** Replaces the advice with a hint to wait, if any unit is starting. */
  public Concern withHintToWait(Concern concern) {
    return names.isEmpty()
        ? concern
        : concern
            .withAdvice(
                names.stream()
                    .collect(
                        Collectors.joining(", ", "Wait until these units have started: ", ".")))
            .withRemedies(List.of());
  }

  private static boolean isStarting(Unit unit) {
    if (!unit.getSpec().running()) {
      return false;
    }
    List<Condition> conditions =
        unit.getStatus() == null ? List.of() : unit.getStatus().conditions();
    return !Conditions.isTrue(conditions, ConditionTypes.READY)
        && reasonIsAbsentOrIn(
            conditions,
            ConditionTypes.READY,
            Set.of("NoPod", "AgentNotConnected", "EngineNotReady"))
        && reasonIsAbsentOrIn(conditions, ConditionTypes.AGENT_CONNECTED, AGENT_STARTING_REASONS)
        && reasonIsAbsentOrIn(conditions, ConditionTypes.ENGINE_RUNNING, ENGINE_STARTING_REASONS);
  }

  /** A condition that has not been reported yet also counts as starting. */
  private static boolean reasonIsAbsentOrIn(
      List<Condition> conditions, String type, Set<String> reasons) {
    return Conditions.find(conditions, type)
        .map(Condition::getReason)
        .filter(reason -> !reasons.contains(reason))
        .isEmpty();
  }
}
