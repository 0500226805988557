package io.upm.runtime.upgrade;

import io.upm.api.Backup;
import io.upm.api.GrpcCallStatus;
import io.upm.api.UnitSet;
import io.upm.api.UpgradeProgressStatus;
import io.upm.api.UpgradeProgressStatus.Phase;
import io.upm.api.UpgradeStatus;
import io.upm.operations.backup.RestoreChoice;
import io.upm.operations.catalog.CatalogCodec;
import io.upm.operations.catalog.StoredBackup;
import io.upm.records.capability.OnlineUpgradeCodec;
import io.upm.records.capability.OnlineUpgradeCodec.Action;
import io.upm.runtime.backup.TemporarySet;
import io.upm.runtime.steps.StepAttempts.Done;
import io.upm.runtime.steps.StepAttempts.Running;
import io.upm.runtime.steps.StepAttempts.State;
import io.upm.runtime.steps.Write;
import io.upm.runtime.upgrade.UpgradeObservation.EngineFacts;
import io.upm.spi.action.BackupProfile;
import io.upm.spi.action.UpgradeActions;
import io.upm.spi.capability.OnlineUpgradeCapability.Findings;
import io.upm.spi.capability.OnlineUpgradeCapability.StartPosition;
import io.upm.spi.capability.SnapshotCapability;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides the phases that build and upgrade the copy. The original takes the writes in all of them,
 * so each failure just ends the Upgrade. Has no side effects.
 */
record DecideCopy(UpgradeSteps steps, UpgradeSide original, EngineFacts engine) {
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(3);
  private static final int FLUSH_ATTEMPTS = 3;

  UpgradeProgressStatus decide() {
    Phase phase = status().phase();
    if (phase == Phase.CHECKING) {
      return check();
    }
    if (phase == Phase.PUBLISHING) {
      return publish();
    }
    TemporarySet temporary = steps.observed.temporary();
    if (phase == Phase.RESTORING && temporary.set().isEmpty() && temporary.hasNoData()) {
      return flushAndCreateCopy();
    }
    UpgradeSide copy =
        steps.observed.copy().filter(one -> !one.set().isMarkedForDeletion()).orElse(null);
    if (copy == null) {
      return steps.giveUp(
          "UnitSet %s was deleted or replaced.".formatted(steps.upgrade.copyName()));
    }
    Optional<String> halt = copy.halt();
    if (halt.isPresent() && phase != Phase.REHEARSED) {
      return steps.giveUp("The copy can't be upgraded: " + halt.get());
    }
    return switch (phase) {
      case RESTORING -> restore(temporary, copy);
      case PREPARING -> prepare(copy);
      case CONVERTING -> convert(copy);
      case VERIFYING -> verify(copy);
      case EXPANDING -> expand(copy);
      default ->
          Boolean.TRUE.equals(steps.upgrade.getSpec().keep())
              ? steps.stay("")
              : steps.enter(Phase.CLEANING_UP);
    };
  }

  private UpgradeProgressStatus check() {
    Optional<String> refusal = refusal();
    if (refusal.isPresent()) {
      return steps.giveUp(refusal.get());
    }
    Backup backup =
        steps
            .observed
            .newestBackup(original, this::isUsable)
            .filter(this::hasCurrentVersion)
            .orElse(null);
    if (backup == null) {
      return steps.stay(
          "the current version has no full backup yet. To take one, run: upm backup %s -n %s"
              .formatted(original.name(), original.set().getMetadata().getNamespace()));
    }
    if (!rehearses() && !original.isSettled()) {
      return steps.stay("%s is not ready yet".formatted(original.name()));
    }
    if (!engine.actions().contains(Action.CHECK.id())) {
      return begin(backup, List.of());
    }
    return steps.after(
        steps.run(Action.CHECK, original, Optional.empty(), UpgradeSteps.MAX_ATTEMPTS),
        done -> afterCheck(backup, OnlineUpgradeCodec.decodeFindings(done.values())),
        steps::giveUp);
  }

  private Optional<String> refusal() {
    TemporarySet temporary = steps.observed.temporary();
    // Velero restores an Upgrade with another UID, and without its status.
    if (!rehearses() && temporary.set().filter(UnitSet::isUpgradeCopy).isPresent()) {
      return Optional.of(
          ("UnitSet %s is the copy of another Upgrade, and may have later writes than %s, which may be fenced."
                  + " Restore a backup of the one that took the writes into a new set, which has no fence.")
              .formatted(steps.upgrade.copyName(), original.name()));
    }
    if (temporary.set().isPresent() || !temporary.hasNoData()) {
      return Optional.of(
          "The copy needs the name %s, but a UnitSet or its volumes have it. Delete them."
              .formatted(steps.upgrade.copyName()));
    }
    if (original.spec().backup() == null) {
      return Optional.of(
          "%s has no spec.backup, from which the copy is restored.".formatted(original.name()));
    }
    if (original.spec().standbyOf() != null) {
      return Optional.of("%s is a standby. Upgrade its source.".formatted(original.name()));
    }
    if (original.spec().hasVersion(steps.upgrade.getSpec().version())) {
      return Optional.of("%s already has that version.".formatted(original.name()));
    }
    return engine
        .versionProblem()
        .or(() ->
            Optional.of("The plugin of %s has no online upgrade.".formatted(original.spec().type()))
                .filter(_ -> !rehearses() && !engine.actions().contains(Action.HAND_OVER.id())));
  }

  private boolean isUsable(String action) {
    return engine.fullBackups().contains(action)
        || (rehearses()
            && engine.checks().containsKey(action)
            && !action.equals(SnapshotCapability.TAKE_ACTION));
  }

  /** The logs of an earlier major version don't lead to the present. */
  private boolean hasCurrentVersion(Backup backup) {
    String version = Objects.requireNonNullElse(backup.getStatus().engineVersion(), "");
    return version.split("\\.", 2)[0].equals(original.spec().version().split("\\.", 2)[0]);
  }

  private UpgradeProgressStatus afterCheck(Backup backup, Findings findings) {
    List<String> obstacles =
        Stream.concat(OnlineRules.obstacles(original.set()).stream(), findings.obstacles().stream())
            .toList();
    if (rehearses()) {
      return begin(backup, obstacles);
    }
    if (!obstacles.isEmpty()) {
      return steps
          .giveUp("An online upgrade would lose or break something. " + String.join(" ", obstacles))
          .with(next -> next.obstacles = obstacles);
    }
    if (findings.parameters().isEmpty()) {
      return begin(backup, obstacles);
    }
    String needed =
        new TreeMap<>(findings.parameters())
            .entrySet().stream().map(Object::toString).collect(Collectors.joining(", "));
    return steps
        .repeatAfter(
            CHECK_INTERVAL,
            "%s does not yet run with these spec.parameters, which need a restart: %s"
                .formatted(original.name(), needed))
        .with(next -> next.requiredParameters = findings.parameters());
  }

  private UpgradeProgressStatus begin(Backup backup, List<String> obstacles) {
    boolean replaysLogs =
        engine.actions().contains(BackupProfile.FLUSH_ACTION)
            && engine.fullBackups().contains(backup.getSpec().action())
            && Objects.requireNonNull(original.spec().backup()).archivesLogs();
    return steps.enter(
        rehearses() ? Phase.RESTORING : Phase.PUBLISHING,
        next -> {
          next.backup = backup.getMetadata().getName();
          next.fromVersion = original.spec().version();
          next.restoreTarget = replaysLogs ? "latest" : null;
          next.snapshot = replaysLogs && rehearses() ? snapshotAfter(backup) : null;
          next.obstacles = obstacles;
          next.requiredParameters = Map.of();
        });
  }

  private @Nullable String snapshotAfter(Backup backup) {
    return CatalogCodec.fromObject(backup)
        .flatMap(base ->
            new RestoreChoice(base, RestoreChoice.LATEST)
                .snapshotAmong(steps.observed.backups(), original.name()))
        .map(StoredBackup::id)
        .orElse(null);
  }

  private UpgradeProgressStatus publish() {
    return steps.after(
        steps.run(Action.PUBLISH, original, Optional.empty(), UpgradeSteps.MAX_ATTEMPTS),
        done -> {
          StartPosition start = OnlineUpgradeCodec.decodePosition(done.values());
          return steps.enter(
              Phase.RESTORING,
              next -> {
                next.restoreTarget = start.restoreTarget();
                next.position = start.token();
              });
        },
        steps::giveUp);
  }

  /** After a failed flush, the restore says whether the archive suffices. */
  private UpgradeProgressStatus flushAndCreateCopy() {
    if (status().restoreTarget() != null
        && steps.call(
                "flush",
                original,
                UpgradeObjects.plainCall(BackupProfile.FLUSH_ACTION, original),
                FLUSH_ATTEMPTS)
            instanceof Running running) {
      return steps.stay(running.detail());
    }
    steps.write(Write.Verb.CREATE, steps.objects.restoredCopy(original));
    return steps.stay("");
  }

  private UpgradeProgressStatus restore(TemporarySet temporary, UpgradeSide copy) {
    Optional<GrpcCallStatus> ended = temporary.endedRestore();
    if (ended.filter(call -> call.phase() != GrpcCallStatus.Phase.SUCCEEDED).isPresent()) {
      return steps.giveUp("The restore has failed: " + ended.get().message());
    }
    if (!copy.isSettled()) {
      return steps.stay(temporary.progress(steps.observed.now()));
    }
    return steps.enter(
        engine.actions().contains(UpgradeActions.PREPARE) ? Phase.PREPARING : Phase.CONVERTING);
  }

  /** The webhook accepts the new version once the Unit reports the preparation. */
  private UpgradeProgressStatus prepare(UpgradeSide copy) {
    return steps.after(
        steps.call("prepare", copy, steps.objects.preparation(copy), /* maxAttempts= */ 1),
        done ->
            steps.observed.isPrepared()
                ? steps.enter(
                    Phase.CONVERTING,
                    next -> next.notes = withNote(done.values().get(UpgradeActions.REBUILDS)))
                : steps.stay(""),
        cause -> steps.giveUp("The copy can't be upgraded: " + cause));
  }

  private UpgradeProgressStatus convert(UpgradeSide copy) {
    if (!copy.spec().hasVersion(steps.upgrade.getSpec().version())) {
      steps.write(Write.Verb.UPDATE, steps.objects.convertedCopy(original));
      return steps.stay("");
    }
    if (!copy.isSettled()) {
      return steps.stay(copy.progress());
    }
    Optional<UpgradeStatus> check = copy.upgradeCheck();
    Instant stopped = Instant.parse(check.map(UpgradeStatus::checkedAt).orElse(status().since()));
    return steps.enter(
        Phase.VERIFYING,
        next -> {
          next.conversionSeconds = Duration.between(stopped, steps.observed.now()).toSeconds();
          next.notes = withNote(check.map(UpgradeStatus::message).orElse(null));
        });
  }

  private UpgradeProgressStatus verify(UpgradeSide copy) {
    State checked =
        steps.observed.backups().stream()
            .filter(backup -> backup.getMetadata().getName().equals(status().backup()))
            .flatMap(backup -> Stream.ofNullable(engine.checks().get(backup.getSpec().action())))
            .findFirst()
            .map(action ->
                steps.call(
                    "verify", copy, UpgradeObjects.plainCall(action, copy), /* maxAttempts= */ 1))
            .orElse(new Done(Map.of(), "the plugin has no such check"));
    return steps.after(
        checked,
        done ->
            afterVerification(
                copy, withNote("The check of the converted data says: " + done.message())),
        cause -> steps.giveUp("The converted data have failed their check: " + cause));
  }

  /** The copy is fenced before it may run the scheduled jobs of its data. */
  private UpgradeProgressStatus afterVerification(UpgradeSide copy, List<String> notes) {
    if (rehearses()) {
      return steps.enter(Phase.REHEARSED, next -> next.notes = notes);
    }
    return steps.after(
        steps.run(Action.FENCE, copy, Optional.of(original), UpgradeSteps.MAX_ATTEMPTS),
        _ -> steps.enter(Phase.EXPANDING, next -> next.notes = notes),
        steps::giveUp);
  }

  private UpgradeProgressStatus expand(UpgradeSide copy) {
    steps.write(Write.Verb.UPDATE, steps.objects.servingCopy(original, /* isProtected= */ false));
    return copy.spec().backup() != null && copy.isSettled()
        ? steps.enter(Phase.FOLLOWING)
        : steps.stay(copy.progress());
  }

  private List<String> withNote(@Nullable String note) {
    return Stream.concat(
            status().notes().stream(), Stream.ofNullable(note).filter(text -> !text.isBlank()))
        .toList();
  }

  private boolean rehearses() {
    return steps.upgrade.rehearses();
  }

  private UpgradeProgressStatus status() {
    return steps.status;
  }
}
