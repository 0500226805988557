package io.upm.runtime.unit;

import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.IndexerResourceCache;
import io.upm.api.EngineContainer;
import io.upm.api.Unit;
import io.upm.api.UnitLabels;
import io.upm.api.UnitStatus;
import io.upm.runtime.agent.UnitKey;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.engine.EngineRegistry;
import io.upm.runtime.engine.SetRef;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Looks up Units and their engines in the informer cache of the {@link UnitReconciler}. It is empty
 * until that reconciler has started. Safe for concurrent use.
 */
public final class UnitIndex {
  private final EngineRegistry engines;
  private final List<Consumer<Unit>> listeners = new CopyOnWriteArrayList<>();
  private volatile @Nullable IndexerResourceCache<Unit> units;

  UnitIndex(EngineRegistry engines) {
    this.engines = engines;
  }

  void useCache(IndexerResourceCache<Unit> cache) {
    units = cache;
  }

  void notifyEngineChange(Unit unit) {
    listeners.forEach(listener -> listener.accept(unit));
  }

  Stream<Unit> all() {
    IndexerResourceCache<Unit> cache = units;
    return cache == null ? Stream.empty() : cache.list();
  }

  /** Returns a Unit from the cache. */
  public Optional<Unit> find(UnitKey unit) {
    IndexerResourceCache<Unit> cache = units;
    return cache == null
        ? Optional.empty()
        : cache.get(new ResourceID(unit.name(), unit.namespace()));
  }

  /** Returns the cached Units of a namespace. */
  public Stream<Unit> in(String namespace) {
    IndexerResourceCache<Unit> cache = units;
    return cache == null
        ? Stream.empty()
        : cache.list(namespace).filter(unit -> unit.getSpec() != null);
  }

  /** Returns the engine of the plugin version that applies to a Unit. */
  public Optional<Engine> engine(Unit unit) {
    return EngineContainer.of(unit)
        .flatMap(container ->
            engines.find(container.type(), UnitLabels.pluginVersion(unit), SetRef.of(unit)));
  }

  /** Calls the listener when a Unit's engine has started or stopped, or the Unit is deleted. */
  public void onEngineChange(Consumer<Unit> listener) {
    listeners.add(listener);
  }

  /** Returns the names of the sets whose backup folder another set uses too, by namespace. */
  public Map<String, Set<String>> setsWithSharedFolder() {
    return all()
        .filter(EngineAdvice::sharesBackupFolder)
        .collect(
            Collectors.groupingBy(
                unit -> unit.getMetadata().getNamespace(),
                Collectors.mapping(
                    unit -> UnitLabels.set(unit).orElse(unit.getMetadata().getName()),
                    Collectors.toSet())));
  }

  /** Counts the Units in each phase. */
  public Map<String, Long> phases() {
    IndexerResourceCache<Unit> cache = units;
    return cache == null
        ? Map.of()
        : cache.list().collect(Collectors.groupingBy(UnitIndex::phase, Collectors.counting()));
  }

  private static String phase(Unit unit) {
    return unit.getStatus() == null || unit.getStatus().phase() == null
        ? UnitStatus.Phase.PENDING.name()
        : unit.getStatus().phase().name();
  }
}
