package io.upm.plugin.elasticsearch.cluster;

import io.upm.plugin.elasticsearch.client.AllocationExplanation;
import io.upm.plugin.elasticsearch.client.ClusterHealth;
import io.upm.plugin.elasticsearch.client.ClusterSettings;
import io.upm.plugin.elasticsearch.client.RestApi;
import io.upm.plugin.elasticsearch.config.JsonValue;
import io.upm.plugin.kit.topology.NamesFact;
import io.upm.spi.PluginException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads a {@link ClusterState} through one node. */
record ClusterStateReader(RestApi api, ElasticsearchClusterSpec spec) {
  private static final String ROUTING_PATH =
      "/_cluster/state/master_node,nodes,routing_table,blocks,customs?master_timeout=2s"
          + "&filter_path=cluster_uuid,master_node,nodes.*.name,blocks.global,snapshots.snapshots.state,"
          + Stream.of("state", "primary", "node", "relocating_node", "unassigned_info.reason")
              .map("routing_table.indices.*.shards.*."::concat)
              .collect(Collectors.joining(","));

  /**
   * The index pattern matches nothing on purpose, so that the server doesn't send every mapping.
   */
  private static final String COORDINATION_PATH =
      "/_cluster/state/metadata/upm-no-such-index*?master_timeout=2s&filter_path=metadata.cluster_coordination";

  private static final String NOT_RECOVERED_BLOCK = "1";

  /** The id or name in a voting exclusion whose node was not in the cluster when it was added. */
  private static final String ABSENT = "_absent_";

  /**
   * Reads the allocation filter before the routing table. An excluded unit that has no shard in
   * that table then can't get one later.
   */
  ClusterState read(String queriedUnit) {
    Set<String> excluded =
        Set.copyOf(
            NamesFact.split(
                new ClusterSettings(api).read().getOrDefault(spec.exclusionSetting(), "")));
    JsonValue state = api.get(ROUTING_PATH);
    if (state.text("master_node").isEmpty()
        || state.fields("blocks", "global").containsKey(NOT_RECOVERED_BLOCK)) {
      // The routing table is empty in this state, which must not be mistaken for a finished drain.
      throw PluginException.retryable("The cluster has not recovered its state yet", null);
    }
    var names = new HashMap<String, String>();
    state.fields("nodes").forEach((id, node) -> names.put(id, node.text("name")));
    List<ShardCopy> shards = parseShards(state, nameOrId(names));
    JsonValue health = api.get("/_cluster/health?master_timeout=2s");
    Optional<String> runningOperation = runningOperation(state, health);
    return new ClusterState(
        state.text("cluster_uuid"),
        queriedUnit,
        health.text("status"),
        Set.copyOf(names.values()),
        readVotingState(state, names),
        shards,
        excluded,
        runningOperation,
        runningOperation.isEmpty() && health.number("unassigned_shards") > 0
            ? Optional.of(AllocationExplanation.ofUnassigned(api))
            : Optional.empty(),
        health.number("relocating_shards") > 0 ? Optional.empty() : drainBlocker(shards, excluded));
  }

  /** A node that is not in the cluster is known only by its id. */
  private static UnaryOperator<String> nameOrId(Map<String, String> namesById) {
    return id -> namesById.getOrDefault(id, id);
  }

  private static List<ShardCopy> parseShards(JsonValue state, UnaryOperator<String> nameOf) {
    var shards = new ArrayList<ShardCopy>();
    state
        .fields("routing_table", "indices")
        .forEach((index, routing) ->
            routing
                .fields("shards")
                .forEach((number, copies) -> {
                  for (JsonValue copy : copies.items()) {
                    shards.add(
                        new ShardCopy(
                            index,
                            Integer.parseInt(number),
                            copy.text("primary").equals("true"),
                            copy.text("state"),
                            nameOf.apply(copy.text("node")),
                            nameOf.apply(copy.text("relocating_node")),
                            copy.text("unassigned_info", "reason")));
                  }
                }));
    return shards;
  }

  private VotingState readVotingState(JsonValue state, Map<String, String> names) {
    UnaryOperator<String> nameOf = nameOrId(names);
    JsonValue coordination = api.get(COORDINATION_PATH).at("metadata", "cluster_coordination");
    // The nodes API is asked, because OpenSearch's cluster state doesn't list node roles.
    Set<String> eligible =
        api.get("/_nodes/master:true/process?timeout=2s&filter_path=nodes.*.name")
            .fields("nodes")
            .keySet();
    return new VotingState(
        nameOf.apply(state.text("master_node")),
        eligible.stream().map(nameOf).collect(Collectors.toSet()),
        coordination.texts("last_committed_config").stream()
            .map(nameOf)
            .collect(Collectors.toSet()),
        coordination.items("voting_config_exclusions").stream()
            .map(exclusion -> excludedNode(exclusion, names))
            .collect(Collectors.toSet()));
  }

  /**
   * Returns the name of the node that an exclusion applies to. It returns the id if the name is
   * unknown, or if a node with a new volume has that name now.
   */
  static String excludedNode(JsonValue exclusion, Map<String, String> namesById) {
    String id = exclusion.text("node_id");
    String name = exclusion.text("node_name");
    if (id.equals(ABSENT)) {
      return name;
    }
    return namesById.getOrDefault(
        id, name.equals(ABSENT) || namesById.containsValue(name) ? id : name);
  }

  private static Optional<String> runningOperation(JsonValue state, JsonValue health) {
    if (ClusterHealth.isRecovering(health)) {
      return Optional.of("shards are recovering");
    }
    return state.items("snapshots", "snapshots").isEmpty()
        ? Optional.empty()
        : Optional.of("a snapshot is running");
  }

  private Optional<String> drainBlocker(List<ShardCopy> shards, Set<String> excluded) {
    return shards.stream()
        .filter(copy -> excluded.contains(copy.node()))
        .findFirst()
        .flatMap(copy ->
            AllocationExplanation.ofUnmovable(
                    api,
                    Map.of(
                        "index",
                        copy.index(),
                        "shard",
                        copy.number(),
                        "primary",
                        copy.primary(),
                        "current_node",
                        copy.node()))
                .map(reason ->
                    "%s can't leave %s, because %s"
                        .formatted(copy.shardName(), copy.node(), reason)));
  }
}
