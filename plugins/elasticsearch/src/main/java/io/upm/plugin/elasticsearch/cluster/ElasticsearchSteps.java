package io.upm.plugin.elasticsearch.cluster;

import io.upm.plugin.elasticsearch.client.ClusterSettings;
import io.upm.plugin.elasticsearch.client.LocalClusterState;
import io.upm.plugin.elasticsearch.client.RestApi;
import io.upm.plugin.elasticsearch.client.RestResponse;
import io.upm.plugin.elasticsearch.config.JsonValue;
import io.upm.plugin.kit.topology.NamesFact;
import io.upm.spi.PluginException;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Step;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Performs the steps of {@link NodeDrain}. */
final class ElasticsearchSteps {
  static final String EXCLUDE_SHARDS = "exclude-from-allocation";
  static final String EXCLUDE_VOTERS = "exclude-from-voting";
  static final String EXCLUDE_ABSENT_VOTERS = "exclude-absent-from-voting";

  /** Clears the voting exclusions, and adds those of the step's nodes again. */
  static final String CLEAR_VOTING_EXCLUSIONS = "clear-voting-exclusions";

  private static final String VOTING_EXCLUSIONS_PATH = "/_cluster/voting_config_exclusions?";
  private static final String LIMIT_SETTING = "cluster.max_voting_config_exclusions";
  private static final String DEFAULT_LIMIT = "10";

  private ElasticsearchSteps() {}

  static Decision decision(
      String kind, ClusterState clusterState, Set<String> nodes, String reason) {
    return new Decision.Perform(
        new Step(
            kind,
            clusterState.queriedUnit(),
            Map.of(
                "cluster", clusterState.uuid(),
                "nodes", String.join(",", new TreeSet<>(nodes))),
            reason));
  }

  static JsonValue perform(Step step, ElasticsearchClusterSpec spec, RestApi api) {
    if (!LocalClusterState.requireClusterUuid(api).equals(step.argument("cluster"))) {
      throw PluginException.retryable(
          "%s is not part of the cluster any more.".formatted(step.node()), null);
    }
    String nodes = step.argument("nodes");
    RestResponse response =
        switch (step.kind()) {
          case EXCLUDE_SHARDS ->
              new ClusterSettings(api).update(Map.of(spec.exclusionSetting(), nodes));
          case EXCLUDE_VOTERS -> excludeVoters(api, "node_names", nodes);
          case EXCLUDE_ABSENT_VOTERS -> excludeVoters(api, "node_ids", nodes);
          case CLEAR_VOTING_EXCLUSIONS -> {
            RestResponse cleared =
                api.send("DELETE", VOTING_EXCLUSIONS_PATH + "wait_for_removal=false");
            cleared.requireSuccess();
            yield nodes.isEmpty() ? cleared : excludeVoters(api, "node_names", nodes);
          }
          default -> throw new IllegalArgumentException("step " + step.kind());
        };
    return response.requireSuccess();
  }

  private static RestResponse excludeVoters(RestApi api, String parameter, String nodes) {
    String path =
        VOTING_EXCLUSIONS_PATH + "timeout=10s&" + parameter + "=" + RestApi.encodeSegment(nodes);
    RestResponse response = api.send("POST", path);
    if (response.isRefused() && response.error().contains(LIMIT_SETTING)) {
      // The server's limit would otherwise block a large scale-in for good.
      var settings = new ClusterSettings(api);
      int limit = Integer.parseInt(settings.read().getOrDefault(LIMIT_SETTING, DEFAULT_LIMIT));
      settings.set(LIMIT_SETTING, String.valueOf(limit + NamesFact.split(nodes).size()));
      return api.send("POST", path);
    }
    return response;
  }
}
