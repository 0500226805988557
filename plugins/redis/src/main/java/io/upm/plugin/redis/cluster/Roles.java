package io.upm.plugin.redis.cluster;

import io.upm.plugin.redis.cluster.ClusterSituation.Known;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Perform;
import java.util.List;
import java.util.Optional;

/**
 * Makes every server a replica of its shard's master. A replica of an unreachable master is left
 * unchanged, because it may have the last copy of that master's data. Has no side effects.
 */
final class Roles {
  private Roles() {}

  static Optional<Decision> next(SeenCluster cluster) {
    List<Known> staying = cluster.servers().stream().filter(Known::belongs).toList();
    return staying.stream()
        .flatMap(one -> replicate(cluster, one).stream())
        .findFirst()
        .or(() -> staying.stream().flatMap(one -> part(cluster, one).stream()).findFirst());
  }

  private static Optional<Decision> replicate(SeenCluster cluster, Known server) {
    return cluster
        .head(server)
        .filter(head -> !head.equals(server))
        .filter(head -> !server.state().follows(head.id()) || server.state().isAstray())
        .filter(head -> server.state().peer(head.id()).isPresent())
        .filter(head -> canLeave(cluster, server))
        .map(head ->
            new Perform(
                ClusterSteps.replicate(
                    server,
                    head,
                    "%s is the master of %s's shard".formatted(head.name(), server.name()))));
  }

  /** A new shard needs a master even if all of its servers are replicas of other shards. */
  private static Optional<Decision> part(SeenCluster cluster, Known server) {
    return cluster.headId(server).isEmpty()
            && !server.state().isMaster()
            && canLeave(cluster, server)
        ? Optional.of(
            new Perform(
                ClusterSteps.part(
                    server,
                    "%s must become the master of shard %s"
                        .formatted(server.name(), server.member().shard().orElse("")))))
        : Optional.empty();
  }

  /** Whether the server's data can be dropped without losing any keys. */
  private static boolean canLeave(SeenCluster cluster, Known server) {
    Optional<String> master = server.state().self().master();
    return master.isEmpty()
        ? server.state().keys() == 0 && cluster.table().of(server.id()).isEmpty()
        : cluster.known(master.get()).isPresent() || !mayHaveKeys(cluster, master.get());
  }

  /** A migration's target has some of the keys before it owns the slot. */
  private static boolean mayHaveKeys(SeenCluster cluster, String id) {
    return !cluster.table().of(id).isEmpty()
        || cluster.servers().stream()
            .anyMatch(one -> one.state().self().leaving().containsValue(id));
  }
}
