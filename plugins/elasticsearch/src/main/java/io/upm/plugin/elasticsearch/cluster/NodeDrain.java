package io.upm.plugin.elasticsearch.cluster;

import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Step;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Drains the units that leave the cluster. It does no I/O.
 *
 * <p>An allocation filter first moves their shards to other nodes. Then they are excluded from the
 * voting configuration. Finally they are released, which lets the runtime remove their Pods.
 *
 * <p>Both kinds of exclusion are computed from the spec each time, so reverting a scale-in undoes
 * them. A released unit stays in the allocation filter, because its Pod runs a little longer.
 */
record NodeDrain(ElasticsearchSituation situation, ClusterState clusterState) {
  Optional<Decision> next() {
    return updateAllocationFilter()
        .or(this::clearVotingExclusions)
        .or(this::awaitShardRelocation)
        .or(this::excludeAbsentVoters)
        .or(this::excludeVoters)
        .or(new JoiningUnits(situation, clusterState)::await)
        .or(this::releaseDrainedUnits);
  }

  private SortedSet<String> unitsToExclude() {
    SortedSet<String> names = ElasticsearchSituation.RELEASED.in(situation.memory());
    names.addAll(situation.spec().drainingUnits());
    return names;
  }

  private Optional<Decision> updateAllocationFilter() {
    Set<String> names = unitsToExclude();
    return names.equals(clusterState.allocationExclusions())
        ? Optional.empty()
        : perform(
            ElasticsearchSteps.EXCLUDE_SHARDS,
            names,
            names.isEmpty()
                ? "All units may hold shards."
                : "No shard may stay on %s.".formatted(String.join(", ", names)));
  }

  /**
   * Clears the voting exclusions if they name a unit that stays, or if all excluded nodes have
   * left. The API can only clear the whole list, so a UnitSet that still needs its entries adds
   * them again.
   */
  private Optional<Decision> clearVotingExclusions() {
    Set<String> exclusions = clusterState.voting().exclusions();
    Set<String> toExclude = unitsToExclude();
    boolean stayingUnitExcluded =
        situation.stayingUnits().stream()
            .anyMatch(unit -> exclusions.contains(unit) && !toExclude.contains(unit));
    boolean allExcludedNodesLeft =
        !exclusions.isEmpty() && exclusions.stream().noneMatch(clusterState.nodes()::contains);
    return stayingUnitExcluded || allExcludedNodesLeft
        ? perform(
            ElasticsearchSteps.CLEAR_VOTING_EXCLUSIONS,
            exclusions,
            "The voting exclusions are not needed any more.")
        : Optional.empty();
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
                    copy.isMissing() && (copy.primary() || !clusterState.nodes().contains(unit)))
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

  /**
   * Excludes the absent voters if a leaving voter is down. Elasticsearch doesn't shrink the voting
   * configuration below three nodes by itself, and knows an absent node only by its id.
   */
  private Optional<Decision> excludeAbsentVoters() {
    var absent = new TreeSet<>(clusterState.voting().voters());
    absent.removeAll(clusterState.nodes());
    boolean leavesWhileAbsent =
        unitsToExclude().stream()
            .anyMatch(unit ->
                !clusterState.nodes().contains(unit)
                    && new ElasticsearchQuorumRecovery(situation).wasVoter(unit));
    return leavesWhileAbsent && !absent.isEmpty()
        ? perform(
            ElasticsearchSteps.EXCLUDE_ABSENT_VOTERS,
            absent,
            "A unit that is down leaves the voting configuration.")
        : Optional.empty();
  }

  private Optional<Decision> excludeVoters() {
    VotingState voting = clusterState.voting();
    Set<String> leaving = unitsToExclude();
    leaving.removeIf(
        unit -> !voting.masterEligible().contains(unit) && !voting.voters().contains(unit));
    if (leaving.isEmpty()) {
      return Optional.empty();
    }
    if (leaving.containsAll(voting.masterEligible())) {
      return Optional.of(
          Decision.WaitFor.forUser(
              "a master-eligible node that stays has joined the cluster",
              "Start one, or revert the change"));
    }
    if (!voting.exclusions().containsAll(leaving)) {
      return perform(
          ElasticsearchSteps.EXCLUDE_VOTERS,
          leaving,
          "%s must not vote.".formatted(String.join(", ", leaving)));
    }
    return leaving.stream()
        .filter(unit -> voting.voters().contains(unit) || voting.master().equals(unit))
        .findFirst()
        .map(unit ->
            situation.waitBriefly(
                unit + " has left the voting configuration",
                "Check that the other master-eligible units are ready"));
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

  private Optional<Decision> perform(String kind, Set<String> nodes, String reason) {
    return Optional.of(
        new Decision.Perform(
            new Step(
                kind,
                clusterState.queriedUnit(),
                Map.of(
                    "cluster",
                    clusterState.uuid(),
                    "nodes",
                    String.join(",", new TreeSet<>(nodes))),
                reason)));
  }
}
