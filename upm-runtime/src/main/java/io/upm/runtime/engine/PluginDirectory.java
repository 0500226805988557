package io.upm.runtime.engine;

import io.upm.host.archive.PluginArchive;
import io.upm.host.archive.PluginKey;
import io.upm.host.plugin.Containment;
import io.upm.host.plugin.LoadedPlugin;
import io.upm.host.plugin.PluginHost;
import io.upm.host.plugin.PluginLoadException;
import io.upm.host.plugin.PluginPhase;
import io.upm.spi.EnginePlugin;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The registry of engines from the bundled plugin archives and from those that Plugin objects
 * install. {@link ActivationOrder} decides which build is active. A rejected archive does not
 * affect the others, and is reported in {@link #states()}.
 */
public final class PluginDirectory implements EngineRegistry, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PluginDirectory.class);

  /** Long enough for several garbage collections. */
  private static final Duration RECLAIM_TIMEOUT = Duration.ofSeconds(60);

  /** The immutable state that readers see. */
  private record Snapshot(Map<String, PluginEngine> engines, List<PluginState> states) {}

  private final Path directory;
  private final ImageOverrides images;
  private final PluginHost host;
  private final RetiredPlugins retired;
  private final CircuitBreakers breakers = new CircuitBreakers();
  private final List<Consumer<String>> listeners = new CopyOnWriteArrayList<>();
  private final List<Runnable> loadListeners = new CopyOnWriteArrayList<>();
  private final ReentrantLock scanning = new ReentrantLock();
  private final Map<String, PluginInstallation> installed = new TreeMap<>();
  private final FallbackVersions fallbacks = new FallbackVersions(this::retireIfInactive);
  private volatile Function<PluginKey, Optional<Path>> storedArchives = _ -> Optional.empty();
  private BuiltInPlugins builtIn = BuiltInPlugins.NONE;
  private volatile Function<SetRef, Optional<Map<String, String>>> labels = set -> Optional.empty();
  private volatile Snapshot snapshot = new Snapshot(Map.of(), List.of());

  /**
   * Loads the plugins in the directory.
   *
   * @param directory contains the archives; a missing directory counts as empty
   * @param work where archives are unpacked; used only by this object
   */
  public PluginDirectory(Path directory, Path work, ImageOverrides images) {
    this(directory, images, host(work));
    rescan();
  }

  private PluginDirectory(Path directory, ImageOverrides images, PluginHost host) {
    this.directory = directory;
    this.images = images;
    this.host = host;
    this.retired = new RetiredPlugins(host, RECLAIM_TIMEOUT);
  }

  private static PluginHost host(Path work) {
    return new PluginHost(work, EnginePlugin.SPI_VERSION, Optional.of(Containment.SHARED));
  }

  /**
   * Returns a separate registry with the same image overrides, in which only this build is loaded.
   * The caller closes it.
   *
   * @param pluginImages the {@code spec.images} of the build's Plugin object
   * @param work where the build is unpacked; used only by the result
   */
  public PluginDirectory isolated(
      PluginArchive build, Map<String, String> pluginImages, Path work) {
    var isolated = new PluginDirectory(directory, images, host(work));
    isolated.install(build.key().id(), PluginInstallation.of(build, pluginImages));
    return isolated;
  }

  /**
   * Reads the directory again. New plugins become active, and missing ones are retired once their
   * running calls have finished. If the directory cannot be read, nothing changes.
   */
  public void rescan() {
    scanning.lock();
    Set<String> changed;
    try {
      builtIn = BuiltInPlugins.read(directory);
      changed = refreshSnapshot();
      if (snapshot.engines().isEmpty()) {
        LOG.warn(
            "no plugin in {}: no engine is available until \"upm plugin install\" adds one",
            directory);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the plugin directory " + directory, e);
    } finally {
      scanning.unlock();
    }
    notifyListeners(changed);
  }

  /** Activates the builds of a Plugin object. Does nothing if they are active already. */
  public void install(String id, PluginInstallation installation) {
    replace(id, Optional.of(installation));
  }

  /** Reactivates the bundled build of a plugin, if there is one. */
  public void uninstall(String id) {
    replace(id, Optional.empty());
  }

  private void replace(String id, Optional<PluginInstallation> next) {
    scanning.lock();
    Set<String> changed = Set.of();
    try {
      if (!sameBuilds(Optional.ofNullable(installed.get(id)), next)) {
        next.ifPresentOrElse(one -> installed.put(id, one), () -> installed.remove(id));
        changed = refreshSnapshot();
      }
    } finally {
      scanning.unlock();
    }
    notifyListeners(changed);
  }

  private static boolean sameBuilds(
      Optional<PluginInstallation> one, Optional<PluginInstallation> other) {
    return one.map(PluginInstallation::serving).equals(other.map(PluginInstallation::serving))
        && one.map(PluginInstallation::keys).equals(other.map(PluginInstallation::keys))
        && one.map(PluginInstallation::images).equals(other.map(PluginInstallation::images))
        && one.flatMap(PluginInstallation::canary)
            .equals(other.flatMap(PluginInstallation::canary));
  }

  private void notifyListeners(Set<String> changed) {
    changed.forEach(engine -> listeners.forEach(listener -> listener.accept(engine)));
  }

  /** Recomputes the active builds, and returns the engines that have changed. */
  private Set<String> refreshSnapshot() {
    Snapshot before = snapshot;
    Snapshot after = buildSnapshot(before);
    snapshot = after;
    after.states().stream()
        .filter(state -> !state.problem().isEmpty())
        .filter(state -> !before.states().contains(state))
        .forEach(state -> LOG.warn("plugin {} is not active: {}", state.file(), state.problem()));
    Retirement.between(before.engines().values(), after.engines().values()).forEach(retired::add);
    return changedEngines(before, after);
  }

  @Override
  public Optional<Engine> find(String type) {
    return Optional.ofNullable(snapshot.engines().get(type));
  }

  @Override
  public Optional<Engine> find(String type, String pluginVersion, SetRef set) {
    Optional<Engine> canaryBuild =
        pluginVersion.isEmpty() && isCanaryFor(type, set)
            ? Optional.ofNullable(snapshot.engines().get(type))
                .flatMap(PluginEngine::canaryEngine)
                .map(e -> e)
            : Optional.empty();
    return canaryBuild.or(() -> find(type, pluginVersion));
  }

  /** Returns whether a set gets the canary version of its plugin. */
  public boolean isCanaryFor(String type, SetRef set) {
    return Optional.ofNullable(snapshot.engines().get(type))
        .flatMap(PluginEngine::canary)
        .filter(canary ->
            labels
                .apply(set)
                .filter(setLabels -> canary.rule().selects(set, setLabels))
                .isPresent())
        .isPresent();
  }

  /**
   * Sets the function that looks up a UnitSet's labels for canary selection. It returns empty for a
   * set that does not exist or pins a plugin version.
   */
  public void setLabelLookup(Function<SetRef, Optional<Map<String, String>>> source) {
    labels = source;
  }

  /** Sets the function that answers {@link #storedArchive}. */
  public void setArchiveLookup(Function<PluginKey, Optional<Path>> source) {
    storedArchives = source;
  }

  @Override
  public Optional<Path> storedArchive(PluginKey plugin) {
    return storedArchives.apply(plugin);
  }

  public FallbackVersions fallbacks() {
    return fallbacks;
  }

  private void retireIfInactive(PluginEngine build) {
    if (build.loaded().phase() == PluginPhase.ACTIVE
        && engines().stream().noneMatch(engine -> engine.plugin().equals(build.plugin()))) {
      retired.add(build.loaded());
    }
  }

  @Override
  public List<Engine> all() {
    return List.copyOf(snapshot.engines().values());
  }

  @Override
  public void onChange(Consumer<String> listener) {
    listeners.add(listener);
  }

  /** Calls the listener when a retired plugin enters a new phase. */
  public void onRetirement(Consumer<PluginKey> listener) {
    retired.onChange(listener);
  }

  /** Calls the listener when a plugin's misbehavior may have changed. */
  public void onMisbehavior(Consumer<PluginKey> listener) {
    host.onMisbehavior(listener);
  }

  /** Calls the listener when a build's circuit breaker trips. */
  public void onTrip(Consumer<PluginKey> listener) {
    breakers.onTrip(listener);
  }

  /** Returns a build's circuit breaker. */
  public CircuitBreaker breaker(PluginKey key) {
    return breakers.of(key);
  }

  /** Returns the bundled build of a plugin that would be active without a Plugin object. */
  public Optional<PluginKey> builtIn(String id) {
    scanning.lock();
    try {
      return builtIn.of(id).stream().map(CandidateBuild::key).min(ActivationOrder.NEWEST_FIRST);
    } finally {
      scanning.unlock();
    }
  }

  /** Returns the engines with their plugins. */
  public List<PluginEngine> engines() {
    return List.copyOf(snapshot.engines().values());
  }

  /**
   * Returns the active version of each plugin, and the other versions that are in memory for a
   * canary or for UnitSets that pin them. It loads nothing.
   */
  public List<LoadedVersion> loadedVersions() {
    var versions = new ArrayList<LoadedVersion>();
    for (PluginEngine engine : snapshot.engines().values()) {
      PluginVersions siblings = engine.siblings();
      versions.add(
          new LoadedVersion(
              engine.loaded(),
              true,
              siblings.isBundled(engine.plugin()),
              images.defaultVersions()));
      siblings.inMemory().stream()
          .filter(other -> !other.key().version().equals(engine.plugin().version()))
          .forEach(other ->
              versions.add(
                  new LoadedVersion(
                      other, false, siblings.isBundled(other.key()), images.defaultVersions())));
    }
    return versions;
  }

  /** Calls the listener whenever {@link #loadedVersions} may have changed. It must not block. */
  public void onLoadedVersionsChange(Runnable listener) {
    loadListeners.add(listener);
    onChange(_ -> listener.run());
    onRetirement(_ -> listener.run());
  }

  /** Returns the state of each archive, sorted by file name. */
  public List<PluginState> states() {
    return snapshot.states();
  }

  /** Returns a loaded or retired build, or empty if it was never loaded. */
  public Optional<LoadedPlugin> inMemory(PluginKey key) {
    return host.loaded().stream()
        .filter(plugin -> plugin.key().equals(key))
        .filter(plugin -> plugin.phase() == PluginPhase.ACTIVE)
        .findFirst()
        .or(() -> retired.last(key));
  }

  /** Unloads every plugin, after a short wait for running calls. */
  @Override
  public void close() {
    snapshot = new Snapshot(Map.of(), List.of());
    retired.close();
    host.close();
  }

  private Snapshot buildSnapshot(Snapshot before) {
    var states = new ArrayList<>(builtIn.refused());
    var engines = new TreeMap<String, PluginEngine>();
    var ids = new TreeSet<>(builtIn.byId().keySet());
    ids.addAll(installed.keySet());
    for (String id : ids) {
      activatePlugin(id, engines, before, states);
    }
    states.sort(Comparator.comparing(PluginState::file));
    return new Snapshot(Map.copyOf(engines), List.copyOf(states));
  }

  private void activatePlugin(
      String id, Map<String, PluginEngine> engines, Snapshot before, List<PluginState> states) {
    Optional<PluginInstallation> installation = Optional.ofNullable(installed.get(id));
    Map<PluginKey, CandidateBuild> remaining = candidates(id, installation);
    ActivationOrder.Order order =
        ActivationOrder.order(
            builtIn.of(id).stream().map(CandidateBuild::key).toList(),
            installation.map(one -> new ActivationOrder.Installed(one.serving(), one.keys())));
    for (PluginKey key : order.candidates()) {
      CandidateBuild candidate = remaining.get(key);
      if (candidate == null) {
        continue;
      }
      List<PluginArchive> ask =
          order.selectable().stream()
              .flatMap(one -> Optional.ofNullable(remaining.get(one)).stream())
              .map(CandidateBuild::archive)
              .toList();
      remaining.remove(key);
      String problem = activate(new Activation(candidate, ask, installation), engines, before);
      if (problem.isEmpty()) {
        states.add(candidate.state(PluginPhase.ACTIVE, ""));
        reportInactive(id, remaining, key + " is active instead", states);
        return;
      }
      states.add(candidate.state(PluginPhase.VERIFIED, problem));
    }
    reportInactive(
        id,
        remaining,
        "Plugin %s selects another version, which is not available".formatted(id),
        states);
  }

  /**
   * Reports the inactive bundled archives. Installed builds are reported in their Plugin's status.
   */
  private void reportInactive(
      String id,
      Map<PluginKey, CandidateBuild> remaining,
      String reason,
      List<PluginState> states) {
    builtIn.of(id).stream()
        .filter(one -> remaining.containsKey(one.key()))
        .map(one -> one.state(PluginPhase.VERIFIED, reason))
        .forEach(states::add);
  }

  /**
   * Returns all available builds of a plugin. If a build is both bundled and installed, the
   * installed one is used.
   */
  private Map<PluginKey, CandidateBuild> candidates(
      String id, Optional<PluginInstallation> installation) {
    var candidates = new LinkedHashMap<PluginKey, CandidateBuild>();
    builtIn.of(id).forEach(one -> candidates.put(one.key(), one));
    installation.stream()
        .flatMap(one -> one.archives().stream())
        .forEach(archive ->
            candidates.put(
                archive.key(),
                new CandidateBuild(String.valueOf(archive.path().getFileName()), archive)));
    return candidates;
  }

  /** A build to activate, with the other settings of its Plugin object. */
  private record Activation(
      CandidateBuild candidate,
      List<PluginArchive> selectable,
      Optional<PluginInstallation> named) {
    private Map<String, String> images() {
      return named.map(PluginInstallation::images).orElse(Map.of());
    }

    /** Returns the canary only if its archive is available. */
    private Optional<Canary> canary() {
      return named
          .flatMap(PluginInstallation::canary)
          .filter(canary -> keys(selectable).contains(canary.key()))
          .filter(canary -> !canary.key().equals(candidate.key()));
    }
  }

  /** Loads one plugin and adds its engine. Returns the problem, or an empty string on success. */
  private String activate(
      Activation activation, Map<String, PluginEngine> engines, Snapshot before) {
    LoadedPlugin loaded;
    try {
      loaded = host.load(activation.candidate().archive());
    } catch (PluginLoadException e) {
      return String.valueOf(e.getMessage());
    }
    String name = loaded.descriptor().engine();
    PluginEngine other = engines.get(name);
    if (other != null) {
      retired.add(loaded);
      return "engine %s is already provided by plugin %s".formatted(name, other.plugin());
    }
    PluginEngine known = before.engines().get(name);
    ImageOverrides overrides = images.with(name, activation.images());
    Optional<Canary> canary = activation.canary();
    boolean same =
        known != null
            && known.loaded() == loaded
            && known.images().equals(overrides)
            && known.canary().equals(canary)
            && keys(known.siblings().archives()).equals(keys(activation.selectable()));
    if (!same) {
      resetBreakers(known, loaded.key(), canary);
      engines.put(
          name,
          new PluginEngine(
              activation.candidate().archive(),
              loaded,
              overrides,
              new PluginVersions(
                  host,
                  overrides,
                  breakers,
                  activation.selectable(),
                  builtIn.of(loaded.key().id()).stream().map(CandidateBuild::key).toList(),
                  () -> loadListeners.forEach(Runnable::run)),
              breakers.of(loaded.key()),
              canary));
    } else {
      engines.put(name, known);
    }
    return "";
  }

  /** Resets the circuit breaker of a build that becomes active or a canary. */
  private void resetBreakers(
      @Nullable PluginEngine known, PluginKey serving, Optional<Canary> canary) {
    if (known == null || !known.plugin().equals(serving)) {
      breakers.of(serving).reset();
    }
    Optional<PluginKey> canaryBuild = canary.map(Canary::key);
    if (known == null || !known.canary().map(Canary::key).equals(canaryBuild)) {
      canaryBuild.map(breakers::of).ifPresent(CircuitBreaker::reset);
    }
  }

  private static List<PluginKey> keys(List<PluginArchive> archives) {
    return archives.stream().map(PluginArchive::key).toList();
  }

  private static Set<String> changedEngines(Snapshot before, Snapshot after) {
    var names = new TreeSet<>(before.engines().keySet());
    names.addAll(after.engines().keySet());
    return names.stream()
        .filter(name -> before.engines().get(name) != after.engines().get(name))
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
