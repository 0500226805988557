package io.upm.runtime.backup;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.upm.api.BackupSchedule;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.CoverageStatus;
import io.upm.api.GrpcCall;
import io.upm.api.Names;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetStatus;
import io.upm.operations.Fields;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.kube.Informers;
import io.upm.runtime.validation.IndependentUnits;
import io.upm.runtime.validation.StatelessEngines;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Reads what {@link CoverageReport} needs for a UnitSet's {@code status.coverage}. */
public final class CoverageObserver {
  private final KubernetesClient client;

  /** A plugin builds all of its actions to answer this. The weak keys let it be unloaded. */
  private final Map<Engine, Boolean> hasBackups = Collections.synchronizedMap(new WeakHashMap<>());

  private volatile @Nullable BackupIndex backups;
  private volatile @Nullable InformerEventSource<BackupSchedule, UnitSet> schedules;

  public CoverageObserver(KubernetesClient client) {
    this.client = client;
  }

  /** Reads Backups from an index, and reports the sets whose Backups have changed. */
  public void useBackups(BackupIndex index, Consumer<ResourceID> changed) {
    backups = index;
    index.onChange(changed);
  }

  /** Creates an informer for all schedules, because a hand-written one has no label of its set. */
  public InformerEventSource<BackupSchedule, UnitSet> watchSchedules(
      EventSourceContext<UnitSet> context) {
    var source =
        new InformerEventSource<>(
            Informers.source(BackupSchedule.class, context)
                .withName("all-backupschedules")
                .withSecondaryToPrimaryMapper(CoverageObserver::setOf)
                .build(),
            context);
    source.addIndexer(
        BackupIndex.BY_SET, schedule -> setOf(schedule).stream().map(BackupIndex::key).toList());
    schedules = source;
    return source;
  }

  /**
   * Returns the summary of a set's backups; empty if the CRDs for backups are missing.
   *
   * @param next the status that is about to be written
   * @param cluster the sets that form one cluster with it
   * @param isInTopology whether a topology reports a unit's name
   */
  public Optional<CoverageStatus> observe(
      UnitSet set,
      UnitSetStatus next,
      List<Unit> units,
      Engine engine,
      List<UnitSet> cluster,
      Predicate<String> isInTopology,
      Instant now) {
    BackupIndex index = backups;
    InformerEventSource<BackupSchedule, UnitSet> source = schedules;
    if (index == null || source == null) {
      return Optional.empty();
    }
    ResourceID id = ResourceID.fromResource(set);
    UnitSet observed = set.copyWith(set.getSpec());
    observed.setStatus(next);
    return Optional.of(
        new CoverageReport(
                new CoverageView(
                    observed,
                    units,
                    units.stream()
                        .filter(unit ->
                            units.size() > 1
                                && IndependentUnits.includes(unit, engine, isInTopology))
                        .map(unit -> unit.getMetadata().getName())
                        .sorted()
                        .toList(),
                    support(set, engine),
                    index.of(id),
                    source.byIndex(BackupIndex.BY_SET, BackupIndex.key(id)),
                    restoreCalls(set, next),
                    cluster,
                    now))
            .status());
  }

  private boolean hasBackups(Engine engine) {
    // The plugin is called without the map's lock, because it may hang.
    Boolean known = hasBackups.get(engine);
    if (known == null) {
      known = !engine.backups().isEmpty();
      hasBackups.put(engine, known);
    }
    return known;
  }

  private CoverageView.Support support(UnitSet set, Engine engine) {
    if (hasBackups(engine)) {
      return CoverageView.Support.BACKUPS;
    }
    try {
      return StatelessEngines.keepsData(engine, set.getSpec())
          ? CoverageView.Support.NO_BACKUPS
          : CoverageView.Support.NO_DATA;
    } catch (RuntimeException needsSettings) {
      // A plugin may rely on a variable that an invalid spec lacks. That must not hide the status.
      return CoverageView.Support.NO_BACKUPS;
    }
  }

  /**
   * Returns the restores of a set that is becoming ready for the first time since they started.
   * Later, its units no longer show when they ended.
   */
  private List<GrpcCall> restoreCalls(UnitSet set, UnitSetStatus next) {
    if (set.getSpec().restoreFrom() == null
        || !Conditions.isTrue(next.conditions(), ConditionTypes.READY)) {
      return List.of();
    }
    Optional<Instant> unreadySince =
        Optional.ofNullable(set.getStatus())
            .flatMap(last -> Conditions.find(last.conditions(), ConditionTypes.READY))
            .filter(ready -> !Conditions.TRUE.equals(ready.getStatus()))
            .map(ready -> Fields.time(ready.getLastTransitionTime()));
    if (unreadySince.isEmpty()) {
      return List.of();
    }
    return client
        .resources(GrpcCall.class)
        .inNamespace(set.getMetadata().getNamespace())
        .withLabel(Names.LABEL_RESTORES, Names.unit(set.getMetadata().getName(), 0))
        .list()
        .getItems()
        .stream()
        .filter(call ->
            Optional.ofNullable(call.getStatus())
                .map(status -> Fields.time(status.completionTime()))
                .filter(end -> !end.isBefore(unreadySince.get()))
                .isPresent())
        .toList();
  }

  private static Set<ResourceID> setOf(BackupSchedule schedule) {
    return schedule.getSpec() == null
        ? Set.of()
        : Set.of(BackupIndex.setOf(schedule, schedule.getSpec().backup()));
  }
}
