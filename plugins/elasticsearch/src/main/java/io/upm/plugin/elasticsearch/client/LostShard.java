package io.upm.plugin.elasticsearch.client;

import io.upm.plugin.elasticsearch.config.JsonValue;
import java.util.List;
import java.util.Optional;

/**
 * Advises on a primary shard of which no node in the cluster has an in-sync copy. UPM never forces
 * its allocation, because a node that is only down may still have that copy.
 */
final class LostShard {
  private LostShard() {}

  /**
   * Returns what the user can do, or empty if the shard is unassigned for another reason.
   *
   * @param explanation a response of the allocation explain API
   */
  static Optional<String> advice(JsonValue explanation) {
    List<JsonValue> nodes = explanation.items("node_allocation_decisions");
    if (!explanation.text("can_allocate").equals("no_valid_shard_copy") || nodes.isEmpty()) {
      return Optional.empty();
    }
    String lastResort =
        nodes.stream()
            .filter(LostShard::hasReadableCopy)
            .findFirst()
            .map(node ->
                "its latest writes: " + reroute("allocate_stale_primary", explanation, node))
            .orElseGet(() ->
                "all its documents: "
                    + reroute("allocate_empty_primary", explanation, nodes.getFirst()));
    return Optional.of(
        "Start any data node that is down. If the shard's volumes are lost, restore a backup, or accept the loss of "
            + lastResort);
  }

  private static boolean hasReadableCopy(JsonValue node) {
    return !node.text("store", "allocation_id").isEmpty()
        && node.fields("store", "store_exception").isEmpty();
  }

  /** An index name can't contain a quote or a backslash, so it needs no escaping. */
  private static String reroute(String command, JsonValue shard, JsonValue node) {
    return """
    POST _cluster/reroute {"commands": [{"%s": {"index": "%s", "shard": %s, "node": "%s", "accept_data_loss": true}}]}\
    """
        .formatted(command, shard.text("index"), shard.text("shard"), node.text("node_name"));
  }
}
