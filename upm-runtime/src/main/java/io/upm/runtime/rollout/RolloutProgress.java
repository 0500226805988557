package io.upm.runtime.rollout;

import java.util.List;
import java.util.Optional;

/**
 * How a plugin version works in the agents of some UnitSets. The lists have one clause for each
 * unit.
 *
 * @param done the number of units that have it
 * @param pending the reachable units that don't have it, or have not verified it yet
 * @param unready the units that should be ready, and are not
 * @param failure how it has failed in an agent
 * @param lostReadiness a unit that has been unready with it for a while, for whatever reason
 */
public record RolloutProgress(
    int done,
    List<String> pending,
    List<String> unready,
    Optional<String> failure,
    Optional<String> lostReadiness) {
  public static final RolloutProgress NONE =
      new RolloutProgress(0, List.of(), List.of(), Optional.empty(), Optional.empty());
}
