package io.upm.runtime.unitset;

import io.upm.api.DefaultsAdoption;
import io.upm.api.DefaultsStatus;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.host.plugin.PluginFault;
import io.upm.runtime.engine.Engine;
import io.upm.spi.PluginException;
import io.upm.spi.engine.RevisedDefault;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses {@code status.defaults.safety}: the names of the defaults that can lock out a client, and
 * that a set has. Has no side effects. The rules:
 *
 * <ol>
 *   <li>A new set gets all that apply to it. One that continues another set's data gets only those
 *       of that original.
 *   <li>An existing set gets those that its annotations name. The list never shrinks.
 *   <li>A database's list includes the defaults of its proxy, which gets them from there. While it
 *       has no proxy, it gets those that only a proxy has, because they affect no client yet.
 * </ol>
 */
public final class SafetyDefaults {
  private final UnitSet set;
  private final RevisedDefaultScope scope;
  private final List<RevisedDefault> own;
  private final List<String> ofProxies;

  private SafetyDefaults(UnitSet set, Engine engine, Collection<Engine> engines, List<Unit> units) {
    this.set = set;
    this.scope = new RevisedDefaultScope(set, engine, units);
    this.own = offeredBy(engine).toList();
    this.ofProxies = engines.stream().flatMap(this::offeredAsProxy).toList();
  }

  private Stream<String> offeredAsProxy(Engine engine) {
    try {
      return engine.proxy().filter(one -> one.backendEngine().equals(set.getSpec().type())).stream()
          .flatMap(_ -> offeredBy(engine))
          .map(RevisedDefault::name)
          .toList()
          .stream();
    } catch (PluginFault | PluginException e) {
      // Another engine's fault must not halt this set. A proxy reports the defaults that it lacks.
      return Stream.empty();
    }
  }

  /**
   * Returns the defaults with the current list.
   *
   * @param engines all engines, among which are the set's possible proxies
   * @param original finds the set whose data a new one continues
   */
  public static DefaultsStatus choose(
      UnitSet stored,
      DefaultsStatus defaults,
      Optional<Engine> engine,
      Collection<Engine> engines,
      List<Unit> units,
      Supplier<Optional<OriginalSet>> original) {
    if (engine.isEmpty()) {
      return defaults;
    }
    var chooser =
        new SafetyDefaults(SetDefaulting.apply(stored, defaults), engine.get(), engines, units);
    DefaultsStatus current = defaults.withOptIn(chooser.optInStates());
    if (!SetDefaulting.isNew(stored, units)) {
      return current.withSafety(chooser.extend(defaults.safety().stream()));
    }
    Optional<OriginalSet> found = original.get();
    Optional<OriginalSet> copied = found.filter(OriginalSet::isCopied);
    return current
        .withSafety(chooser.extend(found.map(chooser::inherit).orElseGet(chooser::available)))
        .withAccess(
            copied
                .flatMap(OriginalSet::networkPolicy)
                .filter(_ -> stored.getSpec().networkPolicy() == null)
                .orElse(null),
            copied
                .map(one -> chooser.scope.omittedAccessParameters(one.parameters()))
                .orElse(Map.of()));
  }

  /** Returns the names that a database passes on to its proxy. */
  static List<String> forProxy(DefaultsStatus ofDatabase, Engine proxy) {
    return Stream.concat(
            Stream.of(DefaultsTable.INTERNAL_PORTS), offeredBy(proxy).map(RevisedDefault::name))
        .filter(ofDatabase.safety()::contains)
        .toList();
  }

  private static Stream<RevisedDefault> offeredBy(Engine engine) {
    return engine.revisedDefaults().stream()
        .filter(row -> row.kind() == RevisedDefault.Kind.SAFETY);
  }

  /** No condition lists these, so the tool finds their names here. */
  private Map<String, Boolean> optInStates() {
    Set<String> requested = DefaultsAdoption.requested(set);
    return scope.engine().revisedDefaults().stream()
        .filter(row -> row.kind() == RevisedDefault.Kind.OPT_IN && scope.includes(row))
        .map(RevisedDefault::name)
        .collect(Collectors.toMap(name -> name, requested::contains));
  }

  /** An original of 0.4.0 has no list, but its spec may state the safe values. */
  private Stream<String> inherit(OriginalSet original) {
    return Stream.concat(
        original.safety().stream(),
        withoutEffectOnProxy(row -> scope.areStated(row, original.parameters())));
  }

  private List<String> extend(Stream<String> present) {
    Set<String> requested = DefaultsAdoption.requested(set);
    DefaultsAdoption.inherited(set).ifPresent(requested::addAll);
    var names = new TreeSet<>(present.toList());
    available().filter(requested::contains).forEach(names::add);
    if (set.getSpec().proxy() == null) {
      onlyOfProxies().forEach(names::add);
    }
    withoutEffectOnProxy(row -> scope.areStated(row, set.getSpec().parameters()))
        .forEach(names::add);
    return List.copyOf(names);
  }

  /** A database's own parameters say nothing about the clients of its proxy. */
  private Stream<String> withoutEffectOnProxy(Predicate<RevisedDefault> filter) {
    return own.stream()
        .filter(scope::includes)
        .filter(filter)
        .map(RevisedDefault::name)
        .filter(name -> set.getSpec().proxy() == null || !ofProxies.contains(name));
  }

  private Stream<String> available() {
    return Stream.of(
            Stream.of(DefaultsTable.INTERNAL_PORTS),
            own.stream().filter(scope::includes).map(RevisedDefault::name),
            set.getSpec().proxy() != null && set.getSpec().proxy().certificateSecret() != null
                ? ofProxies.stream()
                : onlyOfProxies())
        .flatMap(names -> names);
  }

  private Stream<String> onlyOfProxies() {
    return ofProxies.stream()
        .filter(name -> own.stream().noneMatch(row -> row.name().equals(name)));
  }
}
