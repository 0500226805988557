package io.upm.plugin.elasticsearch.backup;

import io.upm.plugin.elasticsearch.client.RestApi;
import io.upm.plugin.elasticsearch.client.RestResponse;
import io.upm.plugin.elasticsearch.config.JsonValue;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What restored indices need and the cluster lacks. Pipelines and templates are global state, which
 * a restore of selected indices omits.
 *
 * @param pipelines the missing ingest pipelines
 * @param streamsWithoutTemplate the data streams that no index template matches
 * @param detachedIndices the backing indices that belong to no data stream
 */
record MissingDependencies(
    SortedSet<String> pipelines,
    SortedSet<String> streamsWithoutTemplate,
    SortedSet<String> detachedIndices) {
  private static final int MAX_NAMES = 10;

  static MissingDependencies find(RestApi api, Collection<String> restored) {
    Set<String> indices = new HashSet<>(restored);
    var detached = new TreeSet<String>();
    // A renamed backing index may have a prefix.
    indices.stream().filter(name -> name.matches(".*\\.ds-.+-\\d{6,}")).forEach(detached::add);
    var withoutTemplate = new TreeSet<String>();
    for (JsonValue stream :
        api.get("/_resolve/index/*?expand_wildcards=all&filter_path=data_streams")
            .items("data_streams")) {
      List<String> backing = stream.texts("backing_indices");
      backing.forEach(detached::remove);
      if (backing.stream().anyMatch(indices::contains) && lacksTemplate(api, stream.text("name"))) {
        withoutTemplate.add(stream.text("name"));
      }
    }
    return new MissingDependencies(missingPipelines(api, indices), withoutTemplate, detached);
  }

  /** A server without the module data-streams refuses the request. */
  private static boolean lacksTemplate(RestApi api, String stream) {
    RestResponse response = api.send("GET", "/_data_stream/" + RestApi.encodeSegment(stream));
    return !response.isRefused()
        && response.requireSuccess().items("data_streams").stream()
            .anyMatch(one -> one.text("template").isEmpty());
  }

  /** Includes the pipelines that existing ones call. */
  private static SortedSet<String> missingPipelines(RestApi api, Set<String> indices) {
    var needed = new ArrayDeque<String>();
    api.get(
            "/_all/_settings/index.default_pipeline,index.final_pipeline?expand_wildcards=all&flat_settings=true")
        .fields()
        .forEach((name, index) -> {
          if (indices.contains(name)) {
            needed.addAll(index.at("settings").flatten().values());
          }
        });
    var missing = new TreeSet<String>();
    var seen = new HashSet<>(Set.of("_none", ""));
    while (!needed.isEmpty()) {
      String name = needed.pop();
      // Mustache in a name is resolved for each document.
      if (seen.add(name) && !name.contains("{{")) {
        RestResponse response = api.send("GET", "/_ingest/pipeline/" + RestApi.encodeSegment(name));
        if (response.isNotFound()) {
          missing.add(name);
          continue;
        }
        response.requireSuccess().items(name, "processors").stream()
            .filter(
                processor -> !processor.text("pipeline", "ignore_missing_pipeline").equals("true"))
            .forEach(processor -> needed.add(processor.text("pipeline", "name")));
      }
    }
    return missing;
  }

  /** Returns the values for an action's result. */
  Map<String, String> resultValues() {
    var values =
        new TreeMap<>(
            Map.of(
                "missingPipelines", list(pipelines),
                "streamsWithoutTemplate", list(streamsWithoutTemplate),
                "detachedIndices", list(detachedIndices)));
    values.values().removeIf(String::isEmpty);
    return values;
  }

  /** Returns what fails and what to do; empty if nothing is missing. */
  Optional<String> describe() {
    var sentences = new ArrayList<String>();
    if (!pipelines.isEmpty()) {
      sentences.add(
          "Writes fail, because these ingest pipelines are missing: %s."
              .formatted(list(pipelines)));
    }
    if (!streamsWithoutTemplate.isEmpty()) {
      sentences.add(
          "These data streams can't roll over, because no index template matches them: %s."
              .formatted(list(streamsWithoutTemplate)));
    }
    if (!sentences.isEmpty()) {
      sentences.add(
          "Create what is missing. To get the backup's pipelines and templates, restore into a new set with includeGlobalState: \"true\" in spec.restoreFrom.parameters.");
    }
    if (!detachedIndices.isEmpty()) {
      sentences.add(
          "Searches of a data stream miss these backing indices, which belong to none: %s. Reindex and delete them, or restore the whole stream."
              .formatted(list(detachedIndices)));
    }
    return sentences.stream().reduce((first, next) -> first + " " + next);
  }

  private static String list(SortedSet<String> names) {
    return String.join(", ", names.stream().limit(MAX_NAMES).toList())
        + (names.size() > MAX_NAMES ? " and %d more".formatted(names.size() - MAX_NAMES) : "");
  }
}
