package io.upm.hub.fleet;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.upm.api.EngineEdition;
import io.upm.api.EngineResource;
import io.upm.api.EngineSpec;
import io.upm.hub.api.HubJson;
import io.upm.link.FeedItem;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/** Reads Engine objects. They are large, so only those that were used last are kept. */
public final class EngineCatalog {
  private static final int CACHED_ENGINES = 24;

  private record CachedEngine(EngineSpec spec, List<EngineEdition> editions) {}

  private final LinkedHashMap<String, CachedEngine> cache =
      new LinkedHashMap<>(CACHED_ENGINES, 0.75f, /* accessOrder= */ true);

  /**
   * Returns the engine of this type.
   *
   * @param pluginVersion empty for the active one
   */
  public Optional<EngineSpec> find(UserCluster cluster, String type, String pluginVersion) {
    return findCached(cluster, type, pluginVersion).map(CachedEngine::spec);
  }

  /** Returns the editions of an engine that have their own versions. */
  public List<EngineEdition> editions(UserCluster cluster, EngineSpec engine) {
    return findCached(cluster, engine.type(), engine.plugin().version())
        .map(CachedEngine::editions)
        .orElse(List.of());
  }

  private Optional<CachedEngine> findCached(
      UserCluster cluster, String type, String pluginVersion) {
    return cluster.cluster().engines().entrySet().stream()
        .filter(entry -> entry.getValue().type().equalsIgnoreCase(type))
        .filter(entry ->
            pluginVersion.isEmpty()
                ? entry.getValue().active()
                : entry.getValue().pluginVersion().equals(pluginVersion))
        .findFirst()
        .flatMap(entry -> read(cluster, entry.getKey(), entry.getValue()));
  }

  /** Returns the engines of the active plugins. */
  public List<EngineSpec> active(UserCluster cluster) {
    return ClusterFleet.inParallel(
            cluster.cluster().engines().entrySet().stream()
                .filter(entry -> entry.getValue().active())
                .toList(),
            entry -> read(cluster, entry.getKey(), entry.getValue()))
        .stream()
        .flatMap(Optional::stream)
        .map(CachedEngine::spec)
        .sorted(Comparator.comparing(EngineSpec::type))
        .toList();
  }

  private Optional<CachedEngine> read(
      UserCluster cluster, String name, FeedItem.EngineSummary summary) {
    String key = String.join("/", cluster.name(), name, summary.resourceVersion());
    synchronized (cache) {
      if (cache.containsKey(key)) {
        return Optional.of(cache.get(key));
      }
    }
    Optional<CachedEngine> engine =
        cluster
            .findJson(ResourcePath.of(EngineResource.class).object("", name))
            .map(json ->
                new CachedEngine(
                    HubJson.MAPPER.convertValue(json.path("spec"), EngineSpec.class),
                    editionsOf(json)));
    synchronized (cache) {
      engine.ifPresent(found -> cache.put(key, found));
      if (cache.size() > CACHED_ENGINES) {
        cache.pollFirstEntry();
      }
    }
    return engine;
  }

  private static List<EngineEdition> editionsOf(JsonNode engine) {
    String json = engine.at("/metadata/annotations").path(EngineEdition.ANNOTATION).asText("[]");
    try {
      return List.of(HubJson.MAPPER.readValue(json, EngineEdition[].class));
    } catch (JsonProcessingException e) {
      // The runtime restores an annotation that someone has edited.
      return List.of();
    }
  }
}
