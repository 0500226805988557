package io.upm.runtime.backup;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.ErrorStatusUpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.IndexerResourceCache;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.upm.api.Backup;
import io.upm.api.BackupSchedule;
import io.upm.api.BackupScheduleSpec;
import io.upm.api.BackupScheduleStatus;
import io.upm.api.BackupStatus;
import io.upm.api.BackupStore;
import io.upm.api.BackupStoreStatus;
import io.upm.api.Conditions;
import io.upm.api.Names;
import io.upm.api.UnitLabels;
import io.upm.operations.backup.Retention;
import io.upm.operations.catalog.CatalogCodec;
import io.upm.operations.catalog.RecoveryWindow;
import io.upm.runtime.call.StoreCalls;
import io.upm.runtime.engine.EngineRegistry;
import io.upm.runtime.engine.SetRef;
import io.upm.runtime.kube.Applier;
import io.upm.runtime.kube.DeletedResources;
import io.upm.runtime.kube.ErrorBarrier;
import io.upm.runtime.kube.MetadataPatch;
import io.upm.runtime.kube.ReconcileTrigger;
import io.upm.runtime.kube.ReconcilerEnvironment;
import io.upm.runtime.kube.SecretKeys;
import io.upm.runtime.kube.StatusWriter;
import io.upm.runtime.metrics.RuntimeMetrics;
import io.upm.runtime.metrics.RuntimeMetrics.BackupAge;
import io.upm.runtime.unit.UnitIndex;
import io.upm.spi.Problem;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles BackupSchedules: creates Backups when they are due, and discards expired ones. {@link
 * DecideSchedule} has the rules.
 */
@ControllerConfiguration(
    name = "backupschedule",
    fieldManager = ScheduleReconciler.FIELD_MANAGER,
    generationAwareEventProcessing = false)
public final class ScheduleReconciler implements Reconciler<BackupSchedule> {
  static final String FIELD_MANAGER = "upm-backupschedule";

  private static final Logger LOG = LoggerFactory.getLogger(ScheduleReconciler.class);

  private final KubernetesClient client;
  private final RuntimeMetrics metrics;
  private final InstantSource clock;
  private final EngineRegistry engines;
  private final Applier applier;
  private final SecretKeys secrets;
  private final StatusWriter<BackupScheduleStatus, BackupSchedule> statuses;
  private final ReconcileTrigger<BackupSchedule> trigger =
      new ReconcileTrigger<>("backupschedule-nudges");
  private final BackupIndex index = new BackupIndex();
  private volatile @Nullable IndexerResourceCache<BackupSchedule> schedules;
  private volatile @Nullable InformerEventSource<Backup, BackupSchedule> scheduled;
  private volatile boolean stopping;

  public ScheduleReconciler(ReconcilerEnvironment environment, EngineRegistry engines) {
    this.client = environment.client();
    this.metrics = environment.metrics();
    this.clock = environment.clock();
    this.engines = engines;
    this.secrets = new SecretKeys(environment.client());
    this.applier = new Applier(environment.client(), FIELD_MANAGER);
    this.statuses =
        new StatusWriter<>(
                environment.events(),
                environment.clock(),
                BackupSchedule::new,
                BackupScheduleStatus::conditions,
                ScheduleReport.eventConditions())
            .withOptimisticLock();
  }

  @Override
  public List<EventSource<?, BackupSchedule>> prepareEventSources(
      EventSourceContext<BackupSchedule> context) {
    IndexerResourceCache<BackupSchedule> cache = context.getPrimaryCache();
    schedules = cache;
    // Adding or removing a plugin can change whether a spec is valid.
    engines.onChange(
        type -> cache.list(one -> hasType(one, type)).forEach(trigger::requestReconcile));
    InformerEventSource<Backup, BackupSchedule> backups =
        index.watch(context, trigger::requestReconcile);
    scheduled = backups;
    return List.of(backups, trigger.source());
  }

  @Override
  public UpdateControl<BackupSchedule> reconcile(
      BackupSchedule schedule, Context<BackupSchedule> context) {
    return metrics.reconciliation(
        "BackupSchedule",
        () -> ErrorBarrier.wrapErrors(schedule, () -> reconcileOnce(schedule, context)));
  }

  /** Returns the Backups of each set. */
  public BackupIndex index() {
    return index;
  }

  /** Must be called before the informers stop, because their caches look empty afterwards. */
  public void stop() {
    stopping = true;
  }

  /**
   * Returns, for each schedule, the time of its last successful backup and when the next one was
   * due.
   */
  public List<BackupAge> ages() {
    IndexerResourceCache<BackupSchedule> cache = schedules;
    Instant now = clock.instant();
    return cache == null
        ? List.of()
        : cache
            .list()
            .filter(schedule -> schedule.getSpec() != null)
            .map(schedule -> age(schedule, now))
            .toList();
  }

  /** Returns the schedules whose backups are not encrypted, although their Secret has a key. */
  public List<BackupSchedule> withOpenChoices() {
    IndexerResourceCache<BackupSchedule> cache = schedules;
    return cache == null
        ? List.of()
        : cache
            .list(one ->
                one.getStatus() != null
                    && Conditions.find(one.getStatus().conditions(), BackupStoreStatus.ENCRYPTED)
                        .isPresent())
            .toList();
  }

  /** Returns the schedules whose backups go to a store. */
  List<BackupSchedule> using(BackupStore store) {
    IndexerResourceCache<BackupSchedule> cache = schedules;
    return cache == null
        ? List.of()
        : cache
            .list(store.getMetadata().getNamespace(), one -> one.getSpec() != null)
            .filter(one -> store.getMetadata().getName().equals(one.getSpec().backup().store()))
            .toList();
  }

  /** Returns the recovery windows of the sets with {@code spec.backup}, from the caches. */
  public List<RuntimeMetrics.Recovery> recoveryWindows(UnitIndex units) {
    IndexerResourceCache<BackupSchedule> cache = schedules;
    InformerEventSource<Backup, BackupSchedule> backups = scheduled;
    var windows = new ArrayList<RuntimeMetrics.Recovery>();
    if (cache == null || backups == null) {
      return windows;
    }
    cache
        .list()
        .filter(one -> one.getMetadata().getLabels().containsKey(Names.LABEL_SET))
        .collect(
            Collectors.groupingBy(one ->
                new SetRef(
                    one.getMetadata().getNamespace(),
                    one.getMetadata().getLabels().getOrDefault(Names.LABEL_SET, ""))))
        .forEach((set, own) ->
            RecoveryWindow.of(
                    CatalogCodec.fromObjects(
                        set.namespace(),
                        set.name(),
                        own.stream()
                            .flatMap(one -> backups.getSecondaryResources(one).stream())
                            .toList(),
                        units
                            .in(set.namespace())
                            .filter(unit -> UnitLabels.set(unit).equals(Optional.of(set.name())))
                            .toList()))
                .filter(window -> !window.lacksReport())
                .ifPresent(window ->
                    windows.add(
                        new RuntimeMetrics.Recovery(
                            set.namespace(),
                            Names.backupSchedule(set.name()),
                            Objects.requireNonNullElseGet(window.until(), clock::instant),
                            window.gaps().size()))));
    return windows;
  }

  @Override
  public ErrorStatusUpdateControl<BackupSchedule> updateErrorStatus(
      BackupSchedule schedule, Context<BackupSchedule> context, Exception failure) {
    return DeletedResources.errorControl(schedule, failure);
  }

  private UpdateControl<BackupSchedule> reconcileOnce(
      BackupSchedule schedule, Context<BackupSchedule> context) {
    if (schedule.getMetadata().getDeletionTimestamp() != null || schedule.getSpec() == null) {
      return UpdateControl.noUpdate();
    }
    ScheduleView view = observe(schedule, context.getSecondaryResourcesAsStream(Backup.class));
    if (stopping) {
      return UpdateControl.noUpdate();
    }
    ScheduleDecision decision = DecideSchedule.decide(view);
    for (Backup backup : new AdoptedBackups(view).needingRecord()) {
      String period = AdoptedBackups.periodOf(schedule).orElseThrow();
      MetadataPatch.merge(
          client, backup, Map.of("annotations", Map.of(Names.ANNOTATION_KEEP_FOR, period)));
    }
    act(schedule, decision);
    return statuses.write(
        schedule,
        ScheduleReport.status(view, decision, unstatedEncryption(schedule)),
        decision.recheck());
  }

  /** Such a schedule keeps running, because unencrypted backups are better than none. */
  private Optional<Problem> unstatedEncryption(BackupSchedule schedule) {
    return StoreCalls.checkEncryptionIsStated(
        "spec.backup",
        BackupRules.call(schedule.getSpec().backup()),
        engines,
        name ->
            secrets
                .of(schedule.getMetadata().getNamespace(), name, SecretKeys.LONG_TTL)
                .map(SecretKeys.Keys::names)
                .orElse(Set.of()));
  }

  private ScheduleView observe(BackupSchedule schedule, Stream<Backup> backups) {
    BackupScheduleSpec spec = schedule.getSpec();
    Instant now = clock.instant();
    return new ScheduleView(
        schedule,
        ScheduleRules.check(spec, engines, now),
        ScheduleRules.times(spec, now),
        backups
            .filter(backup -> backup.getSpec() != null && ScheduledBackups.isScheduled(backup))
            .filter(backup -> backup.getMetadata().getDeletionTimestamp() == null)
            .toList(),
        bases(schedule.getMetadata().getNamespace()),
        now);
  }

  /** A backup may be based on a backup of another schedule. */
  private Set<String> bases(String namespace) {
    InformerEventSource<Backup, BackupSchedule> all = scheduled;
    return all == null
        ? Set.of()
        : Retention.bases(all.list(namespace, ScheduledBackups::isScheduled));
  }

  private void act(BackupSchedule schedule, ScheduleDecision decision) {
    decision.due().ifPresent(time -> applier.create(ScheduledBackups.backup(schedule, time)));
    for (Backup backup : decision.expired()) {
      LOG.info("discarding the expired backup {}", backup.getMetadata().getName());
      discard(backup);
    }
    decision.excessFailed().forEach(backup -> client.resource(backup).delete());
  }

  private void discard(Backup backup) {
    client
        .resource(backup)
        .patch(
            new PatchContext.Builder()
                .withPatchType(PatchType.JSON_MERGE)
                .withFieldManager(FIELD_MANAGER)
                .build(),
            "{\"spec\":{\"discard\":true}}");
  }

  private static boolean hasType(BackupSchedule schedule, String type) {
    return schedule.getSpec() != null && schedule.getSpec().backup().type().equals(type);
  }

  /** A long backup isn't overdue while it reports progress, unless the previous one has failed. */
  private Optional<Instant> lastProgress(BackupSchedule schedule) {
    InformerEventSource<Backup, BackupSchedule> source = scheduled;
    List<Backup> backups =
        source == null
            ? List.of()
            : source.getSecondaryResources(schedule).stream()
                .filter(one -> one.getSpec() != null && one.getStatus() != null)
                .toList();
    return backups.stream()
        .filter(backup -> backup.getStatus().phase() == BackupStatus.Phase.RUNNING)
        .flatMap(backup -> LastWrite.of(backup).stream())
        .max(Comparator.naturalOrder())
        .filter(_ -> Retention.lastEnded(backups).equals(Retention.lastSuccess(backups)));
  }

  private BackupAge age(BackupSchedule schedule, Instant now) {
    BackupScheduleStatus status = schedule.getStatus();
    Optional<Instant> success =
        Optional.ofNullable(status)
            .map(BackupScheduleStatus::lastSuccessfulTime)
            .map(Instant::parse);
    Instant since =
        success.orElseGet(() -> Instant.parse(schedule.getMetadata().getCreationTimestamp()));
    BackupScheduleSpec spec = schedule.getSpec();
    return new BackupAge(
        schedule.getMetadata().getNamespace(),
        schedule.getMetadata().getName(),
        success,
        spec.suspended()
            ? Optional.empty()
            : ScheduleRules.times(spec, now)
                .flatMap(times -> times.next(since))
                .map(due -> lastProgress(schedule).filter(due::isBefore).orElse(due)));
  }
}
