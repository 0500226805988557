package io.upm.hub.fleet;

import io.upm.api.EngineResource;
import io.upm.api.EngineSpec;
import io.upm.link.FeedItem;
import io.upm.operations.planner.KnownEngine;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/** Reads Engine objects. They are large, so only those that were used last are kept. */
public final class EngineCatalog {
  private static final int CACHED_ENGINES = 24;

  private final LinkedHashMap<String, KnownEngine> cache =
      new LinkedHashMap<>(CACHED_ENGINES, 0.75f, /* accessOrder= */ true);

  /**
   * Returns the engine of this type.
   *
   * @param pluginVersion empty for the active one
   */
  public Optional<EngineSpec> find(UserCluster cluster, String type, String pluginVersion) {
    return describe(cluster, type, pluginVersion).map(KnownEngine::spec);
  }

  /** Like {@link #find}, with the editions. */
  public Optional<KnownEngine> describe(UserCluster cluster, String type, String pluginVersion) {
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
        .map(KnownEngine::spec)
        .sorted(Comparator.comparing(EngineSpec::type))
        .toList();
  }

  private Optional<KnownEngine> read(
      UserCluster cluster, String name, FeedItem.EngineSummary summary) {
    String key = String.join("/", cluster.name(), name, summary.resourceVersion());
    synchronized (cache) {
      if (cache.containsKey(key)) {
        return Optional.of(cache.get(key));
      }
    }
    Optional<KnownEngine> engine =
        cluster
            .findJson(ResourcePath.of(EngineResource.class).object("", name))
            .map(KnownEngine::of);
    synchronized (cache) {
      engine.ifPresent(found -> cache.put(key, found));
      if (cache.size() > CACHED_ENGINES) {
        cache.pollFirstEntry();
      }
    }
    return engine;
  }
}
