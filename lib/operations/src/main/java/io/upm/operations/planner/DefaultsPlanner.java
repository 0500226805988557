package io.upm.operations.planner;

import io.upm.api.DefaultsAdoption;
import io.upm.api.Names;
import io.upm.api.ProxySpec;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.api.UpdateStrategySpec;
import io.upm.operations.NamespaceReader;
import io.upm.operations.operation.Patches;
import io.upm.operations.operation.SetChangeProgress;
import io.upm.operations.operation.SetEdit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.Stream;

/** Plans the adoption of newer defaults by a database and its proxy. */
public record DefaultsPlanner(NamespaceReader cluster, UnitSet database, Optional<UnitSet> proxy) {
  /** Returns the planner for a set, or for its database if it is a proxy. */
  public static DefaultsPlanner of(NamespaceReader cluster, UnitSet set) {
    Optional<String> owner = SetEdit.databaseOf(set);
    if (owner.isPresent()) {
      return new DefaultsPlanner(
          cluster, cluster.require(UnitSet.class, owner.get()), Optional.of(set));
    }
    return new DefaultsPlanner(
        cluster,
        set,
        Optional.ofNullable(set.getSpec().proxy())
            .flatMap(
                _ -> cluster.find(UnitSet.class, set.getMetadata().getName() + ProxySpec.SUFFIX))
            .filter(one -> SetEdit.databaseOf(one).isPresent()));
  }

  /** Returns the database, and then its proxy. */
  public List<UnitSet> sets() {
    return Stream.concat(Stream.of(database), proxy.stream()).toList();
  }

  /** Returns the names of the defaults that either set lacks. The result ignores case. */
  public SortedSet<String> lacking() {
    SortedSet<String> names = DefaultsAdoption.lacking(database);
    proxy.map(DefaultsAdoption::lacking).ifPresent(names::addAll);
    return names;
  }

  /** Returns those names, and the database's opt-in defaults. The result ignores case. */
  public SortedSet<String> adoptable() {
    SortedSet<String> names = lacking();
    names.addAll(DefaultsAdoption.optional(database));
    return names;
  }

  /** Plans the adoption of those of the defaults that a set lacks. */
  public OperationPlan adopt(Set<String> names) {
    var plan = new OperationPlan();
    Set<String> ofDatabase = DefaultsAdoption.adoptable(database);
    // A proxy gets these from its database, so that a restore or a move keeps them.
    proxy.ifPresent(one ->
        DefaultsAdoption.unsafe(one).stream()
            .filter(DefaultsAdoption.lacking(one)::contains)
            .forEach(ofDatabase::add));
    annotate(plan, database, ofDatabase.stream().filter(names::contains).toList());
    proxy.ifPresent(one ->
        annotate(
            plan, one, DefaultsAdoption.outdated(one).stream().filter(names::contains).toList()));
    return plan;
  }

  private void annotate(OperationPlan plan, UnitSet set, List<String> names) {
    if (names.isEmpty()) {
      return;
    }
    Set<String> requested = DefaultsAdoption.requested(set);
    requested.addAll(names);
    plan.write(ObjectWrite.merge(set, Patches.defaultsAdoption(requested)));
    String name = set.getMetadata().getName();
    SetChangeProgress.holdsChanges(set, cluster.list(Unit.class, Map.of(Names.LABEL_SET, name)))
        .ifPresent(hold -> plan.warn(hold.cause(), hold.command()));
    plan.warnIf(
        UpdateStrategySpec.orDefault(set.getSpec().updateStrategy()).restartsForParameters(),
        "The updateStrategy of %s restarts its units if a parameter needs that.".formatted(name));
  }
}
