package io.upm.runtime.topology.standby;

import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The units that still follow the old source, because they were slow or down during their set's
 * promotion. An agent resets replication when it releases such a unit, which would undo the steps
 * of the topology manager. Has no side effects.
 *
 * @param deadlines until when the steps on each unit wait for its release
 */
public record LateUnits(Map<String, Instant> deadlines) {
  public static final LateUnits NONE = new LateUnits(Map.of());

  /** A unit that can't be released must not block a failover. */
  private static final Duration RELEASE_TIMEOUT = Duration.ofSeconds(10);

  /**
   * Returns the late units among the given ones. Those that were late before keep their deadlines.
   */
  public LateUnits update(StandbyMemory state, List<StandbyNode> units, Instant now) {
    return new LateUnits(
        units.stream()
            .filter(unit -> unit.hasMissedPromotion(state))
            .collect(
                Collectors.toMap(
                    StandbyNode::name,
                    unit -> deadlines.getOrDefault(unit.name(), now.plus(RELEASE_TIMEOUT)))));
  }

  /** Returns the wait that replaces a step on a late unit. */
  public Optional<Decision> delay(Decision planned, Instant now) {
    if (!(planned instanceof Decision.Perform(Step step))) {
      return Optional.empty();
    }
    return Optional.ofNullable(deadlines.get(step.node()))
        .filter(now::isBefore)
        .map(deadline ->
            new Decision.WaitFor(
                step.node() + " has stopped following the old source",
                deadline,
                "no action is needed"));
  }
}
