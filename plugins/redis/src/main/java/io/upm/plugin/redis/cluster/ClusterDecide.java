package io.upm.plugin.redis.cluster;

import io.upm.plugin.kit.Questions;
import io.upm.plugin.redis.cluster.ClusterSituation.ReachableServer;
import io.upm.spi.topology.Decision;
import java.util.List;
import java.util.Optional;

/**
 * Decides the next step for a Redis Cluster. Has no side effects.
 *
 * <ol>
 *   <li>Nothing is done while two entries lead to one server, or while servers with slots don't
 *       know each other. Joining them would make one delete its data.
 *   <li>If no server has slots and none ever had, the cluster is bootstrapped once all servers are
 *       reachable.
 *   <li>Servers are joined ({@link ClusterJoining}), announce their external addresses ({@link
 *       ExternalAnnouncements}) and replicate from their shard's master ({@link ShardRoles}). Then
 *       slots are assigned and migrated ({@link SlotDistribution}), and removed nodes are forgotten
 *       ({@link NodeRemoval}).
 * </ol>
 *
 * <p>Redis performs failovers itself. UPM only observes the result.
 */
final class ClusterDecide {
  private final ClusterSituation situation;

  private ClusterDecide(ClusterSituation situation) {
    this.situation = situation;
  }

  static Decision decide(ClusterSituation situation) {
    var decide = new ClusterDecide(situation);
    return Questions.<Decision>first(
            decide::awaitDistinctServers,
            () -> ClusterFactRecorder.update(situation),
            decide::awaitSafeBootstrap)
        .orElseGet(decide::withCluster);
  }

  private Optional<Decision> awaitDistinctServers() {
    return situation.twins(
        ClusterSteps.SERVER,
        "they have the same node ID",
        "correct the hosts in the spec, or, if one is a copy of the other, remove its nodes.conf"
            + " and restart it");
  }

  private Optional<Decision> awaitSafeBootstrap() {
    List<ClusterGroup> groups = ClusterGroup.of(remainingServers());
    List<ClusterGroup> serving = groups.stream().filter(ClusterGroup::hasSlots).toList();
    if (serving.size() > 1) {
      return Optional.of(
          situation.waitFor(
              "there is only one cluster; %s and %s both have slots, but don't know each other"
                  .formatted(name(serving.get(0)), name(serving.get(1))),
              "decide which cluster to keep, then run FLUSHALL and CLUSTER RESET on each"
                  + " server of the other"));
    }
    if (!serving.isEmpty()) {
      return Optional.empty();
    }
    if (!situation.unknown().isEmpty() || groups.isEmpty()) {
      return Optional.of(situation.awaitFirstSight("start it, or remove it from the spec"));
    }
    return situation.facts().isBootstrapped() && situation.observation().lossAccepted().isEmpty()
        ? Optional.of(
            situation.waitFor(
                "the servers have their data again. The cluster existed before, but no"
                    + " server has slots now",
                "restore their volumes; to start again without data, run CLUSTER"
                    + " ADDSLOTSRANGE 0 16383 on one of them"))
        : Optional.empty();
  }

  private List<ReachableServer> remainingServers() {
    return situation.where(server -> !situation.hasLeft(server.member()));
  }

  private static String name(ClusterGroup group) {
    return group.servers().getFirst().name();
  }

  private Decision withCluster() {
    ClusterView cluster = ClusterView.of(situation, ClusterGroup.of(remainingServers()).getFirst());
    return Questions.<Decision>first(
            () -> ClusterJoining.next(cluster),
            () -> ExternalAnnouncements.next(cluster),
            () -> ShardRoles.next(cluster),
            () -> NodeRemoval.forgetLostMaster(cluster),
            () -> SlotDistribution.next(cluster),
            () -> NodeRemoval.next(cluster),
            () -> ReplacedMaster.next(cluster),
            () -> ClusterBlockers.next(cluster),
            () -> RequestedRebalance.next(cluster))
        .orElseGet(Decision.Nothing::new);
  }
}
