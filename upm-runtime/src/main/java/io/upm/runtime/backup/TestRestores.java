package io.upm.runtime.backup;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.api.Backup;
import io.upm.api.BackupSpec;
import io.upm.api.BackupStatus;
import io.upm.api.GrpcCall;
import io.upm.api.Owners;
import io.upm.api.TrialStatus;
import io.upm.api.Unit;
import io.upm.api.UnitLabels;
import io.upm.api.UnitSet;
import io.upm.operations.NamespaceReader;
import io.upm.runtime.engine.DataCheck;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.engine.EngineRegistry;
import io.upm.runtime.kube.Applier;
import io.upm.runtime.kube.ReconcilerEnvironment;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Observes the inputs of a test restore and performs the decided step. Test restores are rare, so
 * everything is read from the API server. Each write is idempotent.
 */
final class TestRestores {
  private static final Logger LOG = LoggerFactory.getLogger(TestRestores.class);

  /** HTTP status codes that a retry will not change. */
  private static final Set<Integer> PERMANENT_ERRORS = Set.of(400, 403, 422);

  private final KubernetesClient client;
  private final EngineRegistry engines;
  private final InstantSource clock;
  private final Applier applier;
  private final TestRestoreLimiter limiter;

  /**
   * @param backups returns the cached Backups of a namespace
   */
  TestRestores(
      ReconcilerEnvironment environment,
      EngineRegistry engines,
      Applier applier,
      Function<String, Stream<Backup>> backups) {
    this.client = environment.client();
    this.engines = engines;
    this.clock = environment.clock();
    this.applier = applier;
    this.limiter =
        new TestRestoreLimiter(
            backup -> backups.apply(backup.getMetadata().getNamespace()),
            namespace -> name -> find(Backup.class, namespace, name));
  }

  TestRestoreView observe(Backup backup) {
    BackupSpec spec = backup.getSpec();
    Optional<Engine> engine = engines.find(spec.type());
    Optional<DataCheck> check = engine.map(Engine::checks).map(all -> all.get(spec.action()));
    TrialStatus trial = Objects.requireNonNull(backup.getStatus()).trial();
    boolean begun = trial != null && trial.inProgress();
    boolean mayCreate = trial == null || !begun || trial.phase() == TrialStatus.Phase.STARTING;
    Optional<UnitSet> original = mayCreate ? original(backup) : Optional.empty();
    boolean ready = !begun && check.isPresent() && original.isPresent();
    var cluster = new NamespaceReader(client, backup.getMetadata().getNamespace());
    return new TestRestoreView(
        backup,
        engine.isPresent(),
        check,
        original,
        ready && DecideTestRestore.isRequested(spec)
            ? limiter.tryAcquire(backup)
            : Optional.empty(),
        begun ? TemporarySet.read(cluster, TestRestoreObjects.setName(backup)) : TemporarySet.NONE,
        begun
            ? cluster
                .find(GrpcCall.class, TestRestoreObjects.checkCallName(backup))
                .filter(call -> Owners.controls(backup, call))
            : Optional.empty(),
        clock.instant());
  }

  private Optional<UnitSet> original(Backup backup) {
    BackupSpec spec = backup.getSpec();
    String namespace = backup.getMetadata().getNamespace();
    return Optional.ofNullable(spec.unitSet())
        .or(() ->
            Optional.ofNullable(spec.unit())
                .flatMap(unit -> find(Unit.class, namespace, unit))
                .flatMap(UnitLabels::set))
        .flatMap(set -> find(UnitSet.class, namespace, set))
        .filter(set -> set.getSpec() != null);
  }

  private <T extends HasMetadata> Optional<T> find(Class<T> type, String namespace, String name) {
    return Optional.ofNullable(client.resources(type).inNamespace(namespace).withName(name).get());
  }

  /**
   * Performs the decided step.
   *
   * @return the decision to report
   */
  TestRestoreDecision act(TestRestoreView view, TestRestoreDecision decision) {
    Backup backup = view.backup();
    return switch (decision.step()) {
      case NONE -> decision;
      case CREATE_SET ->
          view.original()
              .map(original -> createSet(view, decision, original))
              .orElseGet(() ->
                  DecideTestRestore.refused(
                      view, decision.status(), "the backup's UnitSet was deleted"));
      case CREATE_CHECK ->
          create(
              view,
              decision,
              TestRestoreObjects.checkCall(
                  backup, decision.status(), view.check().orElseThrow(), view.now()));
      case REMOVE_SET -> {
        view.temporary().set().ifPresent(this::remove);
        yield decision;
      }
    };
  }

  private TestRestoreDecision createSet(
      TestRestoreView view, TestRestoreDecision decision, UnitSet original) {
    Backup backup = view.backup();
    return engines
        .find(backup.getSpec().type())
        .flatMap(
            engine -> new TestRestoreLogs(client, applier).findTarget(backup, original, engine))
        .map(until ->
            create(
                view,
                decision,
                TestRestoreObjects.replaying(
                    TestRestoreObjects.set(backup, original.effectiveSpec()), backup, until)))
        .orElseGet(() ->
            new TestRestoreDecision(
                decision.step(),
                decision
                    .status()
                    .withPhase(
                        TrialStatus.Phase.STARTING, "waiting until the newest logs are archived"),
                Optional.of(DecideTestRestore.POLL_INTERVAL)));
  }

  private TestRestoreDecision create(
      TestRestoreView view, TestRestoreDecision decision, HasMetadata object) {
    requireCurrentStatus(view.backup());
    String description = object.getKind() + " " + object.getMetadata().getName();
    LOG.info(
        "creating {} for the test restore of Backup {}",
        description,
        view.backup().getMetadata().getName());
    try {
      applier.create(object);
      return decision;
    } catch (KubernetesClientException e) {
      if (!PERMANENT_ERRORS.contains(e.getCode())) {
        throw e;
      }
      String reason = e.getStatus() == null ? e.getMessage() : e.getStatus().getMessage();
      return DecideTestRestore.refused(
          view, decision.status(), "%s is refused: %s".formatted(description, reason));
    }
  }

  /** Prevents creating an object on the basis of a stale cache. */
  private void requireCurrentStatus(Backup backup) {
    TrialStatus cached = Objects.requireNonNull(backup.getStatus()).trial();
    Optional<TrialStatus> now =
        find(Backup.class, backup.getMetadata().getNamespace(), backup.getMetadata().getName())
            .filter(live -> live.getMetadata().getUid().equals(backup.getMetadata().getUid()))
            .map(Backup::getStatus)
            .map(BackupStatus::trial);
    if (!now.equals(Optional.ofNullable(cached))) {
      throw new IllegalStateException(
          "Backup %s has changed and is reconciled again"
              .formatted(backup.getMetadata().getName()));
    }
  }

  private void remove(UnitSet set) {
    LOG.info("deleting UnitSet {}: its test restore has finished", set.getMetadata().getName());
    client.resource(set).delete();
  }
}
