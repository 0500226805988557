package io.upm.runtime.clone;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.upm.api.Backup;
import io.upm.api.BackupSchedule;
import io.upm.api.BackupSpec;
import io.upm.api.BackupStatus;
import io.upm.api.CloneSpec;
import io.upm.api.CloneSpec.Method;
import io.upm.api.CloneStatus;
import io.upm.api.CloneStatus.CopiedData;
import io.upm.api.CloneStatus.Step;
import io.upm.api.Conditions;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallStatus;
import io.upm.api.RestoreFromSpec;
import io.upm.api.UnitSetSpec;
import io.upm.operations.ViewException;
import io.upm.operations.backup.LogFlush;
import io.upm.operations.backup.PrimaryCall;
import io.upm.operations.backup.RestoreChoice;
import io.upm.operations.backup.SetDefinition;
import io.upm.operations.catalog.CatalogCodec;
import io.upm.operations.catalog.RecoveryWindow;
import io.upm.operations.catalog.StoredBackup;
import io.upm.operations.catalog.StoredSet;
import io.upm.operations.planner.CloneObstacle;
import io.upm.records.catalog.OmittedRows;
import io.upm.records.time.TypedTime;
import io.upm.runtime.backup.ResolvedBackup;
import io.upm.runtime.snapshot.SnapshotSupport;
import io.upm.runtime.steps.Write.Verb;
import io.upm.spi.action.BackupDescriptor;
import io.upm.spi.action.ClonedServer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides what an attempt restores: a new snapshot if possible, and otherwise the source's backups.
 * Has no side effects.
 *
 * @param replacesVolume whether a refresh can replace the clone's volume, which needs snapshots of
 *     it
 * @param taken the Backup that this attempt has created
 * @param flush the call with which it archives the source's newest logs
 * @param logSchedule the schedule of the source's log backups, if its agents don't archive them
 */
record DecideCloneSource(
    CloneRun run,
    CloneSource source,
    boolean replacesVolume,
    Optional<Backup> taken,
    Optional<GrpcCall> flush,
    Optional<BackupSchedule> logSchedule) {
  /** A source that is not ready by then gets no snapshot. */
  private static final Duration SOURCE_TIMEOUT = Duration.ofMinutes(5);

  CloneDecision decide() {

    // Another database may have taken the name of a masked source.
    if (run.data().filter(CopiedData::masked).isPresent()
        && spec().mask() == null
        && !source.isMasked()) {
      return run.fail(
          "This clone has masked data, but %s is not masked. Create another clone."
              .formatted(source.name()));
    }
    Optional<String> obstacle = source.obstacle(spec());
    if (obstacle.isPresent()) {
      return run.fail(obstacle.get());
    }
    Optional<String> noSnapshots = whyNoSnapshots();
    if (noSnapshots.isPresent()
        && (spec().via() == Method.SNAPSHOT || run.resource().crossesNamespaces())) {
      return run.fail("This clone needs a snapshot, but %s.".formatted(noSnapshots.get()));
    }
    Optional<Backup> named =
        source.backups().stream()
            .filter(one -> one.getMetadata().getName().equals(spec().backup()))
            .findFirst();
    Optional<CloneObstacle> refused =
        CloneObstacle.find(
            source.set(), spec().until(), spec().backup(), spec().via(), _ -> named.isPresent());
    if (refused.isPresent()) {
      return run.fail(
          "%s To list its backups, run: upm backups %s"
              .formatted(refused.get().message(), source.name()));
    }
    if (named.isPresent() && spec().until() == null) {
      return named.get().getSpec().takesSnapshot() && noSnapshots.isPresent()
          ? run.fail(
              "Backup %s is a snapshot, which can't be used because %s."
                  .formatted(spec().backup(), noSnapshots.get()))
          : restoreAlone(named.get(), /* note= */ null);
    }
    if (noSnapshots.isEmpty() && spec().until() == null) {
      return takeBackup(
          BackupSpec.snapshotOf(
              source.set(), PrimaryCall.primaryOf(source.set()), /* verify= */ null),
          /* note= */ null);
    }
    return fromBucket(noSnapshots);
  }

  private Optional<String> whyNoSnapshots() {
    if (spec().via() == Method.BUCKET) {
      return Optional.of("spec.via is Bucket");
    }
    if (source.snapshots() instanceof SnapshotSupport.Missing(String reason)) {
      return Optional.of(reason);
    }
    UnitSetSpec original = source.set().getSpec();
    if (original.hibernate()
        && original.backup() != null
        && spec().until() == null
        && spec().backup() == null) {
      return Optional.of(source.name() + " is hibernated");
    }
    return Optional.of("the clone's own volume has no snapshots")
        .filter(_ -> run.data().isPresent() && !replacesVolume);
  }

  private CloneDecision fromBucket(Optional<String> noSnapshots) {
    if (source.set().getSpec().backup() == null) {
      return run.fail(
          "%s has no spec.backup to restore from, and no snapshots, because %s."
              .formatted(source.name(), noSnapshots.orElse("")));
    }
    String note =
        noSnapshots
            .map(
                "It is restored from the bucket, because %s. That takes longer as the data grow."
                    ::formatted)
            .orElse(null);
    if (!source.archivesLogs() && spec().until() == null) {
      return source.isRunning() || taken.isPresent()
          ? takeBackup(
              ResolvedBackup.fullBackup(
                      source.set().copyWith(source.set().effectiveSpec()), source.engine(), "")
                  .orElseThrow()
                  .getSpec(),
              note)
          : choose(source.catalog(), withWarning(note, "the source is not running"), noSnapshots);
    }
    if (source.catalog().bases().isEmpty()
        && source.backups().stream()
            .anyMatch(one -> one.getStatus() == null || !one.getStatus().finished())) {
      return run.stay("the first backup of %s has not finished yet".formatted(source.name()));
    }
    return source.archivesLogs()
        ? afterFlush(note, noSnapshots)
        : choose(source.catalog(), note, noSnapshots);
  }

  /** The archive may lack the last minute. A source that is down is cloned without that. */
  private CloneDecision afterFlush(@Nullable String note, Optional<String> noSnapshots) {
    Optional<Boolean> succeeded =
        flush
            .map(call -> call.getStatus())
            .filter(GrpcCallStatus::ended)
            .map(call -> call.phase() == GrpcCallStatus.Phase.SUCCEEDED)
            .or(() ->
                taken
                    .map(backup -> backup.getStatus())
                    .filter(BackupStatus::finished)
                    .map(logs -> logs.phase() == BackupStatus.Phase.SUCCEEDED));
    if (succeeded.isEmpty() && source.isRunning()) {
      CloneDecision waiting = run.stay(source.name() + " is archiving its newest logs");
      return flush.isPresent() || taken.isPresent()
          ? waiting
          : waiting.with(Verb.CREATE, flushRequest());
    }
    StoredSet catalog =
        logSchedule.isPresent() ? source.catalog() : source.catalog().withLogArchive();
    return succeeded.orElse(false)
        ? choose(
            logSchedule.isPresent() ? catalog : catalog.assumingLogsUntilNow(), note, noSnapshots)
        : choose(
            catalog,
            spec().until() == null
                ? withWarning(note, "the source couldn't archive its newest logs")
                : note,
            noSnapshots);
  }

  private HasMetadata flushRequest() {
    if (logSchedule.isEmpty()) {
      return run.objects().call("flush", LogFlush.flushCall(source.set()).getSpec());
    }
    // It is part of the source's log archive, so the attempt's cleanup must not find it.
    Backup logs = LogFlush.logBackup(logSchedule.get(), PrimaryCall.primaryOf(source.set()));
    logs.getMetadata().setName(run.objects().named("source"));
    return logs;
  }

  private CloneDecision choose(
      StoredSet catalog, @Nullable String note, Optional<String> noSnapshots) {
    RestoreChoice choice;
    try {
      choice =
          RestoreChoice.of(
              catalog,
              Objects.requireNonNullElse(spec().backup(), ""),
              Objects.requireNonNullElse(spec().until(), ""),
              run.now());
    } catch (ViewException e) {
      return run.fail(String.valueOf(e.getMessage()));
    }
    Optional<StoredBackup> snapshot =
        choice.snapshotAmong(source.backups(), source.name()).filter(_ -> noSnapshots.isEmpty());
    ObjectNode parameters = parameters();
    if (!choice.until().isEmpty()) {
      parameters.put("until", choice.until());
    }
    var from =
        new RestoreFromSpec(
            choice.base().id(),
            /* action= */ null,
            parameters,
            /* secretRef= */ null,
            /* store= */ null,
            snapshot.map(StoredBackup::id).orElse(null));
    return begin(
        from,
        snapshot.isPresent() ? Method.SNAPSHOT : Method.BUCKET,
        choice.base(),
        timeOf(choice, catalog),
        note == null && snapshot.isEmpty()
            ? "It is restored from the bucket, because no snapshot is between that time and the backup before it."
            : note);
  }

  private Instant timeOf(RestoreChoice choice, StoredSet catalog) {
    if (!choice.until().equals(RestoreChoice.LATEST)) {
      return TypedTime.parse(choice.until()).orElse(choice.base().completeUntil());
    }
    return flush
        .map(call -> call.getStatus())
        .filter(call -> call.phase() == GrpcCallStatus.Phase.SUCCEEDED)
        .map(GrpcCallStatus::startTime)
        .map(Instant::parse)
        .or(() -> RecoveryWindow.of(catalog).map(RecoveryWindow::until))
        .orElse(choice.base().completeUntil());
  }

  private CloneDecision takeBackup(BackupSpec spec, @Nullable String note) {
    if (taken.isPresent()) {
      boolean hasStarted =
          taken.map(backup -> backup.getStatus()).map(BackupStatus::call).isPresent();
      return hasStarted || !run.hasLasted(SOURCE_TIMEOUT)
          ? restoreAlone(taken.get(), note)
          : notRunning();
    }
    return source.set().getSpec().hibernate()
        ? notRunning()
        : run.stay(activity(spec)).with(Verb.CREATE, run.objects().backup(spec));
  }

  private String activity(BackupSpec spec) {
    return (spec.takesSnapshot() ? "taking a snapshot of " : "backing up ") + source.name();
  }

  private CloneDecision notRunning() {
    return run.fail(
        "%s is not running. Start it, or clone it from its bucket with spec.via: Bucket, or the option --via bucket."
            .formatted(source.name()));
  }

  private CloneDecision restoreAlone(Backup backup, @Nullable String note) {
    BackupStatus status = backup.getStatus();
    if (status == null || !status.finished()) {
      return run.stay(
          "%s%s"
              .formatted(
                  activity(backup.getSpec()),
                  Optional.ofNullable(status)
                      .map(BackupStatus::message)
                      .map(": "::concat)
                      .orElse("")));
    }
    Optional<StoredBackup> stored = CatalogCodec.fromObject(backup);
    if (stored.isEmpty()) {
      return run.fail("The backup of %s has failed: %s".formatted(source.name(), status.message()));
    }
    String name = backup.getMetadata().getName();
    return backup.getSpec().takesSnapshot()
        ? begin(
            RestoreFromSpec.ofSnapshot(name, parameters()),
            Method.SNAPSHOT,
            stored.get(),
            stored.get().completeUntil(),
            note)
        : begin(
            new RestoreFromSpec(
                name, /* action= */ null, parameters(), /* secretRef= */ null, /* store= */ null),
            Method.BUCKET,
            stored.get(),
            stored.get().completeUntil(),
            note);
  }

  private CloneDecision begin(
      RestoreFromSpec from, Method method, StoredBackup base, Instant time, @Nullable String note) {
    if (!base.position().getOrDefault(BackupDescriptor.RESTORE_UNITS, "1").equals("1")) {
      return run.fail(
          "A clone has one unit, and the data of %s need several. Restore them with: upm restore NAME --from %1$s"
              .formatted(source.name()));
    }
    // The data of a clone are as old as its own copy.
    Optional<String> copied =
        source
            .asClone()
            .map(one -> one.getStatus())
            .map(CloneStatus::data)
            .map(CopiedData::time)
            .filter(earlier -> Instant.parse(earlier).isBefore(time));
    var copy =
        new CopiedData(
            method,
            copied.orElse(Conditions.time(time)),
            spec().mask() != null || source.isMasked(),
            base.version(),
            copied
                .map(_ ->
                    "%s It also has the changes that were made in %s until %s."
                        .formatted(
                            Objects.requireNonNullElse(note, ""),
                            source.name(),
                            Conditions.time(time))
                        .strip())
                .orElse(note));
    if (run.data().isEmpty()) {
      return run.enter(
          run.resource().crossesNamespaces() ? Step.STAGING : Step.REMOVAL, copy, from);
    }
    return run.enter(
        replacesVolume && source.snapshots() instanceof SnapshotSupport.Available
            ? Step.STAGING
            : Step.RESTORE_IN_PLACE,
        copy,
        from);
  }

  private ObjectNode parameters() {
    ObjectNode parameters = JsonNodeFactory.instance.objectNode();
    Optional.ofNullable(spec().mask())
        .ifPresent(script -> parameters.put(ClonedServer.MASK, script));
    String omitted =
        Stream.concat(
                spec().omit().stream(),
                SetDefinition.of(source.set(), List.of()).omittedKinds().stream())
            .collect(Collectors.joining(","));
    if (!omitted.isEmpty()
        && source
            .engine()
            .actionParameters(source.restoreAction().orElseThrow())
            .contains(OmittedRows.PARAMETER)) {
      parameters.put(OmittedRows.PARAMETER, omitted);
    }
    return parameters;
  }

  private static String withWarning(@Nullable String note, String cause) {
    return "%s It may lack the latest changes, because %s."
        .formatted(Objects.requireNonNullElse(note, ""), cause)
        .strip();
  }

  private CloneSpec spec() {
    return run.spec();
  }
}
