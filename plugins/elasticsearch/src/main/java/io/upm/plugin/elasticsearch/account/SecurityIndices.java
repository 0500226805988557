package io.upm.plugin.elasticsearch.account;

import io.upm.plugin.elasticsearch.client.RestApi;
import io.upm.plugin.elasticsearch.config.JsonValue;
import io.upm.spi.engine.EngineVersion;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Keeps a copy of the security indices on every data node. They have only two copies by default, so
 * two lost volumes could lose all users, roles and API keys.
 *
 * <p>An index can only be configured after the server has created it, which happens at its first
 * use.
 */
public record SecurityIndices(RestApi api) {
  private static final String PATH = "/_security/settings";
  private static final String AUTO_EXPAND = "index.auto_expand_replicas";
  private static final String SERVER_DEFAULT = "0-1";

  /** Elasticsearch 7 has no API for this, and OpenSearch has a copy on every node by default. */
  public static boolean areConfigurable(EngineVersion version) {
    return !version.before("8");
  }

  /** Changes the indices that still have the server's default, and keeps any other value. */
  public void replicateToAllNodes() {
    Map<String, ?> changes = changesFor(api.get(PATH));
    if (!changes.isEmpty()) {
      api.put(PATH, changes);
    }
  }

  static Map<String, Map<String, String>> changesFor(JsonValue settings) {
    return settings.fields().entrySet().stream()
        .filter(index -> SERVER_DEFAULT.equals(index.getValue().flatten().get(AUTO_EXPAND)))
        .collect(Collectors.toMap(Map.Entry::getKey, _ -> Map.of(AUTO_EXPAND, "0-all")));
  }
}
