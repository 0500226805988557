package io.upm.plugin.redis.cluster;

import io.upm.plugin.redis.cluster.ClusterSituation.ReachableServer;
import io.upm.spi.topology.Decision;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Joins new servers to the cluster, and rejoins those that restarted with another IP address. One
 * server sends CLUSTER MEET to each of the others, and gossip does the rest. Has no side effects.
 */
final class ClusterJoining {
  private ClusterJoining() {}

  static Optional<Decision> next(ClusterView cluster) {
    Optional<ReachableServer> hub =
        cluster.servers().stream().filter(ReachableServer::belongs).findFirst();
    return hub.flatMap(first ->
        rejoin(cluster, first)
            .or(() -> join(cluster, first))
            .or(() -> correctStaleAddress(cluster)));
  }

  private static Optional<Decision> rejoin(ClusterView cluster, ReachableServer hub) {
    return cluster.servers().stream()
        .filter(server -> !server.equals(hub) && !areConnected(hub, server))
        // A removed server without slots must be forgotten, and may already be.
        .filter(server -> server.belongs() || !cluster.table().of(server.id()).isEmpty())
        .findFirst()
        .map(server ->
            new Decision.Perform(
                ClusterSteps.meet(
                    hub,
                    server,
                    false,
                    "%s does not know the address of %s".formatted(hub.name(), server.name()))));
  }

  private static boolean areConnected(ReachableServer hub, ReachableServer other) {
    return hub.state().peer(other.id()).filter(ClusterPeer::connected).isPresent()
        && other.state().peer(hub.id()).isPresent();
  }

  /**
   * A restarted server announces its old address until it receives a MEET. The MEET comes from a
   * server that is already connected to it, so its identity at that address is certain.
   */
  private static Optional<Decision> correctStaleAddress(ClusterView cluster) {
    return cluster.servers().stream()
        .filter(server -> server.belongs() && server.state().announcesStaleAddress())
        .flatMap(server ->
            cluster.servers().stream()
                .filter(peer -> !peer.equals(server) && peer.state().isConnectedTo(server.state()))
                .limit(1)
                .map(peer ->
                    ClusterSteps.meet(
                        peer,
                        server,
                        false,
                        "%s still announces its old address".formatted(server.name()))))
        .findFirst()
        .map(Decision.Perform::new);
  }

  private static Optional<Decision> join(ClusterView cluster, ReachableServer hub) {
    return notJoined(cluster).stream()
        .filter(isEmpty())
        .findFirst()
        .map(server ->
            new Decision.Perform(
                ClusterSteps.meet(
                    hub, server, true, "%s must join the cluster".formatted(server.name()))));
  }

  /** The servers in the spec that have not joined the cluster. */
  static List<ReachableServer> notJoined(ClusterView cluster) {
    return cluster
        .situation()
        .where(server -> server.belongs() && !cluster.servers().contains(server));
  }

  /** A server with keys or slots might have to delete its data when it joins. */
  static Predicate<ReachableServer> isEmpty() {
    return server -> server.state().keys() == 0 && server.state().self().slots().isEmpty();
  }
}
