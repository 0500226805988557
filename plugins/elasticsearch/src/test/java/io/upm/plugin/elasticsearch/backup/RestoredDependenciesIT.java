package io.upm.plugin.elasticsearch.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.elasticsearch.ContainerNode;
import io.upm.plugin.elasticsearch.client.RestApi;
import io.upm.testkit.engine.LocalImages;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Restores from a folder. The images here lack the ML plugin, so an index of the same name stands
 * in for the one with its master key.
 */
class RestoredDependenciesIT {
  private static final String SNAPSHOT = "/_snapshot/folder/first";
  private static final String KEY = "/" + InternalIndices.ML_CONFIG + "/_doc/master_key";

  @Test
  void aRestoreNamesAMissingPipelineAndBringsTheMasterKey() throws Exception {
    try (var node = new ContainerNode(new LocalImages("elasticsearch").all().getLast(), 1L << 30)) {
      node.start();
      RestApi api = node.awaitApi();
      Map<String, ?> pipeline = Map.of("processors", List.of());
      api.put("/_snapshot/folder", Map.of("type", "fs", "settings", Map.of("location", "all")));
      api.put(KEY, Map.of("key", "original"));
      api.put("/_ingest/pipeline/stamp", pipeline);
      api.put(
          "/shop",
          Map.of("settings", Map.of("default_pipeline", "stamp", "final_pipeline", "_none")));
      // As in OpenSearch, the snapshot has no feature states.
      api.put(
          SNAPSHOT + "?wait_for_completion=true",
          Map.of("indices", "shop," + InternalIndices.ML_CONFIG, "include_global_state", false));
      List.of("/shop", "/_ingest/pipeline/stamp").forEach(api::deleteIfExists);
      api.put(KEY, Map.of("key", "of the new cluster"));

      Set<String> replaced = InternalIndices.deleteReplaced(api, SNAPSHOT);
      List<String> restored =
          restore(
              api, InternalIndices.excludeFrom(Map.of("indices", "*"), api, SNAPSHOT, replaced));

      assertThat(api.get(KEY).text("_source", "key")).isEqualTo("original");
      assertThat(MissingDependencies.find(api, restored).resultValues())
          .isEqualTo(Map.of("missingPipelines", "stamp"));
      api.put("/_ingest/pipeline/stamp", pipeline);
      assertThat(MissingDependencies.find(api, restored).describe()).isEmpty();
    }
  }

  private static List<String> restore(RestApi api, Map<String, String> request) {
    return api.send("POST", SNAPSHOT + "/_restore?wait_for_completion=true", request)
        .requireSuccess()
        .texts("snapshot", "indices");
  }
}
