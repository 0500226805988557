package io.upm.plugin.redis.cluster;

import io.upm.plugin.redis.cluster.ClusterSituation.Known;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Perform;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Resumes slot migrations that a crash of a server or of the runtime interrupted. The slot's keys
 * are split between two servers, so this comes before other migrations, unless the slot is blocked.
 * Has no side effects.
 */
final class Unfinished {
  private final SeenCluster cluster;

  private Unfinished(SeenCluster cluster) {
    this.cluster = cluster;
  }

  static Optional<Decision> next(SeenCluster cluster) {
    var unfinished = new Unfinished(cluster);
    for (Known server : cluster.servers()) {
      if (server.state().isMaster()) {
        Optional<Decision> next = unfinished.of(server);
        if (next.isPresent()) {
          return next;
        }
      }
    }
    return Optional.empty();
  }

  private Optional<Decision> of(Known server) {
    ClusterPeer self = server.state().self();
    return new TreeMap<>(self.leaving())
        .entrySet().stream()
            .filter(entry -> !isHeld(entry.getKey()))
            .flatMap(entry -> leaving(server, entry.getKey(), entry.getValue()).stream())
            .findFirst()
            .or(() ->
                new TreeMap<>(self.coming())
                    .keySet().stream()
                        .filter(slot -> !isHeld(slot))
                        .flatMap(slot -> coming(server, slot).stream())
                        .findFirst());
  }

  /**
   * Whether the slot is skipped for now. Clients find keys on both servers only while the owner has
   * the slot marked as migrating, and a replica that was promoted since does not.
   */
  private boolean isHeld(int slot) {
    return cluster.situation().seen().held().containsKey(slot)
        && cluster
            .table()
            .owner(slot)
            .flatMap(cluster::known)
            .filter(owner -> owner.state().self().leaving().containsKey(slot))
            .isPresent();
  }

  private Optional<Decision> leaving(Known server, int slot, String to) {
    if (!owns(server, slot) || server.state().peer(to).isEmpty()) {
      return Optional.of(settle(server, slot));
    }
    return cluster
        .known(to)
        .flatMap(this::master)
        .filter(other -> !other.equals(server))
        .map(other -> finish(server, other, slot));
  }

  /** The owner may have failed since, and its promoted replica doesn't know of the migration. */
  private Optional<Decision> coming(Known server, int slot) {
    return owns(server, slot)
        ? Optional.of(settle(server, slot))
        : cluster
            .table()
            .owner(slot)
            .flatMap(cluster::known)
            .filter(owner -> owner.state().isMaster())
            .map(owner -> finish(owner, server, slot));
  }

  /** If the target has become a replica, its new master has the migrated keys. */
  private Optional<Known> master(Known server) {
    return server.state().self().master().map(cluster::known).orElse(Optional.of(server));
  }

  private boolean owns(Known server, int slot) {
    return cluster.table().of(server.id()).contains(slot);
  }

  private static Decision finish(Known from, Known to, int slot) {
    return new Perform(
        ClusterSteps.move(
            from,
            to,
            Slots.range(slot, slot),
            "the migration of slot %d was interrupted".formatted(slot)));
  }

  private static Decision settle(Known server, int slot) {
    return new Perform(
        ClusterSteps.settle(server, slot, "the migration of slot %d has ended".formatted(slot)));
  }
}
