package io.upm.plugin.elasticsearch.cluster;

/**
 * One copy of a shard in the routing table.
 *
 * @param node the name of its node; empty if it is unassigned
 * @param relocatingNode the name of the node that it is relocating to; empty if there is none
 * @param unassignedReason the server's {@code unassigned_info.reason}
 */
record ShardCopy(
    String index,
    int number,
    boolean primary,
    String state,
    String node,
    String relocatingNode,
    String unassignedReason) {
  boolean isActive() {
    return state.equals("STARTED") || state.equals("RELOCATING");
  }

  boolean isOn(String name) {
    return node.equals(name) || relocatingNode.equals(name);
  }

  /**
   * Returns whether this copy once had data and is not active now. A replica that was never
   * allocated is not missing.
   */
  boolean isMissing() {
    return !isActive()
        && (primary
            ? !unassignedReason.equals("INDEX_CREATED")
            : unassignedReason.matches(
                "NODE_LEFT|NODE_RESTARTING|ALLOCATION_FAILED|PRIMARY_FAILED"));
  }

  /**
   * Returns whether a node that is not in the cluster may have this copy. After a full restart or
   * the reopening of an index, the reason doesn't tell whether a replica was ever allocated.
   */
  boolean mayBeOnAbsentNode() {
    return isMissing()
        || (!isActive() && unassignedReason.matches("CLUSTER_RECOVERED|INDEX_REOPENED"));
  }

  String shardName() {
    return "shard %s of index %s".formatted(number, index);
  }
}
