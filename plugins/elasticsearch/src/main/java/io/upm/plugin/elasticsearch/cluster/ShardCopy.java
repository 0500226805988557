package io.upm.plugin.elasticsearch.cluster;

/**
 * One copy of a shard in the routing table.
 *
 * @param node the name of its node; empty if it is unassigned
 * @param target the name of the node that it is relocating to, if any
 * @param reason why it is not active, as the server names it
 */
record ShardCopy(
    String index,
    int number,
    boolean primary,
    String state,
    String node,
    String target,
    String reason) {
  boolean isActive() {
    return state.equals("STARTED") || state.equals("RELOCATING");
  }

  boolean isOn(String name) {
    return node.equals(name) || target.equals(name);
  }

  /** Whether it had data and is not active. A replica that never fitted anywhere is not missing. */
  boolean isMissing() {
    return !isActive()
        && (primary
            ? !reason.equals("INDEX_CREATED")
            : reason.matches("NODE_LEFT|NODE_RESTARTING|ALLOCATION_FAILED|PRIMARY_FAILED"));
  }

  String shard() {
    return "shard %s of index %s".formatted(number, index);
  }
}
