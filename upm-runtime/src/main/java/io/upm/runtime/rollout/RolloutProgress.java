package io.upm.runtime.rollout;

import io.upm.runtime.agent.UnitKey;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * How a plugin version works in the agents of some UnitSets.
 *
 * @param namespaces the namespaces of those UnitSets
 * @param done the units that have it
 * @param pending the reachable units that don't have it, or have not verified it yet
 * @param unready the units that should be ready, and are not
 * @param failures the units in which it has failed
 * @param lostReadiness the units that have been unready with it for a while, for whatever reason
 */
public record RolloutProgress(
    Set<String> namespaces,
    List<UnitKey> done,
    List<UnitFinding> pending,
    List<UnitFinding> unready,
    List<UnitFinding> failures,
    List<UnitFinding> lostReadiness) {
  public static final RolloutProgress NONE =
      new RolloutProgress(Set.of(), List.of(), List.of(), List.of(), List.of(), List.of());

  public RolloutVerdict verdict() {
    return RolloutVerdict.of(failures, namespaces);
  }

  /** A canary is also blamed for a unit that loses its readiness after its turn. */
  public RolloutVerdict canaryVerdict() {
    return RolloutVerdict.of(
        Stream.concat(failures.stream(), lostReadiness.stream()).toList(), namespaces);
  }

  /** Returns the pending units that the rollout waits for. */
  public List<UnitFinding> pendingUnlessHeldBack() {
    RolloutVerdict verdict = verdict();
    return pending.stream().filter(unit -> !verdict.holdsBack(unit.namespace())).toList();
  }
}
