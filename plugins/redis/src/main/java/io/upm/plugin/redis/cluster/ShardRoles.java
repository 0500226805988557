package io.upm.plugin.redis.cluster;

import io.upm.plugin.redis.cluster.ClusterSituation.ReachableServer;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Perform;
import java.util.List;
import java.util.Optional;

/**
 * Makes every server a replica of its shard's master. A replica of an unreachable master is left
 * unchanged, because it may have the last copy of that master's data. Has no side effects.
 */
final class ShardRoles {
  private ShardRoles() {}

  static Optional<Decision> next(ClusterView cluster) {
    List<ReachableServer> remaining =
        cluster.servers().stream().filter(ReachableServer::belongs).toList();
    return remaining.stream()
        .flatMap(one -> replicate(cluster, one).stream())
        .findFirst()
        .or(() ->
            remaining.stream().flatMap(one -> resetForNewShard(cluster, one).stream()).findFirst());
  }

  private static Optional<Decision> replicate(ClusterView cluster, ReachableServer server) {
    return cluster
        .shardMaster(server)
        .filter(shardMaster -> !shardMaster.equals(server))
        .filter(shardMaster ->
            !server.state().isReplicaOf(shardMaster.id())
                || server.state().replicatesFromStaleAddress())
        .filter(shardMaster -> server.state().peer(shardMaster.id()).isPresent())
        .filter(shardMaster -> canDiscardData(cluster, server))
        .map(shardMaster ->
            new Perform(
                ClusterSteps.replicate(
                    server,
                    shardMaster,
                    "%s is the master of %s's shard"
                        .formatted(shardMaster.name(), server.name()))));
  }

  /** A new shard needs a master even if all of its servers are replicas of other shards. */
  private static Optional<Decision> resetForNewShard(ClusterView cluster, ReachableServer server) {
    return cluster.shardMasterId(server).isEmpty()
            && !server.state().isMaster()
            && canDiscardData(cluster, server)
        ? Optional.of(
            new Perform(
                ClusterSteps.resetReplica(
                    server,
                    "%s must become the master of shard %s"
                        .formatted(server.name(), server.member().shard().orElse("")))))
        : Optional.empty();
  }

  /** Whether the server's data can be dropped without losing any keys. */
  private static boolean canDiscardData(ClusterView cluster, ReachableServer server) {
    Optional<String> master = server.state().self().master();
    return master.isEmpty()
        ? server.state().keys() == 0 && cluster.table().of(server.id()).isEmpty()
        : cluster.reachable(master.get()).isPresent() || !mayHaveKeys(cluster, master.get());
  }

  /** A migration's target has some of the keys before it owns the slot. */
  static boolean mayHaveKeys(ClusterView cluster, String id) {
    return !cluster.table().of(id).isEmpty()
        || cluster.servers().stream()
            .anyMatch(one -> one.state().self().migrating().containsValue(id));
  }
}
