package io.upm.plugin.redis.cluster;

import io.upm.plugin.redis.cluster.ClusterSituation.Known;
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

  static Optional<Decision> next(SeenCluster cluster) {
    Optional<Known> hub = cluster.servers().stream().filter(Known::belongs).findFirst();
    return hub.flatMap(
        first -> rejoin(cluster, first).or(() -> join(cluster, first)).or(() -> correct(cluster)));
  }

  private static Optional<Decision> rejoin(SeenCluster cluster, Known hub) {
    return cluster.servers().stream()
        .filter(one -> !one.equals(hub) && !isInTouch(hub, one))
        // A removed server without slots must be forgotten, and may already be.
        .filter(one -> one.belongs() || !cluster.table().of(one.id()).isEmpty())
        .findFirst()
        .map(one ->
            new Decision.Perform(
                ClusterSteps.meet(
                    hub,
                    one,
                    false,
                    "%s does not know the address of %s".formatted(hub.name(), one.name()))));
  }

  private static boolean isInTouch(Known hub, Known other) {
    return hub.state().peer(other.id()).filter(ClusterPeer::connected).isPresent()
        && other.state().peer(hub.id()).isPresent();
  }

  /**
   * A restarted server announces its old address until it receives a MEET. The MEET comes from a
   * server that is already connected to it, so its identity at that address is certain.
   */
  private static Optional<Decision> correct(SeenCluster cluster) {
    return cluster.servers().stream()
        .filter(one -> one.belongs() && one.state().isMistaken())
        .flatMap(one ->
            cluster.servers().stream()
                .filter(witness -> !witness.equals(one) && witness.state().hears(one.state()))
                .limit(1)
                .map(witness ->
                    ClusterSteps.meet(
                        witness,
                        one,
                        false,
                        "%s still announces its old address".formatted(one.name()))))
        .findFirst()
        .map(Decision.Perform::new);
  }

  private static Optional<Decision> join(SeenCluster cluster, Known hub) {
    return outside(cluster).stream()
        .filter(isClean())
        .findFirst()
        .map(one ->
            new Decision.Perform(
                ClusterSteps.meet(
                    hub, one, true, "%s must join the cluster".formatted(one.name()))));
  }

  /** The servers in the spec that have not joined the cluster. */
  static List<Known> outside(SeenCluster cluster) {
    return cluster.situation().where(one -> one.belongs() && !cluster.servers().contains(one));
  }

  /** A server with keys or slots might have to delete its data when it joins. */
  static Predicate<Known> isClean() {
    return one -> one.state().keys() == 0 && one.state().self().slots().isEmpty();
  }
}
