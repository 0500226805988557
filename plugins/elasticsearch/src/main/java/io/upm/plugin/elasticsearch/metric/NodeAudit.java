package io.upm.plugin.elasticsearch.metric;

import io.upm.plugin.elasticsearch.client.AllocationExplanation;
import io.upm.plugin.elasticsearch.client.ClusterHealth;
import io.upm.plugin.elasticsearch.client.ClusterSettings;
import io.upm.plugin.elasticsearch.client.RestApi;
import io.upm.plugin.elasticsearch.config.JsonValue;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Finds problems of a node and its cluster, and returns them as advice. Only the elected master
 * reports on the cluster, so each finding appears once.
 */
public record NodeAudit(RestApi api) {
  /** The parent circuit breaker rejects requests at 95 percent. */
  private static final int HEAP_PRESSURE_PERCENT = 85;

  /** Leaves out system indices, because the server logs a deprecation for any access to them. */
  private static final String USER_INDICES = "*,-.*,.ds-*,-.ds-.*";

  private static final String FLOOD_STAGE_BLOCK = "12";

  /** The settings that cause the cluster-wide blocks, keyed by block id. */
  private static final Map<String, String> CLUSTER_BLOCKS =
      Map.of(
          "6",
          "cluster.blocks.read_only",
          "10",
          "cluster.blocks.create_index",
          "13",
          "cluster.blocks.read_only_allow_delete");

  public Map<String, String> nodeAdvice() {
    JsonValue stats = stats("jvm,fs");
    var advice = new HashMap<String, String>();
    heapPressure(stats).ifPresent(message -> advice.put("heap", message));
    DiskWatermarks.of(diskSettings(), stats)
        .advice()
        .ifPresent(message -> advice.put("disk", message));
    return advice;
  }

  public Map<String, String> nodeAndClusterAdvice() {
    Map<String, String> advice = nodeAdvice();
    JsonValue health = api.get("/_cluster/health?local=true");
    unassignedShards(health).ifPresent(message -> advice.put("shards", message));
    api
        .get("/_cluster/settings?master_timeout=1s&filter_path=persistent.archived")
        .at("persistent", "archived")
        .flatten()
        .keySet()
        .stream()
        .findFirst()
        .ifPresent(name ->
            advice.put(
                "archived",
                "An upgrade has archived the setting %s, which blocks changes of settings, and so backups and scale-ins. Remove it from spec.parameters if it is there, or else set archived.* to null with PUT _cluster/settings"
                    .formatted(name)));
    JsonValue blocks = blocks();
    CLUSTER_BLOCKS.forEach((id, setting) -> {
      if (blocks.fields("global").containsKey(id)) {
        advice.put(
            setting,
            "A block of the whole cluster refuses writes, and may hold up changes of parameters. To lift it, set %s to null with PUT _cluster/settings"
                .formatted(setting));
      }
    });
    describeIndices(blocks.fields("indices").keySet())
        .ifPresent(indices ->
            advice.put(
                "blocks",
                "Writes to %s are blocked by index.blocks.read_only_allow_delete. The server lifts the block when its nodes are below the high disk watermark again"
                    .formatted(indices)));
    describeIndices(indicesWith("index.translog.durability", "async"))
        .ifPresent(indices ->
            advice.put(
                "durability",
                "index.translog.durability is async for %s, so a crash can lose acknowledged writes. Set it to request"
                    .formatted(indices)));
    if (health.number("number_of_data_nodes") > 1) {
      Set<String> unreplicated = indicesWith("index.number_of_replicas", "0");
      unreplicated.removeAll(indicesWith("index.store.type", "snapshot"));
      describeIndices(unreplicated)
          .ifPresent(indices ->
              advice.put(
                  "replicas",
                  "index.number_of_replicas is 0 for %s, so a restart interrupts requests and a lost volume loses documents. Set it to 1"
                      .formatted(indices)));
    }
    return advice;
  }

  static Optional<String> heapPressure(JsonValue stats) {
    JsonValue oldGeneration = stats.at("jvm", "mem", "pools", "old");
    return oldGeneration.number("max_in_bytes") > 0
            && oldGeneration.number("used_in_bytes") * 100
                > oldGeneration.number("max_in_bytes") * HEAP_PRESSURE_PERCENT
        ? Optional.of(
            "Heap pressure is above %s%%, so requests may be rejected. Raise spec.resources.limits.memory, or reduce the number of shards"
                .formatted(HEAP_PRESSURE_PERCENT))
        : Optional.empty();
  }

  /**
   * Explains unassigned shards, unless a recovery will assign them, or they are replicas in a
   * cluster with a single data node.
   */
  private Optional<String> unassignedShards(JsonValue health) {
    boolean recovering =
        ClusterHealth.isRecovering(health) || health.number("delayed_unassigned_shards") > 0;
    boolean expected =
        health.text("status").equals("yellow") && health.number("number_of_data_nodes") == 1;
    return health.number("unassigned_shards") == 0 || recovering || expected
        ? Optional.empty()
        : Optional.of(
            "Cluster health is %s, because %s"
                .formatted(
                    health.text("status"), AllocationExplanation.ofUnassignedWithAdvice(api)));
  }

  JsonValue stats(String groups) {
    return api.get("/_nodes/_local/stats/" + groups).fields("nodes").values().stream()
        .findFirst()
        .orElse(JsonValue.MISSING);
  }

  Map<String, String> diskSettings() {
    JsonValue all =
        api.get(
            "/_cluster/settings?include_defaults=true&master_timeout=1s&filter_path=*.cluster.routing.allocation.disk");
    return ClusterSettings.merge(all);
  }

  /**
   * Returns the cluster-wide blocks and the flood-stage index blocks. Other index blocks are set on
   * purpose, by users and by lifecycle policies.
   */
  JsonValue blocks() {
    return api.get(
            "/_cluster/state/blocks?master_timeout=1s&filter_path=blocks.global,blocks.indices.*."
                + FLOOD_STAGE_BLOCK
                + ".retryable")
        .at("blocks");
  }

  private Set<String> indicesWith(String setting, String value) {
    return api
        .get(
            "/%s/_settings/%s?flat_settings=true&expand_wildcards=open,hidden"
                .formatted(USER_INDICES, setting))
        .fields()
        .entrySet()
        .stream()
        .filter(index -> index.getValue().text("settings", setting).equalsIgnoreCase(value))
        .map(Map.Entry::getKey)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static Optional<String> describeIndices(Set<String> indices) {
    return indices.stream()
        .findFirst()
        .map(first -> "index " + first + (indices.size() > 1 ? " and others" : ""));
  }
}
