package io.upm.operations.backup;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.api.Backup;
import io.upm.api.BackupSchedule;
import io.upm.api.BackupSpec;
import io.upm.api.BackupStatus;
import io.upm.api.Conditions;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallStatus;
import io.upm.api.Names;
import io.upm.api.SetBackupSpec;
import io.upm.api.StandbyOfSpec;
import io.upm.api.UnitSet;
import io.upm.operations.Snapshot;
import io.upm.operations.ViewException;
import io.upm.operations.catalog.CatalogCodec;
import io.upm.operations.catalog.StoredSet;
import io.upm.operations.operation.GrowingPause;
import io.upm.operations.operation.Poller;
import io.upm.spi.action.BackupProfile;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Makes a running set archive its newest logs before a restore reads them. Most restores follow a
 * mistake of the last minutes, which the archive doesn't have yet. A failure is only reported,
 * because the set may be broken, and that may be the reason for the restore.
 *
 * @param failures gets a message with the set's name and the cause
 */
public record LogFlush(
    KubernetesClient client, UnitSet set, PrintWriter progress, Consumer<String> failures) {
  /** What precedes a failure in the warning of a restore. */
  public static final String RESTORE_WARNING = "the restore may lack the last changes, because ";

  private static final int DEADLINE_SECONDS = 90;
  private static final PrimaryCall FLUSH =
      new PrimaryCall(
          BackupProfile.FLUSH_ACTION,
          "flush",
          Duration.ofSeconds(DEADLINE_SECONDS),
          /* retries= */ null);

  /**
   * Flushes the logs if the set runs and archives them in this store.
   *
   * @param onValues gets the values of the agent's result, such as how far it has archived
   * @return whether the bucket may have changed
   */
  public boolean flushTo(String store, StoredSet stored, Consumer<Map<String, String>> onValues)
      throws InterruptedException {

    Optional<String> obstacle = obstacle(set, store);
    if (obstacle.isPresent()) {
      warn(obstacle.get());
      return false;
    }
    String primary = PrimaryCall.primaryOf(set);
    try {
      if (stored.logArchive()) {
        await(startFlush(onValues));
        return true;
      }
      BackupSchedule schedule =
          client
              .resources(BackupSchedule.class)
              .inNamespace(namespace())
              .withName(Names.logSchedule(name()))
              .get();
      if (schedule != null
          && !schedule.getMetadata().getAnnotations().containsKey(Names.ANNOTATION_SUPERSEDED)) {
        await(startLogBackup(logBackup(schedule, primary)));
        return true;
      }
      boolean isContinuous =
          stored.logsUntil().isPresent()
              || stored.backups().stream()
                  .anyMatch(backup -> CatalogCodec.isContinuedByArchive(backup.position()));
      if (isContinuous) {
        await(startFlush(onValues));
      }
      return isContinuous;
    } catch (KubernetesClientException e) {
      warn(e.getStatus() == null ? String.valueOf(e.getMessage()) : e.getStatus().getMessage());
      return false;
    }
  }

  /**
   * Flushes the logs of a set whose volumes are about to be deleted.
   *
   * @throws ViewException if that fails, because the deletion would lose commits
   */
  public static void beforeDeletion(
      KubernetesClient client, Snapshot snapshot, PrintWriter progress)
      throws InterruptedException {
    UnitSet set = snapshot.set().orElseThrow();
    String name = set.getMetadata().getName();
    String namespace = set.getMetadata().getNamespace();
    StoredSet stored =
        CatalogCodec.fromObjects(namespace, name, snapshot.related().backups(), snapshot.units());
    boolean hasGeneration = stored.bases().stream().anyMatch(base -> !base.generation().isEmpty());
    Consumer<String> refuse =
        failure -> {
          throw new ViewException(
              ViewException.Kind.REFUSED,
              "Nothing was deleted, because %s. Fix that and try again. To delete the set without its last commits, first run: kubectl annotate unitset %s -n %s %s=true"
                  .formatted(
                      Conditions.withoutPeriod(failure),
                      name,
                      namespace,
                      Names.ANNOTATION_ALLOW_DATA_LOSS));
        };
    new LogFlush(client, set, progress, refuse)
        .flushTo(
            Objects.requireNonNull(set.getSpec().backup()).store(),
            hasGeneration ? stored.withLogArchive() : stored,
            _ -> {});
  }

  /** Returns why the newest logs are not archived before a deletion, and what the user can do. */
  public static Optional<String> obstacleBeforeDeletion(UnitSet set) {
    if ("true".equals(set.getMetadata().getAnnotations().get(Names.ANNOTATION_ALLOW_DATA_LOSS))) {
      return Optional.of(
          "the set has the annotation %s. To keep them, remove it."
              .formatted(Names.ANNOTATION_ALLOW_DATA_LOSS));
    }
    SetBackupSpec backup = set.getSpec().backup();
    if (backup == null || !backup.archivesLogs()) {
      return Optional.of("the set archives no logs. To keep them, take a backup first.");
    }
    return obstacle(set, backup.store())
        .map(reason ->
            followsSource(set)
                ? reason + "."
                : reason + ". To keep them, start or repair the set first, or keep its volumes.");
  }

  /** Returns why a set can't archive its logs in a store now. */
  public static Optional<String> obstacle(UnitSet set, String store) {
    SetBackupSpec backup = set.getSpec().backup();
    if (backup == null || !backup.archivesLogs() || !backup.store().equals(store)) {
      return Optional.of("its spec.backup doesn't archive logs in the store " + store);
    }
    if (followsSource(set)) {
      return Optional.of("it is a standby, and its source archives them within about a minute");
    }
    return set.getStatus() == null || set.getStatus().readyUnits() == 0
        ? Optional.of("none of its units is ready")
        : Optional.empty();
  }

  private static boolean followsSource(UnitSet set) {
    StandbyOfSpec standbyOf = set.getSpec().standbyOf();
    return standbyOf != null && !Boolean.TRUE.equals(standbyOf.detach());
  }

  /** Builds the call that makes the primary's agent archive its newest logs. */
  public static GrpcCall flushCall(UnitSet set) {
    return FLUSH.build(set, JsonNodeFactory.instance.objectNode());
  }

  /** Returns the check of the call. Its value is the failure; empty after a success. */
  private Supplier<Poller.Result<Optional<String>>> startFlush(
      Consumer<Map<String, String>> onValues) {
    GrpcCall created = client.resource(flushCall(set)).create();
    return () -> {
      GrpcCallStatus status =
          Optional.ofNullable(client.resource(created).get()).map(GrpcCall::getStatus).orElse(null);
      Optional.ofNullable(status).map(GrpcCallStatus::values).ifPresent(onValues);
      return status == null || !status.ended()
          ? running()
          : ended(
              Optional.of(String.valueOf(status.message()))
                  .filter(_ -> status.phase() != GrpcCallStatus.Phase.SUCCEEDED));
    };
  }

  /** A replica may lag, so the primary takes it. It expires with the scheduled log backups. */
  public static Backup logBackup(BackupSchedule schedule, String primary) {
    BackupSpec scheduled = schedule.getSpec().backup();
    String scheduleName = schedule.getMetadata().getName();
    var backup = new Backup();
    backup.setMetadata(
        new ObjectMetaBuilder()
            .withGenerateName(scheduleName + "-")
            .withNamespace(schedule.getMetadata().getNamespace())
            .withLabels(Map.of(Names.LABEL_BACKUP_SCHEDULE, scheduleName))
            .build());
    backup.setSpec(
        new BackupSpec(
            /* unitSet= */ null,
            primary,
            scheduled.type(),
            scheduled.action(),
            scheduled.store(),
            /* parameters= */ null,
            /* secretRef= */ null,
            DEADLINE_SECONDS,
            /* retries= */ null,
            /* verify= */ null,
            /* discard= */ null));
    return backup;
  }

  private Supplier<Poller.Result<Optional<String>>> startLogBackup(Backup backup) {
    Backup created = client.resource(backup).create();
    return () -> {
      BackupStatus status =
          Optional.ofNullable(client.resource(created).get()).map(Backup::getStatus).orElse(null);
      return status == null || !status.finished()
          ? running()
          : ended(
              Optional.of(String.valueOf(status.message()))
                  .filter(_ -> status.phase() != BackupStatus.Phase.SUCCEEDED));
    };
  }

  private Poller.Result<Optional<String>> running() {
    return new Poller.Result<>(
        Optional.of("it took more than %d s".formatted(DEADLINE_SECONDS)),
        false,
        name() + " is archiving its newest logs");
  }

  private static Poller.Result<Optional<String>> ended(Optional<String> failure) {
    return new Poller.Result<>(failure, true, "");
  }

  private void await(Supplier<Poller.Result<Optional<String>>> check) throws InterruptedException {
    new Poller(new GrowingPause(), progress)
        .pollUntilDone(Duration.ofSeconds(DEADLINE_SECONDS), check)
        .value()
        .ifPresent(this::warn);
  }

  private void warn(String cause) {
    failures.accept("%s couldn't archive its newest logs: %s".formatted(name(), cause));
  }

  private String name() {
    return set.getMetadata().getName();
  }

  private String namespace() {
    return set.getMetadata().getNamespace();
  }
}
