package io.upm.plugin.elasticsearch.backup;

import io.upm.plugin.elasticsearch.client.RestApi;
import io.upm.plugin.elasticsearch.config.JsonValue;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Recognizes the indices and data streams that a server creates for itself, even in a new cluster.
 */
final class InternalIndices {
  private InternalIndices() {}

  static boolean isInternal(String name) {
    return name.replaceFirst("^\\.ds-", "")
        .matches("(\\.|ilm-history-|security-auditlog-|top_queries-).*");
  }

  /**
   * Returns the restore request with exclusions for the internal indices that this cluster already
   * has. The restore would fail if a wildcard matched one of them.
   */
  static Map<String, String> excludeFrom(
      Map<String, String> request, RestApi api, String snapshotPath) {
    if (!request.getOrDefault("indices", "").matches("-.*|.*\\*.*")) {
      return request;
    }
    JsonValue resolved =
        api.get(
            "/_resolve/index/*?expand_wildcards=open,hidden&filter_path=indices.name,data_streams.name");
    Set<String> existing =
        Stream.of("indices", "data_streams")
            .flatMap(kind -> resolved.items(kind).stream())
            .map(item -> item.text("name"))
            .collect(Collectors.toCollection(HashSet::new));
    JsonValue snapshot = api.get(snapshotPath).items("snapshots").getFirst();
    // Elasticsearch restores system indices as feature states, and refuses their names.
    snapshot
        .items("feature_states")
        .forEach(feature -> feature.texts("indices").forEach(existing::remove));
    if (request.containsKey("rename_pattern")) {
      existing.removeIf(name -> !RestoreSelection.targetName(request, name).equals(name));
    }
    var changed = new TreeMap<>(request);
    Stream.of("indices", "data_streams")
        .flatMap(kind -> snapshot.texts(kind).stream())
        .filter(name ->
            isInternal(name) && (existing.contains(name) || name.equals(".opendistro_security")))
        .forEach(name -> changed.merge("indices", ",-" + name, String::concat));
    return changed;
  }
}
