package io.upm.plugin.elasticsearch.cluster;

import io.upm.plugin.elasticsearch.client.ClusterSettings;
import io.upm.plugin.elasticsearch.client.LocalClusterState;
import io.upm.plugin.elasticsearch.client.RestApi;
import io.upm.plugin.elasticsearch.client.RestResponse;
import io.upm.plugin.elasticsearch.config.JsonValue;
import io.upm.spi.PluginException;
import io.upm.spi.topology.Step;
import java.util.Map;

/** Performs the steps of {@link NodeDrain}. */
final class ElasticsearchSteps {
  static final String EXCLUDE_SHARDS = "exclude-from-allocation";
  static final String EXCLUDE_VOTERS = "exclude-from-voting";
  static final String EXCLUDE_ABSENT_VOTERS = "exclude-absent-from-voting";
  static final String CLEAR_VOTING_EXCLUSIONS = "clear-voting-exclusions";

  private static final String VOTING_EXCLUSIONS_PATH = "/_cluster/voting_config_exclusions?";

  private ElasticsearchSteps() {}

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
          case EXCLUDE_VOTERS ->
              api.send(
                  "POST",
                  VOTING_EXCLUSIONS_PATH
                      + "timeout=10s&node_names="
                      + RestApi.encodeSegment(nodes));
          case EXCLUDE_ABSENT_VOTERS ->
              api.send(
                  "POST",
                  VOTING_EXCLUSIONS_PATH + "timeout=10s&node_ids=" + RestApi.encodeSegment(nodes));
          case CLEAR_VOTING_EXCLUSIONS ->
              api.send("DELETE", VOTING_EXCLUSIONS_PATH + "wait_for_removal=false");
          default -> throw new IllegalArgumentException("step " + step.kind());
        };
    return response.requireSuccess();
  }
}
