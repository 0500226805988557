package io.upm.runtime.topology.catalog;

import io.upm.host.plugin.PluginDrainedException;
import io.upm.host.plugin.PluginFault;
import io.upm.host.plugin.PluginObject;
import io.upm.runtime.engine.PluginDirectory;
import io.upm.runtime.engine.PluginEngine;
import io.upm.runtime.engine.SetRef;
import io.upm.spi.PluginException;
import io.upm.spi.Problem;
import io.upm.spi.RuntimeContext;
import io.upm.spi.topology.TopologyManager;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The topology managers of all active plugins, by kind. It follows the plugin directory, and
 * readers always see a complete snapshot. A plugin that fails to list its topologies doesn't affect
 * the others.
 */
public final class TopologyCatalog {
  private static final Logger LOG = LoggerFactory.getLogger(TopologyCatalog.class);

  private final PluginDirectory plugins;
  private final RuntimeContext context;
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
  private final ReentrantLock refreshing = new ReentrantLock();
  private volatile Map<String, ManagedTopology> byKind = Map.of();
  private volatile Map<String, ManagedTopology> canaries = Map.of();
  private final Map<String, ManagedTopology> fallbacks = new ConcurrentHashMap<>();

  public TopologyCatalog(PluginDirectory plugins, InstantSource clock) {
    this.plugins = plugins;
    var utc = clock.withZone(ZoneOffset.UTC);
    this.context = () -> utc;
    plugins.onChange(engine -> refresh());
    refresh();
  }

  Optional<ManagedTopology> find(String kind) {
    return Optional.ofNullable(byKind.get(kind));
  }

  public Map<String, ManagedTopology> all() {
    return byKind;
  }

  /** Returns an engine's managers, in the plugin version that applies to the object. */
  public List<ManagedTopology> ofEngine(String engine, ObjectKey key) {
    return byKind.values().stream()
        .filter(topology -> topology.engine().descriptor().engine().equals(engine))
        .map(topology -> versionFor(topology, key))
        .toList();
  }

  /** Returns the canary's manager if the object's UnitSet is in the canary, else the active one. */
  public ManagedTopology versionFor(ManagedTopology active, ObjectKey key) {
    String engine = active.engine().descriptor().engine();
    return canary(active.kind().name())
        .filter(topology -> plugins.isCanaryFor(engine, new SetRef(key.namespace(), key.name())))
        .orElse(active);
  }

  /** Returns the manager of the kind's canary version, or empty if there is no canary. */
  public Optional<ManagedTopology> canary(String kind) {
    return Optional.ofNullable(canaries.get(kind));
  }

  /** Whether a manager's version is neither active nor a canary any more. */
  public boolean isReplaced(ManagedTopology topology) {
    return plugins.engines().stream()
        .flatMap(engine -> Stream.concat(Stream.of(engine), engine.canaryEngine().stream()))
        .noneMatch(engine -> engine.plugin().equals(topology.plugin()));
  }

  public boolean isOnProbation(ManagedTopology topology) {
    return plugins.fallbacks().isOnProbation(topology.plugin());
  }

  /** Returns the previous version of a manager on probation, if it understands the whole spec. */
  public Optional<ManagedTopology> fallback(ManagedTopology candidate, Map<String, Object> spec) {
    return plugins
        .fallbacks()
        .load(candidate.engine())
        .flatMap(engine -> {
          topologies(engine, fallbacks).forEach(one -> fallbacks.put(one.kind().name(), one));
          return Optional.ofNullable(fallbacks.get(candidate.kind().name()))
              .filter(one -> one.engine() == engine);
        })
        .filter(previous -> check(previous, spec).isEmpty());
  }

  public void onChange(Runnable listener) {
    listeners.add(listener);
  }

  /** Returns the problems of a spec, or empty if no plugin provides the kind. */
  public Optional<List<Problem>> check(String kind, Map<String, Object> spec) {
    return find(kind).map(topology -> check(topology, spec));
  }

  static List<Problem> check(ManagedTopology topology, Map<String, ?> spec) {
    // The rules run in spite of unknown fields, because admission allows those that are stored.
    return Stream.concat(
            topology.readStrictly(spec).problems().stream(),
            topology.read(spec).value().map(topology::validate).orElse(List.of()).stream())
        .toList();
  }

  private void refresh() {
    refreshing.lock();
    try {
      Map<String, ManagedTopology> before = byKind;
      Map<String, ManagedTopology> previousCanaries = canaries;
      var next = new TreeMap<String, ManagedTopology>();
      var nextCanaries = new TreeMap<String, ManagedTopology>();
      for (PluginEngine engine : plugins.engines()) {
        for (ManagedTopology topology : topologies(engine, before)) {
          ManagedTopology other = next.putIfAbsent(topology.kind().name(), topology);
          if (other != null) {
            LOG.warn(
                "ignoring kind {} of plugin {}, because plugin {} already provides it",
                topology.kind().name(),
                topology.plugin(),
                other.plugin());
          }
        }
      }
      // Only for kinds that are already managed. A canary's new kinds start when it becomes active.
      plugins.engines().stream()
          .flatMap(engine -> engine.canaryEngine().stream())
          .flatMap(engine -> topologies(engine, previousCanaries).stream())
          .filter(topology -> next.containsKey(topology.kind().name()))
          .forEach(topology -> nextCanaries.put(topology.kind().name(), topology));
      canaries = Map.copyOf(nextCanaries);
      byKind = Map.copyOf(next);
    } finally {
      refreshing.unlock();
    }
    listeners.forEach(Runnable::run);
  }

  private List<ManagedTopology> topologies(
      PluginEngine engine, Map<String, ManagedTopology> before) {
    List<ManagedTopology> known =
        before.values().stream().filter(topology -> topology.engine() == engine).toList();
    if (!known.isEmpty()) {
      return known;
    }
    try {
      PluginObject<List<TopologyManager<?, ?>>> managers =
          engine.loaded().hold("topologies", plugin -> List.copyOf(plugin.topologies(context)));
      int count = managers.call("topologies", List::size);
      var topologies = new ArrayList<ManagedTopology>();
      for (int index = 0; index < count; index++) {
        topologies.add(new ManagedTopology(engine, managers, index));
      }
      return topologies;
    } catch (PluginFault | PluginException | PluginDrainedException e) {
      LOG.error("plugin {} failed to list its topologies", engine.plugin(), e);
      return List.of();
    }
  }
}
