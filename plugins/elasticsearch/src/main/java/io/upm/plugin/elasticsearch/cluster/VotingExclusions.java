package io.upm.plugin.elasticsearch.cluster;

import io.upm.spi.topology.Decision;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Keeps the units that leave out of the voting configuration, until their Pods are gone. It does no
 * I/O.
 *
 * <p>A unit that is down or still starting is excluded too, by its name. Otherwise it could join
 * after its release, become a voter, and take the quorum with it when its volume is deleted.
 *
 * <p>All UnitSets of a cluster share one list of exclusions, and the API can only clear it as a
 * whole. A UnitSet that loses its entries that way adds them again.
 */
record VotingExclusions(ElasticsearchSituation situation, ClusterState clusterState) {
  /** Clears the list if it names a unit that stays, or if nothing needs it any more. */
  Optional<Decision> clear() {
    Set<String> stillNeeded = needed();
    stillNeeded.retainAll(current());
    boolean stayingUnitExcluded =
        !situation.spec().drain()
            && situation.stayingUnits().stream().anyMatch(current()::contains);
    return stayingUnitExcluded || (stillNeeded.isEmpty() && isObsolete())
        ? perform(
            ElasticsearchSteps.CLEAR_VOTING_EXCLUSIONS,
            stillNeeded,
            stillNeeded.isEmpty()
                ? "The voting exclusions are not needed any more."
                : "Only %s must not vote.".formatted(String.join(", ", stillNeeded)))
        : Optional.empty();
  }

  /**
   * Whether all excluded nodes have left. The entries of another UnitSet are left to that UnitSet
   * while it has a node in the cluster, because only it knows whether their Pods are gone.
   */
  private boolean isObsolete() {
    if (current().isEmpty() || current().stream().anyMatch(clusterState.nodes()::contains)) {
      return false;
    }
    Set<String> owners = unitSetsOf(current());
    return owners.contains(situation.spec().unitSet())
        || unitSetsOf(clusterState.nodes()).stream().noneMatch(owners::contains);
  }

  private static Set<String> unitSetsOf(Set<String> units) {
    return units.stream().map(unit -> unit.replaceFirst("-\\d+$", "")).collect(Collectors.toSet());
  }

  /** Adds the missing exclusions, and waits until they have taken effect. */
  Optional<Decision> add() {
    return excludeAbsentVoters().or(this::excludeByName);
  }

  /**
   * Excludes the absent voters if a leaving voter is down. Elasticsearch doesn't shrink the voting
   * configuration below three nodes by itself, and knows an absent voter only by its id.
   */
  private Optional<Decision> excludeAbsentVoters() {
    var absent = new TreeSet<>(clusterState.voting().voters());
    absent.removeAll(clusterState.nodes());
    boolean leavesWhileAbsent =
        situation.drainedUnits().stream()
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

  private Optional<Decision> excludeByName() {
    VotingState voting = clusterState.voting();
    Set<String> leaving = needed();
    if (leaving.isEmpty()) {
      return Optional.empty();
    }
    if (leaving.containsAll(voting.masterEligible())) {
      return Optional.of(
          Decision.WaitFor.forUser(
              "a master-eligible node that stays has joined the cluster",
              "Start one, or revert the change"));
    }
    if (!current().containsAll(leaving)) {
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

  /** Returns the units of this UnitSet that leave, and that vote or could vote later. */
  private Set<String> needed() {
    VotingState voting = clusterState.voting();
    Set<String> units = situation.drainedUnits();
    units.removeIf(
        unit -> !voting.masterEligible().contains(unit) && !voting.voters().contains(unit));
    units.addAll(situation.spec().masterEligible());
    if (!situation.spec().drain()) {
      situation.stayingUnits().forEach(units::remove);
    }
    return units;
  }

  private Set<String> current() {
    return clusterState.voting().exclusions();
  }

  private Optional<Decision> perform(String kind, Set<String> nodes, String reason) {
    return Optional.of(ElasticsearchSteps.decision(kind, clusterState, nodes, reason));
  }
}
