package io.upm.plugin.elasticsearch.cluster;

import io.upm.spi.topology.Decision;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Drains the units that leave the cluster. It does no I/O.
 *
 * <p>An allocation filter first moves their shards to other nodes. Then they are excluded from the
 * voting configuration ({@link VotingExclusions}). Finally they are released, which lets the
 * runtime remove their Pods.
 *
 * <p>Both kinds of exclusion are computed from the spec each time, so reverting a scale-in undoes
 * them. A released unit stays in the allocation filter, because its Pod runs a little longer.
 */
record NodeDrain(ElasticsearchSituation situation, ClusterState clusterState) {
  Optional<Decision> next() {
    var votingExclusions = new VotingExclusions(situation, clusterState);
    return updateAllocationFilter()
        .or(votingExclusions::clear)
        .or(this::awaitShardRelocation)
        .or(votingExclusions::add)
        .or(this::releaseDrainedUnits);
  }

  private Optional<Decision> updateAllocationFilter() {
    Set<String> names = situation.drainedUnits();
    return names.equals(clusterState.allocationExclusions())
        ? Optional.empty()
        : Optional.of(
            ElasticsearchSteps.decision(
                ElasticsearchSteps.EXCLUDE_SHARDS,
                clusterState,
                names,
                names.isEmpty()
                    ? "All units may hold shards."
                    : "No shard may stay on %s.".formatted(String.join(", ", names))));
  }

  private Optional<Decision> awaitShardRelocation() {
    String howToCancel =
        situation.spec().drain() ? "set spec.drain back to false" : "set spec.units back";
    List<String> draining = situation.spec().drainingUnits();
    List<String> withShards =
        draining.stream().filter(unit -> !clusterState.shardsOn(unit).isEmpty()).toList();
    if (!withShards.isEmpty()) {
      String progress =
          "the shards have moved off %s (%s left)"
              .formatted(
                  String.join(", ", withShards),
                  withShards.stream().mapToInt(unit -> clusterState.shardsOn(unit).size()).sum());
      return Optional.of(
          clusterState
              .drainBlocker()
              .<Decision>map(reason ->
                  Decision.WaitFor.forUser(
                      progress + ": " + reason,
                      "Change that index's replicas or allocation rules, add capacity, or "
                          + howToCancel))
              .orElseGet(() -> situation.waitBriefly(progress, "To cancel, " + howToCancel)));
    }
    return draining.stream()
        .filter(this::mayHaveData)
        .flatMap(unit ->
            clusterState.shards().stream()
                .filter(copy ->
                    clusterState.nodes().contains(unit)
                        ? copy.primary() && copy.isMissing()
                        : copy.mayBeOnAbsentNode())
                .<Decision>map(copy ->
                    Decision.WaitFor.forUser(
                        "%s is assigned again, because the volume of %s may have a copy"
                            .formatted(copy.shardName(), unit),
                        "Start the missing nodes, restore or delete that index, lower its replicas, or "
                            + howToCancel)))
        .findFirst();
  }

  private boolean mayHaveData(String unit) {
    return !situation.hasEmptyVolume(unit);
  }

  private Optional<Decision> releaseDrainedUnits() {
    Set<String> released = ElasticsearchSituation.RELEASED.in(situation.memory());
    List<String> leaving = ElasticsearchClusterSpec.names(situation.spec().leaving());
    return released.addAll(leaving)
        ? Optional.of(
            new Decision.Remember(
                ElasticsearchSituation.RELEASED.into(situation.memory(), released),
                "No shard and no vote is left on %s.".formatted(String.join(", ", leaving))))
        : Optional.empty();
  }
}
