package io.upm.plugin.redis.replication;

import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Step;
import io.upm.testkit.simulation.GuardProperty.Guard;
import io.upm.testkit.simulation.GuardProperty.Opening;
import io.upm.testkit.simulation.GuardProperty;

/** The guard property of replication, with and without Sentinels. */
public final class RedisGuards {
  private RedisGuards() {}

  /** A server that is told to replicate may lose its data in a full sync. */
  public static GuardProperty<RedisReplicationSpec, RedisObservation> create() {
    return new GuardProperty<>(new RedisReplication())
        .withNodeSource("servers", "announced")
        .withNodeSource("ended", "hung")
        .withNodeSource("sentinels", "removedSentinels")
        .withDestructiveDecisions((decision, _) ->
            decision instanceof Decision.Perform(Step step)
                && step.kind().equals(RedisSteps.REPLICATE))
        .except(RedisGuards::countsAnUnknownReplicaAsConnected)
        .except(RedisGuards::ignoresAnIsolatedServer);
  }

  /** That replica isn't ready itself, so the topology isn't either, and a rollout starts with it. */
  private static boolean countsAnUnknownReplicaAsConnected(
      Opening<RedisReplicationSpec, RedisObservation> opening) {
    return opening.guard() == Guard.NODE_READY
        && opening.memory().source().filter(opening.node()::equals).isPresent();
  }

  /** Users isolate a dead server so that nothing waits for it. */
  private static boolean ignoresAnIsolatedServer(
      Opening<RedisReplicationSpec, RedisObservation> opening) {
    return opening.guard() == Guard.TOPOLOGY_READY
        && opening.spec().members().stream()
            .filter(member -> opening.hidden().contains(member.name()))
            .noneMatch(member -> member.belongs())
        && !opening.partial().servers().equals(opening.full().servers());
  }
}
