package io.upm.view.advice;

import io.fabric8.kubernetes.api.model.Condition;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.Unit;
import io.upm.view.Snapshot;
import io.upm.view.StatusView.Concern;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Units that are on their way: what they have comes back with them, so nobody is advised to do
 * without it. One that takes too long is {@code Degraded} in its set's status, and counts no more.
 * Pure.
 */
public final class StartingUnits {
  /** The way to say so, whatever the topology. */
  private static final String LOSS = "--accept-data-loss";

  private static final Set<String> AGENT = Set.of("NoPod", "Connecting", "Reporting");
  private static final Set<String> ENGINE =
      Set.of("AgentNotConnected", "Waiting", "Initializing", "Starting", "Running");

  private final List<String> names;

  public StartingUnits(Snapshot snapshot) {
    boolean late =
        snapshot
            .set()
            .filter(set -> set.getStatus() != null)
            .filter(set -> Conditions.isTrue(set.getStatus().conditions(), ConditionTypes.DEGRADED))
            .isPresent();
    names =
        late
            ? List.of()
            : snapshot.units().stream()
                .filter(StartingUnits::isStarting)
                .map(unit -> unit.getMetadata().getName())
                .toList();
  }

  /** The same concern, with other advice where it is to give up what a starting unit may have. */
  public Concern spare(Concern concern) {
    return names.isEmpty() || !concern.advice().contains(LOSS)
        ? concern
        : concern.withAdvice(
            names.stream().collect(Collectors.joining(", ", "Wait for what starts: ", ".")));
  }

  private static boolean isStarting(Unit unit) {
    if (!unit.getSpec().running()) {
      return false;
    }
    List<Condition> conditions =
        unit.getStatus() == null ? List.of() : unit.getStatus().conditions();
    return !Conditions.isTrue(conditions, ConditionTypes.READY)
        && has(
            conditions,
            ConditionTypes.READY,
            Set.of("NoPod", "AgentNotConnected", "EngineNotReady"))
        && has(conditions, ConditionTypes.AGENT_CONNECTED, AGENT)
        && has(conditions, ConditionTypes.ENGINE_RUNNING, ENGINE);
  }

  /** What nobody has said yet is on its way, too. */
  private static boolean has(List<Condition> conditions, String type, Set<String> reasons) {
    return Conditions.find(conditions, type)
        .map(Condition::getReason)
        .filter(reason -> !reasons.contains(reason))
        .isEmpty();
  }
}
