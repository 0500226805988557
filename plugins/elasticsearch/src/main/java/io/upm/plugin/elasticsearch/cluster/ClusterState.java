package io.upm.plugin.elasticsearch.cluster;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The nodes and shards of the whole cluster, including those of other UnitSets.
 *
 * @param queriedUnit the unit from which this state was read
 * @param allocationExclusions the units that this UnitSet's allocation filter excludes
 * @param runningOperation describes a running shard recovery or snapshot, which a restart would
 *     disturb
 * @param unassignedReason explains why a shard is unassigned
 * @param drainBlocker explains why a shard can't be relocated from an excluded unit
 */
record ClusterState(
    String uuid,
    String queriedUnit,
    String health,
    Set<String> nodes,
    VotingState voting,
    List<ShardCopy> shards,
    Set<String> allocationExclusions,
    Optional<String> runningOperation,
    Optional<String> unassignedReason,
    Optional<String> drainBlocker) {
  List<ShardCopy> shardsOn(String node) {
    return shards.stream().filter(copy -> copy.isOn(node)).toList();
  }
}
