package io.upm.plugin.elasticsearch.backup;

import io.upm.plugin.elasticsearch.client.RestApi;
import io.upm.plugin.elasticsearch.config.JsonValue;
import java.util.List;
import java.util.Optional;

/** Counts the shards of the running restores. A shard is done when it has succeeded or failed. */
record RestoreProgress(long done, long total) {
  /** Returns empty if no restore is running. */
  static Optional<RestoreProgress> read(RestApi api) {
    List<JsonValue> shards =
        api
            .get("/_cluster/state/customs?filter_path=restore.snapshots.shards.state")
            .items("restore", "snapshots")
            .stream()
            .flatMap(restore -> restore.items("shards").stream())
            .toList();
    return shards.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new RestoreProgress(
                shards.stream()
                    .filter(shard -> shard.text("state").matches("SUCCESS|FAILURE"))
                    .count(),
                shards.size()));
  }
}
