package io.upm.hub.engines.move;

import io.fabric8.kubernetes.api.model.Condition;
import io.upm.api.EngineSpec;
import io.upm.api.Names;
import io.upm.api.SetBackupSpec;
import io.upm.api.SetTopologySpec;
import io.upm.hub.engines.set.RequestedSet;
import io.upm.hub.fleet.UserCluster;
import io.upm.operations.EngineCapabilities;
import io.upm.operations.Fields;
import io.upm.operations.Snapshot;
import io.upm.operations.catalog.CatalogCodec;
import io.upm.operations.catalog.StoredBackup;
import io.upm.operations.operation.StandbySwitchover;
import io.upm.records.standby.AllowedStandbys;
import io.upm.spi.capability.Capability.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/** Decides whether a set can have a standby, and whether that needs a new backup. */
record StandbySeeding(RequestedSet set, Snapshot snapshot) {
  /** The replay of the logs since an older backup may take longer than a new one. */
  private static final Duration MAX_BACKUP_AGE = Duration.ofDays(1);

  /** Returns why the set can't have a standby. */
  Optional<String> obstacle() {
    EngineSpec engine = set.requireEngine();
    return pluginObstacle(engine, set.cluster())
        .or(() -> modeObstacle(engine))
        .or(this::archiveObstacle)
        .or(this::policyObstacle);
  }

  private Optional<String> policyObstacle() {
    return Optional.ofNullable(set.spec().backup())
        .map(SetBackupSpec::allowStandbys)
        .flatMap(AllowedStandbys::parse)
        .filter(AllowedStandbys.NONE::equals)
        .map(_ -> "The set allows no standbys. Remove its spec.backup.allowStandbys.");
  }

  static Optional<String> pluginObstacle(EngineSpec engine, UserCluster cluster) {
    return !new EngineCapabilities(engine).modesWith(Kind.STANDBY).isEmpty()
        ? Optional.empty()
        : Optional.of(
            "Version %s of the %s plugin in cluster %s doesn't support standbys."
                .formatted(engine.plugin().version(), engine.displayName(), cluster.name()));
  }

  /**
   * An Engine doesn't list the modes with standbys. They share the kind of its usual replication.
   */
  private Optional<String> modeObstacle(EngineSpec engine) {
    List<String> modes = new EngineCapabilities(engine).modesWith(Kind.STANDBY);
    return Optional.ofNullable(set.spec().topology())
            .map(SetTopologySpec::mode)
            .filter(modes::contains)
            .isPresent()
        ? Optional.empty()
        : Optional.of(
            "A standby needs one of these in spec.topology.mode: %s."
                .formatted(String.join(", ", modes)));
  }

  private Optional<String> archiveObstacle() {
    boolean isContinuous =
        Optional.ofNullable(set.spec().backup())
            .map(SetBackupSpec::logSchedule)
            .map(schedule -> schedule.strip().equalsIgnoreCase(SetBackupSpec.CONTINUOUS))
            .orElseGet(() ->
                snapshot.units().stream()
                    .anyMatch(unit ->
                        unit.getMetadata()
                            .getAnnotations()
                            .containsKey(Names.ANNOTATION_BACKUP_DEFAULTS)));
    return isContinuous || alwaysArchivesContinuously()
        ? Optional.empty()
        : Optional.of(
            "A standby needs continuous log archiving. Set spec.backup.logSchedule to continuous first, which restarts the units.");
  }

  private boolean alwaysArchivesContinuously() {
    return set.mode().filter(EngineSpec.Mode::archivesLogs).isPresent();
  }

  /**
   * Whether the archive is known to lead from a recent full backup in this folder to the present.
   */
  boolean hasRecentBackup(String folder, Instant now) {
    // An earlier backup is of a previous database of this name, or from before a switchover.
    Instant earliest =
        Stream.concat(
                Stream.of(set.set().getMetadata().getCreationTimestamp()),
                StandbySwitchover.conditionOf(set.set())
                    .map(Condition::getLastTransitionTime)
                    .stream())
            .flatMap(time -> Stream.ofNullable(Fields.time(time)))
            .reduce(now.minus(MAX_BACKUP_AGE), BinaryOperator.maxBy(Comparator.naturalOrder()));
    return snapshot
            .recoveryWindow()
            .filter(window -> window.until() == null && window.gaps().isEmpty())
            .isPresent()
        && snapshot.related().backups().stream()
            .flatMap(backup -> CatalogCodec.fromObject(backup).stream())
            .filter(backup ->
                backup.content() == StoredBackup.Content.FULL
                    && backup.location().startsWith(folder))
            .max(Comparator.comparing(StoredBackup::time))
            .filter(backup ->
                backup.time().isAfter(earliest)
                    && set.spec().hasVersion(backup.version())
                    && backup.action().equals(backupAction().orElse("")))
            .filter(backup ->
                alwaysArchivesContinuously()
                    || CatalogCodec.isContinuedByArchive(backup.position()))
            .isPresent();
  }

  /**
   * Returns the action of a backup that the logs continue. An engine with a choice of archiving has
   * other defaults for new sets than its Engine lists, so the set's schedule names it.
   */
  Optional<String> backupAction() {
    return snapshot.related().schedules().stream()
        .filter(schedule ->
            !alwaysArchivesContinuously()
                && schedule.getMetadata().getName().equals(Names.backupSchedule(set.name())))
        .map(schedule -> schedule.getSpec().backup().action())
        .findFirst()
        .or(() -> set.mode().map(EngineSpec.Mode::backupAction));
  }
}
