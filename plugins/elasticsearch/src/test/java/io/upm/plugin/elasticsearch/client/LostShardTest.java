package io.upm.plugin.elasticsearch.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.elasticsearch.config.JsonValue;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LostShardTest {
  private static Optional<String> advice(String decision, String storeOfSecondNode) {
    return LostShard.advice(
        JsonValue.parse(
            """
            {index: logs, shard: 2, primary: true, can_allocate: %s, node_allocation_decisions: [
              {node_name: search-0, store: {found: false}}, {node_name: search-1, store: %s}]}
            """
                .formatted(decision, storeOfSecondNode)));
  }

  @Test
  void prefersAStaleCopyToAnEmptyShard() {
    assertThat(advice("no_valid_shard_copy", "{in_sync: false, allocation_id: a}").orElseThrow())
        .startsWith("Start any data node that is down.")
        .contains(
            "its latest writes", "allocate_stale_primary", "\"shard\": 2, \"node\": \"search-1\"");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{found: false}",
        "{in_sync: true, allocation_id: a, store_exception: {type: corrupt_index_exception}}"
      })
  void offersAnEmptyShardIfNoCopyIsReadable(String store) {
    assertThat(advice("no_valid_shard_copy", store).orElseThrow())
        .contains("all its documents", "allocate_empty_primary");
  }

  @ParameterizedTest
  @ValueSource(strings = {"no", "awaiting_info", "throttled", "allocation_delayed"})
  void proposesNoLossWhileTheServerMayStillFindACopy(String decision) {
    assertThat(advice(decision, "{found: false}")).isEmpty();
  }
}
