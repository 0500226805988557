package io.upm.plugin.elasticsearch.cluster;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Says why the cluster can't spare a node now. Pure.
 *
 * <p>It waits for the health that the cluster can reach, not for green: a replica that never fitted
 * on a node holds up nothing. A node that is not in the cluster is never needed.
 */
record RestartGuard(ElasticsearchSituation situation) {
  Optional<String> restartBlocker(String unit) {
    if (situation.spec().allowUnavailableShards() && !situation.spec().draining().contains(unit)) {
      return Optional.empty();
    }
    return new MasterOutage(situation).restartBlocker(unit).or(() -> forCluster(unit));
  }

  private Optional<String> forCluster(String unit) {
    Optional<ClusterState> known = situation.clusterState();
    if (known.isEmpty()) {
      boolean mayServe = situation.isReady(unit) || situation.stateWithMaster(unit).isPresent();
      return mayServe && situation.units().size() > 1
          ? Optional.of("the state of the cluster is unknown. If that lasts, " + howToOverride())
          : Optional.empty();
    }
    ClusterState clusterState = known.get();
    if (!clusterState.nodes().contains(unit)) {
      return Optional.empty();
    }
    return forQuorum(clusterState, unit)
        .or(() ->
            clusterState.shardsOn(unit).isEmpty()
                ? Optional.empty()
                : forShards(clusterState, unit));
  }

  /** A sole voter restarts at once, because waiting can't help. */
  private static Optional<String> forQuorum(ClusterState clusterState, String unit) {
    Set<String> voters = clusterState.voting().voters();
    long present = voters.stream().filter(clusterState.nodes()::contains).count();
    return voters.contains(unit) && present < voters.size() && (present - 1) * 2 <= voters.size()
        ? Optional.of(
            "without it the cluster has no quorum, because another master-eligible node is missing")
        : Optional.empty();
  }

  private Optional<String> forShards(ClusterState clusterState, String unit) {
    if (situation.spec().draining().contains(unit)) {
      return Optional.of("its shards are being moved to other nodes");
    }

    return clusterState
        .activity()
        .or(() ->
            onlyActiveCopy(clusterState, unit)
                .map(copy ->
                    "it has the only active copy of %s%s. If the replica can't come back, %s"
                        .formatted(
                            copy.shard(),
                            clusterState.unassigned().map(", and "::concat).orElse(""),
                            howToOverride())));
  }

  private String howToOverride() {
    return "accept the interruption by setting spec.allowUnavailableShards to true, and back to"
        + " false after the rollout: "
        + situation.spec().patchCommand("allowUnavailableShards", "true");
  }

  private static Optional<ShardCopy> onlyActiveCopy(ClusterState clusterState, String unit) {
    Set<String> degraded =
        clusterState.shards().stream()
            .filter(ShardCopy::isMissing)
            .map(ShardCopy::shard)
            .collect(Collectors.toCollection(HashSet::new));
    if (degraded.isEmpty()) {
      return Optional.empty();
    }
    clusterState.shards().stream()
        .filter(copy -> copy.isActive() && !copy.node().equals(unit))
        .map(ShardCopy::shard)
        .forEach(degraded::remove);
    return clusterState.shardsOn(unit).stream()
        .filter(copy -> copy.isActive() && degraded.contains(copy.shard()))
        .findFirst();
  }
}
