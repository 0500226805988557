package io.upm.plugin.elasticsearch.cluster;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides whether a node can be restarted without making shards or the master quorum unavailable.
 * It does no I/O.
 *
 * <p>It doesn't require green health: a replica shard that could never be allocated blocks no
 * restart. A node that is not in the cluster can restart, except during a {@link MasterOutage}.
 */
record RestartGuard(ElasticsearchSituation situation) {
  Optional<String> restartBlocker(String unit) {
    if (situation.spec().allowUnavailableShards()
        && !situation.spec().drainingUnits().contains(unit)) {
      return Optional.empty();
    }
    return new MasterOutage(situation).restartBlocker(unit, howToOverride()).or(() -> clusterBlocker(unit));
  }

  private Optional<String> clusterBlocker(String unit) {
    Optional<ClusterState> observedState = situation.clusterState();
    if (observedState.isEmpty()) {
      boolean mayServe = situation.isReady(unit) || situation.stateWithMaster(unit).isPresent();
      return mayServe
          ? Optional.of("the state of the cluster is unknown. If that lasts, " + howToOverride())
          : Optional.empty();
    }
    ClusterState clusterState = observedState.get();
    if (!clusterState.nodes().contains(unit)) {
      return Optional.empty();
    }
    return quorumBlocker(clusterState, unit)
        .or(() ->
            clusterState.shardsOn(unit).isEmpty()
                ? Optional.empty()
                : shardBlocker(clusterState, unit));
  }

  /**
   * Blocks a voter's restart if another voter is absent and the rest would be no majority. If all
   * voters are present, waiting can't help, so even a sole voter may restart.
   */
  private static Optional<String> quorumBlocker(ClusterState clusterState, String unit) {
    Set<String> voters = clusterState.voting().voters();
    long present = voters.stream().filter(clusterState.nodes()::contains).count();
    return voters.contains(unit) && present < voters.size() && (present - 1) * 2 <= voters.size()
        ? Optional.of(
            "without it the cluster has no quorum, because another master-eligible node is missing")
        : Optional.empty();
  }

  private Optional<String> shardBlocker(ClusterState clusterState, String unit) {
    if (situation.spec().drainingUnits().contains(unit)) {
      return Optional.of("its shards are being moved to other nodes");
    }

    return clusterState
        .runningOperation()
        .or(() ->
            onlyActiveCopy(clusterState, unit)
                .map(copy ->
                    "it has the only active copy of %s%s. If the replica can't come back, %s"
                        .formatted(
                            copy.shardName(),
                            clusterState.unassignedReason().map(", and "::concat).orElse(""),
                            howToOverride())));
  }

  private String howToOverride() {
    return "accept the interruption by setting spec.allowUnavailableShards to true, and back to"
        + " false after the rollout: "
        + situation.spec().patchCommand("allowUnavailableShards", "true");
  }

  private static Optional<ShardCopy> onlyActiveCopy(ClusterState clusterState, String unit) {
    Set<String> atRisk =
        clusterState.shards().stream()
            .filter(ShardCopy::isMissing)
            .map(ShardCopy::shardName)
            .collect(Collectors.toCollection(HashSet::new));
    if (atRisk.isEmpty()) {
      return Optional.empty();
    }
    clusterState.shards().stream()
        .filter(copy -> copy.isActive() && !copy.node().equals(unit))
        .map(ShardCopy::shardName)
        .forEach(atRisk::remove);
    return clusterState.shardsOn(unit).stream()
        .filter(copy -> copy.isActive() && atRisk.contains(copy.shardName()))
        .findFirst();
  }
}
