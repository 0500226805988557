package io.upm.operations.planner;

import io.upm.api.EngineSpec;
import io.upm.operations.operation.Target;
import java.util.List;
import java.util.Optional;

/**
 * The rule that a primary and its replicas are not restored in place, because the other units
 * wouldn't follow the restored history. Their plugins refuse that too, but only once the engine has
 * stopped. The planners and the runtime share this rule.
 */
public final class InPlaceRestore {
  private InPlaceRestore() {}

  /**
   * Returns why no unit of a set may be stopped for a restore.
   *
   * @param kinds the topology kinds that may manage the set
   */
  public static Optional<String> findObstacle(
      String set, long units, List<EngineSpec.Topology> kinds) {
    return units > 1 && kinds.stream().anyMatch(kind -> kind.switchover() || kind.promotion())
        ? Optional.of(
            "%s has %d units that replicate, so it can't be restored in place. Scale it to 1, or restore into another set."
                .formatted(set, units))
        : Optional.empty();
  }

  /** Returns the same for a target. One without a primary has no such topology. */
  public static Optional<String> findObstacle(Target target, EngineSpec engine) {
    return findObstacle(target.setName(), target.units().size(), engine.topologies())
        .filter(_ -> !target.source().isEmpty());
  }
}
