package io.upm.plugin.elasticsearch.cluster;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The nodes and shards of a whole cluster, with those of other UnitSets.
 *
 * @param via the unit that was asked
 * @param excluded the units in this set's allocation filter
 * @param activity what the cluster is doing that ends by itself, and that a restart would disturb
 * @param unassigned why a shard is unassigned
 * @param unmoved why a shard can't leave a draining unit
 */
record ClusterState(
    String uuid,
    String via,
    String health,
    Set<String> nodes,
    VotingState voting,
    List<ShardCopy> shards,
    Set<String> excluded,
    Optional<String> activity,
    Optional<String> unassigned,
    Optional<String> unmoved) {
  List<ShardCopy> shardsOn(String node) {
    return shards.stream().filter(copy -> copy.isOn(node)).toList();
  }
}
