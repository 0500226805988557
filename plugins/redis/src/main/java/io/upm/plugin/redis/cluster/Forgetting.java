package io.upm.plugin.redis.cluster;

import io.upm.plugin.redis.cluster.ClusterSituation.Known;
import io.upm.plugin.redis.cluster.RedisClusterSpec.Place;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Perform;
import java.util.List;
import java.util.Optional;

/**
 * Makes the cluster forget nodes that were removed or replaced, once they have no slots and no
 * remaining replicas. Has no side effects.
 */
final class Forgetting {
  private final SeenCluster cluster;
  private final List<Known> staying;

  private Forgetting(SeenCluster cluster) {
    this.cluster = cluster;
    this.staying = cluster.servers().stream().filter(Known::belongs).toList();
  }

  static Optional<Decision> next(SeenCluster cluster) {
    // An unreachable server would reintroduce the node through gossip.
    return cluster.isComplete()
        ? new Forgetting(cluster).leaving().or(() -> new Forgetting(cluster).replaced())
        : Optional.empty();
  }

  private Optional<Decision> leaving() {
    for (Place place : cluster.situation().members()) {
      Optional<String> id = cluster.situation().facts().id(place.name());
      if (!place.belongs() && id.isPresent() && isSpare(id.get()) && !hasKeysOfOthers(id.get())) {
        return Optional.of(
            witness(id.get())
                .map(witness ->
                    forget(witness, id.get(), "%s is being removed".formatted(place.name())))
                .orElseGet(() -> left(place)));
      }
    }
    return Optional.empty();
  }

  private Decision left(Place place) {
    return cluster
        .situation()
        .remember(
            cluster.situation().facts().withoutId(place.name()),
            "%s has no slots, and the other servers have forgotten it".formatted(place.name()));
  }

  /** Forgets the node ID that a server had before it lost its volume. */
  private Optional<Decision> replaced() {
    return staying.stream()
        .flatMap(one -> one.state().others().stream())
        .filter(peer -> peer.isLost() && isSpare(peer.id()))
        .filter(peer -> cluster.situation().facts().name(peer.id()).isEmpty())
        .findFirst()
        .flatMap(peer ->
            witness(peer.id())
                .map(witness ->
                    forget(
                        witness,
                        peer.id(),
                        "no server has node ID %s any more".formatted(peer.id()))));
  }

  private boolean isSpare(String id) {
    return cluster.table().of(id).isEmpty()
        && staying.stream().noneMatch(one -> one.state().follows(id));
  }

  /** The target of an unfinished migration already has some of the slot's keys. */
  private boolean hasKeysOfOthers(String id) {
    return cluster.known(id).isPresent()
        && staying.stream().anyMatch(one -> one.state().self().leaving().containsValue(id));
  }

  private Optional<Known> witness(String id) {
    return staying.stream().filter(one -> one.state().peer(id).isPresent()).findFirst();
  }

  private static Decision forget(Known witness, String id, String reason) {
    return new Perform(ClusterSteps.forget(witness, id, reason));
  }
}
