package io.upm.plugin.redis.cluster;

import io.upm.plugin.redis.cluster.ClusterSituation.ReachableServer;
import io.upm.plugin.redis.cluster.RedisClusterSpec.ShardMember;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Step;
import java.util.Map;
import java.util.Optional;

/**
 * Ends a master that still hangs after its replica has taken over. Its clients would otherwise wait
 * on their open connections. Has no side effects.
 */
final class ReplacedMaster {
  private ReplacedMaster() {}

  static Optional<Decision> next(ClusterView cluster) {
    ClusterSituation situation = cluster.situation();
    return situation.members().stream()
        .filter(member -> situation.observation().killable().contains(member.name()))
        .filter(member -> situation.known(member.name()).isEmpty())
        .flatMap(member ->
            successor(cluster, member).stream()
                .map(successor ->
                    new Step(
                        ClusterSteps.KILL_SERVER,
                        member.name(),
                        Map.of(),
                        "%s hangs and was replaced by %s, so its clients must be disconnected"
                            .formatted(member.name(), successor.name()))))
        .findFirst()
        .map(Decision.Perform::new);
  }

  /** Returns the shard's new master, if the member is a failed master without keys of its own. */
  private static Optional<ReachableServer> successor(ClusterView cluster, ShardMember member) {
    String id = cluster.situation().idOf(member.name()).orElse("");
    if (ShardRoles.mayHaveKeys(cluster, id)) {
      return Optional.empty();
    }
    return member
        .shard()
        .map(cluster.masters()::get)
        .flatMap(cluster::reachable)
        .filter(master -> master.state().hasSlots())
        .filter(master ->
            master
                .state()
                .peer(id)
                .filter(peer -> peer.hasFailed() && peer.master().isEmpty())
                .isPresent());
  }
}
