package io.upm.plugin.redis.cluster;

import io.upm.plugin.redis.cluster.ClusterSituation.ReachableServer;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Perform;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Resumes slot migrations that a crash of a server or of the runtime interrupted. The slot's keys
 * are split between two servers, so this comes before other migrations, unless the slot is blocked.
 * Has no side effects.
 */
final class InterruptedMigrations {
  private final ClusterView cluster;

  private InterruptedMigrations(ClusterView cluster) {
    this.cluster = cluster;
  }

  static Optional<Decision> next(ClusterView cluster) {
    var migrations = new InterruptedMigrations(cluster);
    for (ReachableServer server : cluster.servers()) {
      if (server.state().isMaster()) {
        Optional<Decision> next = migrations.of(server);
        if (next.isPresent()) {
          return next;
        }
      }
    }
    return Optional.empty();
  }

  private Optional<Decision> of(ReachableServer server) {
    ClusterPeer self = server.state().self();
    return new TreeMap<>(self.migrating())
        .entrySet().stream()
            .filter(entry -> !isBlocked(entry.getKey()))
            .flatMap(entry -> resumeOutgoing(server, entry.getKey(), entry.getValue()).stream())
            .findFirst()
            .or(() ->
                new TreeMap<>(self.importing())
                    .keySet().stream()
                        .filter(slot -> !isBlocked(slot))
                        .flatMap(slot -> resumeIncoming(server, slot).stream())
                        .findFirst());
  }

  /**
   * Whether the slot is skipped for now. Clients find keys on both servers only while the owner has
   * the slot marked as migrating, and a replica that was promoted since does not.
   */
  private boolean isBlocked(int slot) {
    return cluster.situation().observation().blockedSlots().containsKey(slot)
        && cluster
            .table()
            .owner(slot)
            .flatMap(cluster::reachable)
            .filter(owner -> owner.state().self().migrating().containsKey(slot))
            .isPresent();
  }

  private Optional<Decision> resumeOutgoing(ReachableServer server, int slot, String to) {
    if (!owns(server, slot) || server.state().peer(to).isEmpty()) {
      return Optional.of(clearMigration(server, slot));
    }
    return cluster
        .reachable(to)
        .flatMap(this::masterOf)
        .filter(other -> !other.equals(server))
        .map(other -> resumeMigration(server, other, slot));
  }

  /** The owner may have failed since, and its promoted replica doesn't know of the migration. */
  private Optional<Decision> resumeIncoming(ReachableServer server, int slot) {
    return owns(server, slot)
        ? Optional.of(clearMigration(server, slot))
        : cluster
            .table()
            .owner(slot)
            .flatMap(cluster::reachable)
            .filter(owner -> owner.state().isMaster())
            .map(owner -> resumeMigration(owner, server, slot));
  }

  /** If the target has become a replica, its new master has the migrated keys. */
  private Optional<ReachableServer> masterOf(ReachableServer server) {
    return server.state().self().master().map(cluster::reachable).orElse(Optional.of(server));
  }

  private boolean owns(ReachableServer server, int slot) {
    return cluster.table().of(server.id()).contains(slot);
  }

  private static Decision resumeMigration(ReachableServer from, ReachableServer to, int slot) {
    return new Perform(
        ClusterSteps.migrateSlots(
            from,
            to,
            Slots.range(slot, slot),
            "the migration of slot %d was interrupted".formatted(slot)));
  }

  private static Decision clearMigration(ReachableServer server, int slot) {
    return new Perform(
        ClusterSteps.clearMigration(
            server, slot, "the migration of slot %d has ended".formatted(slot)));
  }
}
