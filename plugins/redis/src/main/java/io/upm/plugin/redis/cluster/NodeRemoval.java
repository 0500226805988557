package io.upm.plugin.redis.cluster;

import io.upm.plugin.redis.cluster.ClusterSituation.ReachableServer;
import io.upm.plugin.redis.cluster.RedisClusterSpec.ShardMember;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Perform;
import java.util.List;
import java.util.Optional;

/**
 * Makes the cluster forget nodes that were removed or replaced, once they have no slots and no
 * remaining replicas. Has no side effects.
 */
final class NodeRemoval {
  private final ClusterView cluster;
  private final List<ReachableServer> remaining;

  private NodeRemoval(ClusterView cluster) {
    this.cluster = cluster;
    this.remaining = cluster.servers().stream().filter(ReachableServer::belongs).toList();
  }

  static Optional<Decision> next(ClusterView cluster) {
    // An unreachable server would reintroduce the node through gossip.
    return cluster.allMembersJoined()
        ? new NodeRemoval(cluster)
            .forgetRemovedServer()
            .or(() -> new NodeRemoval(cluster).forgetReplacedNode())
        : Optional.empty();
  }

  /**
   * Frees the slots of a master that was lost with all its replicas, once that loss is accepted.
   * Every server has answered with another node ID, so it can't come back.
   */
  static Optional<Decision> forgetLostMaster(ClusterView cluster) {
    ClusterSituation situation = cluster.situation();
    if (situation.observation().lossAccepted().isEmpty()
        || !situation.unknown().isEmpty()
        || !cluster.allMembersJoined()) {
      return Optional.empty();
    }
    var removal = new NodeRemoval(cluster);
    return cluster.table().owners().stream()
        .filter(id -> situation.withId(id).isEmpty())
        .filter(id -> !situation.any(server -> server.state().isReplicaOf(id)))
        .filter(removal::hasFailed)
        .findFirst()
        .flatMap(id ->
            removal
                .peerThatKnows(id)
                .map(peer ->
                    forget(
                        peer,
                        id,
                        "the loss of slots %s was accepted".formatted(cluster.table().of(id)))));
  }

  /** A master that the spec doesn't list may still be running. */
  private boolean hasFailed(String id) {
    return remaining.stream()
        .flatMap(server -> server.state().peer(id).stream())
        .noneMatch(ClusterPeer::connected);
  }

  private Optional<Decision> forgetRemovedServer() {
    // An unreachable owner may have begun to migrate a slot to the server.
    if (cluster.table().owners().stream().anyMatch(id -> cluster.reachable(id).isEmpty())) {
      return Optional.empty();
    }
    for (ShardMember member : cluster.situation().members()) {
      Optional<String> id = cluster.situation().facts().id(member.name());
      if (!member.belongs()
          && id.isPresent()
          && isUnused(id.get())
          && !isMigrationTarget(id.get())) {
        return Optional.of(
            peerThatKnows(id.get())
                .map(peerThatKnows ->
                    forget(peerThatKnows, id.get(), "%s is being removed".formatted(member.name())))
                .orElseGet(() -> recordRemoval(member)));
      }
    }
    return Optional.empty();
  }

  private Decision recordRemoval(ShardMember member) {
    return cluster
        .situation()
        .remember(
            cluster.situation().facts().withoutId(member.name()),
            "%s has no slots, and the other servers have forgotten it".formatted(member.name()));
  }

  /** Forgets the node ID that a server had before it lost its volume. */
  private Optional<Decision> forgetReplacedNode() {
    return remaining.stream()
        .flatMap(server -> server.state().others().stream())
        .filter(peer -> peer.hasFailed() && isUnused(peer.id()))
        .filter(peer -> cluster.situation().facts().name(peer.id()).isEmpty())
        .findFirst()
        .flatMap(peer ->
            peerThatKnows(peer.id())
                .map(peerThatKnows ->
                    forget(
                        peerThatKnows,
                        peer.id(),
                        "no server has node ID %s any more".formatted(peer.id()))));
  }

  private boolean isUnused(String id) {
    return cluster.table().of(id).isEmpty()
        && remaining.stream().noneMatch(server -> server.state().isReplicaOf(id));
  }

  /**
   * The target of an unfinished migration has some of the slot's keys, even if it is unreachable.
   */
  private boolean isMigrationTarget(String id) {
    return cluster.servers().stream()
        .anyMatch(server ->
            server.state().self().migrating().containsValue(id)
                || (server.id().equals(id) && !server.state().self().importing().isEmpty()));
  }

  private Optional<ReachableServer> peerThatKnows(String id) {
    return remaining.stream().filter(server -> server.state().peer(id).isPresent()).findFirst();
  }

  private static Decision forget(ReachableServer peerThatKnows, String id, String reason) {
    return new Perform(ClusterSteps.forget(peerThatKnows, id, reason));
  }
}
