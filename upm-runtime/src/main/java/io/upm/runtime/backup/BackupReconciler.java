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
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.IndexerResourceCache;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.upm.api.Backup;
import io.upm.api.BackupSpec;
import io.upm.api.BackupStatus;
import io.upm.api.EngineContainer;
import io.upm.api.GrpcCall;
import io.upm.api.Names;
import io.upm.api.Owners;
import io.upm.api.Unit;
import io.upm.api.UnitLabels;
import io.upm.api.UnitSet;
import io.upm.api.UnitStatus;
import io.upm.operations.backup.Retention;
import io.upm.operations.backup.SetDefinition;
import io.upm.operations.catalog.DataOrigin;
import io.upm.runtime.backup.BackupView.Candidate;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.engine.EngineRegistry;
import io.upm.runtime.kube.Applier;
import io.upm.runtime.kube.DeletedResources;
import io.upm.runtime.kube.ErrorBarrier;
import io.upm.runtime.kube.Informers;
import io.upm.runtime.kube.MetadataPatch;
import io.upm.runtime.kube.ReconcilerEnvironment;
import io.upm.runtime.kube.SavedOutcome;
import io.upm.runtime.kube.StatusWriter;
import io.upm.runtime.metrics.RuntimeMetrics;
import io.upm.runtime.store.EncryptionKeyGuard;
import io.upm.runtime.topology.NodeFitness;
import io.upm.runtime.topology.TopologyObjects;
import io.upm.runtime.topology.TopologyObjects.TopologyState;
import io.upm.runtime.unit.UnitIndex;
import io.upm.runtime.validation.IndependentUnits;
import io.upm.spi.Problem;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles Backups. It runs each backup as a GrpcCall, records the result, runs an optional test
 * restore, and deletes the stored data on request. {@link DecideBackup} and {@link
 * DecideTestRestore} have the rules.
 */
@ControllerConfiguration(
    name = "backup",
    fieldManager = BackupReconciler.FIELD_MANAGER,
    generationAwareEventProcessing = false)
public final class BackupReconciler implements Reconciler<Backup> {
  static final String FIELD_MANAGER = "upm-backup";

  private static final Duration CALL_RETENTION = Duration.ofHours(1);
  private static final Logger LOG = LoggerFactory.getLogger(BackupReconciler.class);

  private final KubernetesClient client;
  private final RuntimeMetrics metrics;
  private final InstantSource clock;
  private final EngineRegistry engines;
  private final UnitIndex units;
  private final TopologyObjects topologies;
  private final Applier applier;
  private final StatusWriter<BackupStatus, Backup> statuses;
  private final TestRestores testRestores;
  private final SnapshotBackups snapshots;
  private volatile @Nullable IndexerResourceCache<Backup> backups;
  private volatile boolean stopping;

  /**
   * @param units who knows Units
   * @param topologies who knows which of them take writes
   */
  public BackupReconciler(
      ReconcilerEnvironment environment,
      EngineRegistry engines,
      UnitIndex units,
      TopologyObjects topologies) {
    this.client = environment.client();
    this.metrics = environment.metrics();
    this.clock = environment.clock();
    this.engines = engines;
    this.units = units;
    this.topologies = topologies;
    this.applier = new Applier(environment.client(), FIELD_MANAGER);
    this.statuses =
        new StatusWriter<>(
                environment.events(),
                environment.clock(),
                Backup::new,
                BackupStatus::conditions,
                BackupReport.eventConditions(),
                BackupStatus::finished)
            .withOptimisticLock();
    this.testRestores = new TestRestores(environment, engines, applier, this::backupsIn);
    this.snapshots = new SnapshotBackups(client, applier, engines);
  }

  /** Returns a namespace's Backups from the cache. */
  public Stream<Backup> backupsIn(String namespace) {
    IndexerResourceCache<Backup> cache = backups;
    return cache == null ? Stream.empty() : cache.list(namespace);
  }

  @Override
  public List<EventSource<?, Backup>> prepareEventSources(EventSourceContext<Backup> context) {
    backups = context.getPrimaryCache();
    return List.of(
        new InformerEventSource<>(
            Informers.source(GrpcCall.class, context)
                .withLabelSelector(Names.LABEL_BACKUP)
                .withSecondaryToPrimaryMapper(call ->
                    Set.of(
                        new ResourceID(
                            call.getMetadata().getLabels().get(Names.LABEL_BACKUP),
                            call.getMetadata().getNamespace())))
                .build(),
            context));
  }

  @Override
  public UpdateControl<Backup> reconcile(Backup backup, Context<Backup> context) {
    return metrics.reconciliation(
        "Backup", () -> ErrorBarrier.wrapErrors(backup, () -> reconcileOnce(backup, context)));
  }

  /** Must be called before the informers stop, because their caches look empty afterwards. */
  public void stop() {
    stopping = true;
  }

  @Override
  public ErrorStatusUpdateControl<Backup> updateErrorStatus(
      Backup backup, Context<Backup> context, Exception failure) {
    return DeletedResources.errorControl(backup, failure);
  }

  private UpdateControl<Backup> reconcileOnce(Backup backup, Context<Backup> context) {
    if (backup.getMetadata().getDeletionTimestamp() != null || backup.getSpec() == null) {
      return UpdateControl.noUpdate();
    }
    Optional<BackupStatus> restored =
        SavedOutcome.ofRestored(backup)
            .flatMap(saved -> saved.finalStatus(backup, BackupStatus.class));
    if (restored.isPresent()) {
      return statuses.write(backup, restored.get(), Optional.of(DecideBackup.POLL_INTERVAL));
    }
    if (DecideTestRestore.needsWork(backup)) {
      return reconcileTestRestore(backup);
    }
    EncryptionKeyGuard.markUsedBy(client, backup);
    Optional<Duration> untilCleanup = cleanUpCall(backup, context);
    BackupView view = observe(backup, context);
    if (stopping) {
      return UpdateControl.noUpdate();
    }
    BackupDecision decision = DecideBackup.decide(view);
    act(view, decision);
    if (decision.step() == BackupDecision.Step.DELETE) {
      return UpdateControl.noUpdate();
    }
    BackupStatus status = BackupReport.status(view, decision);
    Optional<Duration> recheck = decision.recheck().or(() -> untilCleanup);
    if (backup.getSpec().takesSnapshot()) {
      status = snapshots.advance(backup, status, view.now());
      recheck = SnapshotBackups.recheck(backup, status, view.now());
    }
    return writeStatus(backup, withVolumeAge(backup, status), recheck);
  }

  /**
   * Deletes a scheduled backup's call an hour after its result was recorded. Returns when to check
   * again.
   */
  private Optional<Duration> cleanUpCall(Backup backup, Context<Backup> context) {
    Optional<GrpcCall> call =
        context
            .getSecondaryResourcesAsStream(GrpcCall.class)
            .filter(one -> one.getMetadata().getName().equals(BackupCalls.backupCallName(backup)))
            .findFirst();
    if (call.isEmpty() || !ScheduledBackups.isScheduled(backup)) {
      return Optional.empty();
    }
    if (backup.getStatus() == null || !backup.getStatus().finished()) {
      return Optional.of(CALL_RETENTION);
    }
    Duration remaining =
        Duration.between(clock.instant(), Retention.completionTime(backup).plus(CALL_RETENTION));
    if (remaining.isPositive()) {
      return Optional.of(remaining);
    }
    // The hub restores a deleted set from its definition. A Backup of 0.4.0 has it only on its
    // call.
    String definition = call.get().getMetadata().getAnnotations().get(Names.ANNOTATION_DEFINITION);
    if (definition != null
        && !backup.getMetadata().getAnnotations().containsKey(Names.ANNOTATION_DEFINITION)) {
      MetadataPatch.merge(
          client, backup, Map.of("annotations", Map.of(Names.ANNOTATION_DEFINITION, definition)));
    }
    client.resource(call.get()).delete();
    return Optional.empty();
  }

  /** Records the age of the set's volumes once, when the backup has just succeeded. */
  private BackupStatus withVolumeAge(Backup backup, BackupStatus status) {
    BackupStatus previous = backup.getStatus();
    if (status.phase() != BackupStatus.Phase.SUCCEEDED
        || (previous != null && previous.finished())) {
      return status;
    }
    return volumesCreated(backup)
        .map(time -> status.withVolumesCreationTime(time.toString()))
        .orElse(status);
  }

  private Optional<Instant> volumesCreated(Backup backup) {
    BackupSpec spec = backup.getSpec();
    Optional<String> set =
        units(backup).filter(unit -> isTarget(spec, unit)).findFirst().flatMap(UnitLabels::set);
    List<Unit> members =
        units(backup)
            .filter(
                unit -> set.isPresent() ? UnitLabels.set(unit).equals(set) : isTarget(spec, unit))
            .toList();
    return DataOrigin.volumesCreated(members);
  }

  /** A status write triggers no event, so a backup that needs a test restore is requeued. */
  private UpdateControl<Backup> writeStatus(
      Backup backup, BackupStatus status, Optional<Duration> recheck) {
    boolean needsTestRestore =
        DecideTestRestore.isRequested(backup.getSpec())
            && status.phase() == BackupStatus.Phase.SUCCEEDED;
    return saveAndWrite(
        backup,
        status,
        needsTestRestore && status.trial() == null
            ? Optional.of(DecideTestRestore.NEXT_STEP_DELAY)
            : recheck);
  }

  /** A backup or a test restore that was unfinished runs again in a restored namespace. */
  private UpdateControl<Backup> saveAndWrite(
      Backup backup, BackupStatus status, Optional<Duration> recheck) {
    boolean isFinal =
        status.finished()
            && !backup.getSpec().discarded()
            && (status.trial() == null || status.trial().ended());
    return statuses.write(
        isFinal ? SavedOutcome.save(client, backup, Optional.of(status)) : backup, status, recheck);
  }

  /** A started test restore ends before anything else is done with the backup. */
  private UpdateControl<Backup> reconcileTestRestore(Backup backup) {
    TestRestoreView view = testRestores.observe(backup);
    if (stopping) {
      return UpdateControl.noUpdate();
    }
    TestRestoreDecision decision = testRestores.act(view, DecideTestRestore.decide(view));
    return saveAndWrite(
        backup,
        TestRestoreReport.status(backup, decision.status(), view.now()),
        decision.recheck().or(() -> recheckIfDiscarded(backup)));
  }

  /** Requeues a discarded backup that was waiting for its test restore to end. */
  private static Optional<Duration> recheckIfDiscarded(Backup backup) {
    return backup.getSpec().discarded()
        ? Optional.of(DecideTestRestore.NEXT_STEP_DELAY)
        : Optional.empty();
  }

  private BackupView observe(Backup backup, Context<Backup> context) {
    BackupSpec spec = backup.getSpec();
    BackupStatus status = backup.getStatus();
    boolean finished = status != null && status.finished();
    if (finished && !spec.discarded()) {
      return viewOfFinished(backup);
    }
    Optional<Engine> engine = engines.find(spec.type());
    Optional<GrpcCall> call =
        findCall(
            backup,
            finished ? BackupCalls.discardCallName(backup) : BackupCalls.backupCallName(backup),
            context);
    // This reads all Backups, and only the choice of a unit needs it.
    Set<String> failed =
        call.isPresent()
            ? Set.of()
            : BackupUnitSelector.unitsWhoseLastBackupFailed(
                spec, backupsIn(backup.getMetadata().getNamespace()));
    return new BackupView(
        backup,
        finished ? List.of() : problems(backup, engine),
        engine.isPresent(),
        engine.map(Engine::backups).map(removals -> removals.get(spec.action())),
        candidates(backup, failed),
        finished ? Optional.empty() : call,
        finished ? call : Optional.empty(),
        clock.instant());
  }

  /** Returns a minimal view for a backup that needs no more work. */
  private BackupView viewOfFinished(Backup backup) {
    return new BackupView(
        backup,
        List.of(),
        true,
        Optional.empty(),
        List.of(),
        Optional.empty(),
        Optional.empty(),
        clock.instant());
  }

  private List<Problem> problems(Backup backup, Optional<Engine> engine) {
    BackupSpec spec = backup.getSpec();
    Optional<String> other =
        units(backup)
            .filter(unit -> isTarget(spec, unit))
            .flatMap(unit -> EngineContainer.of(unit).stream())
            .map(EngineContainer::type)
            .filter(type -> !type.equals(spec.type()))
            .findFirst();
    if (other.isPresent()) {
      return List.of(
          new Problem(
              "spec.type",
              spec.type(),
              "\"%s\", the type of %s".formatted(other.get(), spec.subject())));
    }
    return engine.map(is -> BackupRules.checkFor(is, spec)).orElse(List.of());
  }

  private static boolean isTarget(BackupSpec spec, Unit unit) {
    return spec.unitSet() == null
        ? unit.getMetadata().getName().equals(spec.unit())
        : UnitLabels.set(unit).filter(spec.unitSet()::equals).isPresent();
  }

  private Stream<Unit> units(Backup backup) {
    return units.in(backup.getMetadata().getNamespace());
  }

  private List<Candidate> candidates(Backup backup, Set<String> failed) {
    String type = backup.getSpec().type();
    Map<String, NodeFitness> fitness = topologies.fitness(backup.getMetadata().getNamespace());
    return units(backup)
        .filter(unit -> !isTestRestoreUnit(unit))
        .flatMap(unit ->
            EngineContainer.of(unit)
                .filter(container -> container.type().equals(type))
                .map(container -> candidate(unit, container, failed, fitness))
                .stream())
        .toList();
  }

  /** The Unit of a test restore is about to be deleted. */
  private static boolean isTestRestoreUnit(Unit unit) {
    Map<String, String> labels = unit.getMetadata().getLabels();
    return labels != null && labels.containsKey(Names.LABEL_TRIAL);
  }

  private Candidate candidate(
      Unit unit, EngineContainer container, Set<String> failed, Map<String, NodeFitness> fitness) {
    String name = unit.getMetadata().getName();
    String set = UnitLabels.set(unit).orElse("");
    Optional<TopologyState> topology =
        topologies.state(container.type(), unit.getMetadata().getNamespace(), set);
    NodeFitness unreported =
        topology.isPresent() || expectsTopology(unit) ? NodeFitness.UNFIT : NodeFitness.CURRENT;
    NodeFitness fit = fitness.getOrDefault(name, unreported);
    return new Candidate(
        name,
        set,
        UnitLabels.ordinal(unit),
        unit.getStatus() != null
            && unit.getStatus().phase() == UnitStatus.Phase.READY
            && unit.getMetadata().getDeletionTimestamp() == null,
        fit == NodeFitness.PRIMARY || topology.filter(one -> one.source().equals(name)).isPresent(),
        container.version(),
        failed.contains(name),
        fit != NodeFitness.UNFIT,
        units
            .engine(unit)
            .filter(engine -> IndependentUnits.includes(unit, engine, fitness::containsKey))
            .isPresent());
  }

  /** Its topology object may be missing briefly, for example just after the runtime has started. */
  private boolean expectsTopology(Unit unit) {
    return UnitLabels.topologyMode(unit)
        .flatMap(mode -> units.engine(unit).flatMap(one -> one.descriptor().mode(mode)))
        .filter(mode -> !mode.topologyKind().isEmpty())
        .isPresent();
  }

  /** Falls back to the API server, because a call that was just created may not be cached yet. */
  private Optional<GrpcCall> findCall(Backup backup, String name, Context<Backup> context) {
    return context
        .getSecondaryResourcesAsStream(GrpcCall.class)
        .filter(call -> call.getMetadata().getName().equals(name))
        .findFirst()
        .or(() -> mayHaveCall(backup) ? fetchCall(backup, name) : Optional.empty())
        .filter(call -> Owners.controls(backup, call))
        .filter(call -> call.getMetadata().getDeletionTimestamp() == null);
  }

  private static boolean mayHaveCall(Backup backup) {
    return backup.getStatus() != null && backup.getStatus().call() != null;
  }

  private Optional<GrpcCall> fetchCall(Backup backup, String name) {
    return Optional.ofNullable(
        client
            .resources(GrpcCall.class)
            .inNamespace(backup.getMetadata().getNamespace())
            .withName(name)
            .get());
  }

  private void act(BackupView view, BackupDecision decision) {
    Backup backup = view.backup();
    switch (decision.step()) {
      case CREATE_CALL ->
          decision
              .unit()
              .ifPresent(unit ->
                  applier.create(
                      withDefinition(
                          BackupCalls.backupCall(backup, unit.name(), view.now()),
                          backup,
                          unit.set())));
      case CANCEL -> view.backupCall().ifPresent(this::cancel);
      case REMOVE -> decision.unit().ifPresent(unit -> remove(view, unit.name()));
      case RETRY_REMOVE -> view.discardCall().ifPresent(call -> client.resource(call).delete());
      case DELETE -> {
        LOG.info("deleting {}: {}", backup.getMetadata().getName(), decision.message());
        client.resource(backup).delete();
      }
      case NONE -> {
        // The backup is running, waiting or finished.
      }
    }
  }

  /** A restore reads the definition from its full backup, so log backups go without. */
  private GrpcCall withDefinition(GrpcCall call, Backup backup, String setName) {
    if (setName.isEmpty()
        || Names.logSchedule(setName)
            .equals(backup.getMetadata().getLabels().get(Names.LABEL_BACKUP_SCHEDULE))) {
      return call;
    }
    UnitSet set =
        client
            .resources(UnitSet.class)
            .inNamespace(call.getMetadata().getNamespace())
            .withName(setName)
            .get();
    if (set != null) {
      var annotation =
          Map.of(
              Names.ANNOTATION_DEFINITION,
              SetDefinition.read(client, set)
                  .withVolumesCreated(volumesCreated(backup))
                  .withAccessParameters(
                      engines
                          .find(set.getSpec().type())
                          .map(Engine::accessParameters)
                          .orElse(Set.of()))
                  .storedForm());
      call.setMetadata(call.getMetadata().edit().addToAnnotations(annotation).build());
      // The Backup has it too, so that a list of them tells the namesakes apart.
      Map<String, Object> fields =
          Map.of(
              "annotations",
              annotation,
              "resourceVersion",
              backup.getMetadata().getResourceVersion());
      backup.setMetadata(MetadataPatch.merge(client, backup, fields).getMetadata());
    }
    return call;
  }

  private void cancel(GrpcCall call) {
    client
        .resource(call)
        .patch(
            new PatchContext.Builder()
                .withPatchType(PatchType.JSON_MERGE)
                .withFieldManager(FIELD_MANAGER)
                .build(),
            "{\"spec\":{\"cancel\":true}}");
  }

  private void remove(BackupView view, String unit) {
    String location = Objects.requireNonNull(view.backup().getStatus()).location();
    applier.create(
        BackupCalls.discardCall(
            view.backup(), unit, Objects.requireNonNull(location), view.removal().orElseThrow()));
  }
}
