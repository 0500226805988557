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
 * Takes shards and then votes from the units that leave, and releases them. Pure.
 *
 * <p>Both kinds of exclusion are computed from the spec each time, so a reverted scale-in undoes
 * them. A released unit stays in the allocation filter, because its Pod runs a little longer.
 */
record NodeDrain(ElasticsearchSituation situation, ClusterState clusterState) {
  Optional<Decision> next() {
    return updateFilter()
        .or(this::clearVotingExclusions)
        .or(this::awaitShards)
        .or(this::excludeAbsentVoters)
        .or(this::excludeVoters)
        .or(this::release);
  }

  private SortedSet<String> unwanted() {
    SortedSet<String> names = ElasticsearchSituation.RELEASED.in(situation.memory());
    names.addAll(situation.spec().draining());
    return names;
  }

  private Optional<Decision> updateFilter() {
    Set<String> names = unwanted();
    return names.equals(clusterState.excluded())
        ? Optional.empty()
        : perform(
            ElasticsearchSteps.EXCLUDE_SHARDS,
            names,
            names.isEmpty()
                ? "All units may hold shards."
                : "No shard may stay on %s.".formatted(String.join(", ", names)));
  }

  /** The API clears only the whole list. A set that still needs its entries adds them again. */
  private Optional<Decision> clearVotingExclusions() {
    Set<String> exclusions = clusterState.voting().exclusions();
    Set<String> unwanted = unwanted();
    boolean returned =
        situation.staying().stream()
            .anyMatch(unit -> exclusions.contains(unit) && !unwanted.contains(unit));
    boolean gone =
        !exclusions.isEmpty() && exclusions.stream().noneMatch(clusterState.nodes()::contains);
    return returned || gone
        ? perform(
            ElasticsearchSteps.CLEAR_VOTING_EXCLUSIONS,
            exclusions,
            "The voting exclusions are not needed any more.")
        : Optional.empty();
  }

  private Optional<Decision> awaitShards() {
    String undo = situation.spec().drain() ? "set spec.drain back to false" : "set spec.units back";
    List<String> draining = situation.spec().draining();
    List<String> holding =
        draining.stream().filter(unit -> !clusterState.shardsOn(unit).isEmpty()).toList();
    if (!holding.isEmpty()) {
      String progress =
          "the shards have moved off %s (%s left)"
              .formatted(
                  String.join(", ", holding),
                  holding.stream().mapToInt(unit -> clusterState.shardsOn(unit).size()).sum());
      return Optional.of(
          clusterState
              .unmoved()
              .<Decision>map(reason ->
                  Decision.WaitFor.forUser(
                      progress + ": " + reason,
                      "Change that index's replicas or allocation rules, add capacity, or " + undo))
              .orElseGet(() -> situation.waitBriefly(progress, "To cancel, " + undo)));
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
                            .formatted(copy.shard(), unit),
                        "Start the missing nodes, restore or delete that index, lower its replicas, or "
                            + undo)))
        .findFirst();
  }

  private boolean mayHaveData(String unit) {
    return !situation.hasEmptyVolume(unit);
  }

  /** A cluster keeps three voters even if one is gone, and knows an absent one only by its id. */
  private Optional<Decision> excludeAbsentVoters() {
    var absent = new TreeSet<>(clusterState.voting().voters());
    absent.removeAll(clusterState.nodes());
    boolean leavesWhileAbsent =
        unwanted().stream()
            .anyMatch(unit ->
                !clusterState.nodes().contains(unit) && new LostQuorum(situation).wasVoter(unit));
    return leavesWhileAbsent && !absent.isEmpty()
        ? perform(
            ElasticsearchSteps.EXCLUDE_ABSENT_VOTERS,
            absent,
            "A unit that is down leaves the voting configuration.")
        : Optional.empty();
  }

  private Optional<Decision> excludeVoters() {
    VotingState voting = clusterState.voting();
    Set<String> leaving = unwanted();
    leaving.removeIf(unit -> !voting.eligible().contains(unit) && !voting.voters().contains(unit));
    if (leaving.isEmpty()) {
      return Optional.empty();
    }
    if (leaving.containsAll(voting.eligible())) {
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

  private Optional<Decision> release() {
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
                clusterState.via(),
                Map.of(
                    "cluster",
                    clusterState.uuid(),
                    "nodes",
                    String.join(",", new TreeSet<>(nodes))),
                reason)));
  }
}
