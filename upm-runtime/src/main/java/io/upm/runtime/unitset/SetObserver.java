package io.upm.runtime.unitset;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.upm.api.DefaultsStatus;
import io.upm.api.Owners;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetSpecBuilder;
import io.upm.api.UpgradeRequest;
import io.upm.runtime.addon.AddOns;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.engine.EngineRegistry;
import io.upm.runtime.engine.SetRef;
import io.upm.runtime.kube.ClusterDomain;
import io.upm.runtime.topology.TopologyObjects;
import io.upm.runtime.topology.TopologyObjects.TopologyState;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Reads the inputs of a decision about a UnitSet, from informer caches where possible. */
final class SetObserver {
  private static final Duration WARM_UP = Duration.ofSeconds(30);

  private final SetReferences references;
  private final OriginalSets originals;
  private final EngineRegistry engines;
  private final TopologyObjects topologies;
  private final AddOns addOns;
  private final InstantSource clock;
  private final String domain = ClusterDomain.detect();
  private final AtomicReference<@Nullable Instant> firstReconcile = new AtomicReference<>();
  private volatile @Nullable DisruptionBudgetSource budgets;

  SetObserver(
      KubernetesClient client,
      EngineRegistry engines,
      TopologyObjects topologies,
      AddOns addOns,
      InstantSource clock) {
    this.references = new SetReferences(client);
    this.originals = new OriginalSets(client);
    this.engines = engines;
    this.topologies = topologies;
    this.addOns = addOns;
    this.clock = clock;
  }

  void watch(DisruptionBudgetSource ofCluster) {
    budgets = ofCluster;
  }

  /** Returns a view whose set has the defaults in its spec. */
  ObservedSet observe(UnitSet stored, Context<UnitSet> context) {
    DisruptionBudgetSource known = budgets;
    String type = stored.getSpec().type();
    var ref = new SetRef(stored.getMetadata().getNamespace(), stored.getMetadata().getName());
    Instant now = clock.instant();
    Optional<Engine> engine = engines.findOrActive(type, stored.getSpec().pluginVersion(), ref);
    List<Unit> units =
        context
            .getSecondaryResourcesAsStream(Unit.class)
            .filter(unit -> Owners.controls(stored, unit))
            .toList();
    Optional<TopologyState> topology = topologies.state(type, ref.namespace(), ref.name());
    DefaultsStatus defaults =
        SetDefaulting.choose(
            stored,
            engine,
            units,
            topology,
            () -> references.defaultsOfRetainedVolume(stored, engine));
    defaults = references.withStoreIdentity(stored, defaults, units);
    defaults =
        SafetyDefaults.choose(
            stored, defaults, engine, engines.all(), units, () -> originals.of(stored));
    UnitSet set = DefaultsTable.effectiveSet(stored, engine, units, defaults);
    ObservedSet.References referenced = references.read(set, defaults, engine);
    return new ObservedSet(
        referenced.backup().applyTo(set, engine),
        new ObservedSet.Engines(
            engines.all().stream().map(one -> one.descriptor().engine()).sorted().toList(), engine),
        units,
        context.getSecondaryResourcesAsStream(Service.class).filter(set::manages).toList(),
        new AddOnDecision.View(addOns.available(), addOns.of(set), domain),
        referenced,
        new ObservedSet.Topology(topology, now.isBefore(firstReconcileTime(now).plus(WARM_UP))),
        known == null ? List.of() : known.in(ref.namespace()),
        now,
        defaults);
  }

  /** Returns the view that the set would have with a requested version and image. */
  ObservedSet observeUpgraded(UnitSet stored, UpgradeRequest request, Context<UnitSet> context) {
    UnitSetSpecBuilder spec = stored.getSpec().toBuilder();
    Optional.ofNullable(request.version()).ifPresent(spec::version);
    Optional.ofNullable(request.image()).ifPresent(spec::image);
    return observe(stored.copyWith(spec.build()), context);
  }

  /**
   * Adds the unit that can take over from the primary. This calls the plugin, so it is only done
   * when a decision depends on it.
   */
  ObservedSet withSuccessor(ObservedSet view) {
    UnitSet set = view.set();
    return view.withSuccessor(
        topologies.successor(
            set.getSpec().type(),
            set.getMetadata().getNamespace(),
            set.getMetadata().getName(),
            view.primary()));
  }

  /** The first reconciliation of any UnitSet happens when this process becomes the leader. */
  private Instant firstReconcileTime(Instant now) {
    firstReconcile.compareAndSet(null, now);
    Instant first = firstReconcile.get();
    return first == null ? now : first;
  }
}
