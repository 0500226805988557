package io.upm.plugin.redis.cluster;

import io.upm.plugin.kit.Questions;
import io.upm.plugin.redis.cluster.ClusterSituation.Known;
import io.upm.spi.topology.Decision;
import java.util.Comparator;
import java.util.Optional;
import java.util.TreeMap;

/** Reports problems that only time or the user can fix. Has no side effects. */
final class Obstacles {
  private final SeenCluster cluster;
  private final ClusterSituation situation;

  private Obstacles(SeenCluster cluster) {
    this.cluster = cluster;
    this.situation = cluster.situation();
  }

  static Optional<Decision> next(SeenCluster cluster) {
    var obstacles = new Obstacles(cluster);
    return Questions.<Decision>first(
        obstacles::lostMaster,
        cluster.situation()::awaitUnknown,
        obstacles::outside,
        obstacles::held,
        obstacles::unsettled);
  }

  /**
   * Redis promotes a replica when a majority of the masters votes for it. Without that majority, or
   * if the replica's data is too old, only the user can accept the data loss.
   */
  private Optional<Decision> lostMaster() {
    return cluster.table().owners().stream()
        .filter(id -> cluster.known(id).isEmpty())
        .findFirst()
        .map(id -> {
          String name = situation.nameOf(id);
          return situation.waitFor(
              "%s, which owns slots %s, is reachable, or a replica takes over from it"
                  .formatted(name, cluster.table().of(id)),
              cluster.servers().stream()
                  .filter(one -> one.state().follows(id))
                  .max(Comparator.comparingLong(one -> one.state().offset()))
                  .map(Known::name)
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

  private Optional<Decision> outside() {
    return ClusterJoining.outside(cluster).stream()
        .findFirst()
        .map(one ->
            situation.waitFor(
                "%s is empty and can join the cluster".formatted(one.name()),
                "run FLUSHALL and CLUSTER RESET on it if you don't need its data"));
  }

  private Optional<Decision> held() {
    return new TreeMap<>(situation.seen().held())
        .entrySet().stream()
            .findFirst()
            .map(slot ->
                situation.waitFor(
                    "slot %d can be migrated with %s".formatted(slot.getKey(), slot.getValue()),
                    "make the key smaller or delete it; UPM retries every %d minutes"
                        .formatted(ClusterHeld.PAUSE.toMinutes())));
  }

  /** The remaining differences are normally resolved by gossip within moments. */
  private Optional<Decision> unsettled() {
    return ClusterReport.problem(situation)
        .map(problem -> situation.waitShortly("the servers agree; " + problem));
  }
}
