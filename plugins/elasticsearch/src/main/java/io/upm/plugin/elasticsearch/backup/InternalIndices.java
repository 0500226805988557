package io.upm.plugin.elasticsearch.backup;

import io.upm.plugin.elasticsearch.client.RestApi;
import io.upm.plugin.elasticsearch.config.JsonValue;
import io.upm.spi.PluginException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Recognizes the indices and data streams that a server creates for itself, even in a new cluster.
 */
final class InternalIndices {
  /** It has the key with which OpenSearch's ML plugin encrypts the credentials of connectors. */
  static final String ML_CONFIG = ".plugins-ml-config";

  private static final String SECURITY = ".opendistro_security";

  private InternalIndices() {}

  /**
   * Deletes the indices that the plugins of a new OpenSearch cluster have created, if the snapshot
   * has the original's. The cluster must not have served clients.
   *
   * @return their names
   */
  static Set<String> deleteReplaced(RestApi api, String snapshotPath) {
    var replaced =
        new TreeSet<>(api.get(snapshotPath).items("snapshots").getFirst().texts("indices"));
    replaced.removeIf(
        name -> !name.startsWith(".") || name.startsWith(".ds-") || name.equals(SECURITY));
    replaced.retainAll(new TreeSet<>(CheckIndices.listIndices(api)));
    replaced.forEach(name -> api.deleteIfExists("/" + RestApi.encodeSegment(name)));
    return replaced;
  }

  static boolean isInternal(String name) {
    return name.replaceFirst("^\\.ds-", "")
        .matches("(\\.|ilm-history-|security-auditlog-|top_queries-).*");
  }

  /**
   * Returns the restore request with exclusions for the internal indices that this cluster already
   * has. The restore would fail if a wildcard matched one of them.
   *
   * @param replaced never excluded. If a plugin has recreated one, the restore is refused and tried
   *     again
   */
  static Map<String, String> excludeFrom(
      Map<String, String> request, RestApi api, String snapshotPath, Set<String> replaced) {
    if (!request.getOrDefault("indices", "").matches("-.*|.*\\*.*")) {
      return request;
    }
    JsonValue live =
        api.get(
            "/_resolve/index/*?expand_wildcards=open,hidden&filter_path=indices.name,data_streams.name,data_streams.backing_indices");
    var changed = new TreeMap<>(request);
    exclusions(request, live, api.get(snapshotPath).items("snapshots").getFirst()).stream()
        .filter(name -> !replaced.contains(name))
        .forEach(name -> changed.merge("indices", ",-" + name, String::concat));
    return changed;
  }

  /** Returns the names and patterns to exclude, given the cluster's open indices and streams. */
  static Set<String> exclusions(Map<String, String> request, JsonValue live, JsonValue snapshot) {
    Predicate<String> conflicts =
        name -> isInternal(name) && RestoreSelection.targetName(request, name).equals(name);
    Set<String> open =
        live.items("indices").stream().map(index -> index.text("name")).collect(Collectors.toSet());
    var excluded = new TreeSet<String>();
    snapshot.texts("indices").stream()
        .filter(name -> (open.contains(name) && conflicts.test(name)) || name.equals(SECURITY))
        .forEach(excluded::add);
    for (JsonValue stream : live.items("data_streams")) {
      String name = stream.text("name");
      if (conflicts.test(name) && snapshot.texts("data_streams").contains(name)) {
        excluded.add(patternForOnly(name, snapshot));
        // The stream's own indices were handled above: a closed one must be restored again.
        backingIndices(name, snapshot)
            .filter(index -> !stream.texts("backing_indices").contains(index))
            .forEach(excluded::add);
      }
    }
    // Elasticsearch restores system indices as feature states, and refuses their names.
    snapshot
        .items("feature_states")
        .forEach(feature -> feature.texts("indices").forEach(excluded::remove));
    return excluded;
  }

  private static Stream<String> backingIndices(String stream, JsonValue snapshot) {
    var names =
        Pattern.compile(
            "\\.[df]s-" + Pattern.quote(stream) + "(-\\d{4}\\.\\d\\d\\.\\d\\d)?-\\d{6,}");
    return snapshot.texts("indices").stream().filter(names.asMatchPredicate());
  }

  /**
   * Returns a wildcard pattern that matches a data stream and nothing else in the snapshot. The
   * server looks up an exclusion without a wildcard among the indices, and fails if there is none.
   */
  private static String patternForOnly(String stream, JsonValue snapshot) {
    List<String> longerNames =
        Stream.concat(snapshot.texts("indices").stream(), snapshot.texts("data_streams").stream())
            .filter(name -> name.length() > stream.length())
            .toList();
    for (int split = stream.length(); split >= 0; split--) {
      String prefix = stream.substring(0, split);
      String suffix = stream.substring(split);
      if (longerNames.stream()
          .noneMatch(name -> name.startsWith(prefix) && name.endsWith(suffix))) {
        return prefix + "*" + suffix;
      }
    }
    throw PluginException.user(
        "The data stream %s exists and can't be left out. List the indices to restore without wildcards."
            .formatted(stream));
  }
}
