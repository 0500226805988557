package io.upm.plugin.redis.cluster;

import io.upm.plugin.kit.Questions;
import io.upm.plugin.redis.cluster.ClusterSituation.ReachableServer;
import io.upm.spi.topology.Decision;
import java.util.Comparator;
import java.util.Optional;
import java.util.TreeMap;

/** Reports problems that only time or the user can fix. Has no side effects. */
final class ClusterBlockers {
  private final ClusterView cluster;
  private final ClusterSituation situation;

  private ClusterBlockers(ClusterView cluster) {
    this.cluster = cluster;
    this.situation = cluster.situation();
  }

  static Optional<Decision> next(ClusterView cluster) {
    var blockers = new ClusterBlockers(cluster);
    return Questions.<Decision>first(
        blockers::awaitUnreachableMaster,
        blockers::awaitUnreachableMigrationTarget,
        cluster.situation()::awaitUnknown,
        blockers::awaitEmptyNewServer,
        blockers::awaitBlockedSlot,
        blockers::awaitConvergence);
  }

  /**
   * Redis promotes a replica when a majority of the masters votes for it. Without that majority, or
   * if the replica's data is too old, only the user can accept the data loss.
   */
  private Optional<Decision> awaitUnreachableMaster() {
    return cluster.table().owners().stream()
        .filter(id -> cluster.reachable(id).isEmpty())
        .findFirst()
        .map(id -> {
          String name = situation.nameOf(id);
          return situation.waitFor(
              "%s, which owns slots %s, is reachable, or a replica takes over from it"
                  .formatted(name, cluster.table().of(id)),
              cluster.servers().stream()
                  .filter(server -> server.state().isReplicaOf(id))
                  .max(Comparator.comparingLong(server -> server.state().offset()))
                  .map(ReachableServer::name)
                  .map(
                      ("restore it; if the other masters can't vote and you accept losing the"
                              + " writes that %s lacks, run CLUSTER FAILOVER TAKEOVER on %1$s")
                          ::formatted)
                  .orElse(
                      ("restore it with its volume; to accept losing its data instead, run CLUSTER"
                                  + " FORGET %s on")
                              .formatted(id)
                          + " every other server. Its slots are reassigned once it is back without"
                          + " data, or is removed from the spec"));
        });
  }

  private Optional<Decision> awaitUnreachableMigrationTarget() {
    return cluster.servers().stream()
        .flatMap(server -> new TreeMap<>(server.state().self().migrating()).entrySet().stream())
        .filter(migration -> cluster.reachable(migration.getValue()).isEmpty())
        .findFirst()
        .map(migration ->
            situation.waitFor(
                "%s, which may have keys of slot %d, is reachable"
                    .formatted(situation.nameOf(migration.getValue()), migration.getKey()),
                "restore it with its volume; to accept losing those keys instead, run CLUSTER FORGET %s on every other server"
                    .formatted(migration.getValue())));
  }

  private Optional<Decision> awaitEmptyNewServer() {
    return ClusterJoining.notJoined(cluster).stream()
        .findFirst()
        .map(server ->
            situation.waitFor(
                "%s is empty and can join the cluster".formatted(server.name()),
                "run FLUSHALL and CLUSTER RESET on it if you don't need its data"));
  }

  private Optional<Decision> awaitBlockedSlot() {
    return new TreeMap<>(situation.observation().blockedSlots())
        .entrySet().stream()
            .findFirst()
            .map(slot ->
                situation.waitFor(
                    "slot %d can be migrated with %s".formatted(slot.getKey(), slot.getValue()),
                    "make the key smaller or delete it; UPM retries every %d minutes"
                        .formatted(BlockedSlots.RETRY_DELAY.toMinutes())));
  }

  /** The remaining differences are normally resolved by gossip within moments. */
  private Optional<Decision> awaitConvergence() {
    return ClusterReport.problem(situation)
        .map(problem -> situation.waitShortly("the servers agree; " + problem));
  }
}
