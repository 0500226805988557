package io.upm.hub.engines.backup;

import io.upm.api.Backup;
import io.upm.api.BackupStatus;
import io.upm.api.EngineSpec;
import io.upm.api.Names;
import io.upm.api.SetBackupSpec;
import io.upm.api.UnitSet;
import io.upm.hub.fleet.EngineCatalog;
import io.upm.hub.fleet.UserCluster;
import io.upm.spi.action.BackupDescriptor;
import io.upm.view.Fields;
import io.upm.view.backup.LogFlush;
import io.upm.view.backup.StoredBackup;
import io.upm.view.backup.StoredBackup.Content;
import io.upm.view.backup.StoredSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The Backup objects of one UnitSet, in the form that {@code upm restore} reads from a bucket. It
 * does no I/O.
 *
 * @param live the UnitSet, unless it was deleted
 */
public record SetBackups(
    String project,
    String name,
    List<Backup> objects,
    Optional<UnitSet> live,
    Optional<EngineSpec> engine) {
  private static final String RECOVERABLE_FROM = "recoverableFrom";
  private static final String RECOVERABLE_UNTIL = "recoverableUntil";

  public static String setOf(Backup backup) {
    return Optional.ofNullable(backup.getSpec().unitSet())
        .orElseGet(() -> Fields.text(backup.getSpec().unit()).replaceFirst("-\\d+$", ""));
  }

  public static Content contentOf(Backup backup) {
    Optional<BackupStatus> status = Optional.ofNullable(backup.getStatus());
    Map<String, String> values = status.map(BackupStatus::values).orElse(Map.of());
    String ownFolder = "/%s/%s/".formatted(backup.getMetadata().getNamespace(), setOf(backup));
    if (status
        .map(BackupStatus::location)
        .filter(
            location -> location.matches(".*" + Pattern.quote(ownFolder) + "[^/]+/\\d{8}T[^/]+/?"))
        .isPresent()) {
      return Content.PARTIAL;
    }
    if (!values.containsKey(BackupDescriptor.BASE)) {
      return Names.logSchedule(setOf(backup))
              .equals(backup.getMetadata().getLabels().get(Names.LABEL_BACKUP_SCHEDULE))
          ? Content.LOGS
          : Content.FULL;
    }
    return values.containsKey(RECOVERABLE_UNTIL) ? Content.LOGS : Content.INCREMENTAL;
  }

  /** Returns empty unless the backup has succeeded, and is not being deleted. */
  public static Optional<StoredBackup> stored(Backup backup) {
    Content content = contentOf(backup);
    return Optional.ofNullable(backup.getStatus())
        .filter(status ->
            status.phase() == BackupStatus.Phase.SUCCEEDED && !backup.getSpec().discarded())
        .flatMap(status ->
            Optional.ofNullable(
                    Fields.time(
                        content == Content.LOGS
                            ? status.values().get(RECOVERABLE_UNTIL)
                            : status
                                .values()
                                .getOrDefault(
                                    RECOVERABLE_FROM, Fields.text(status.completionTime()))))
                .map(time ->
                    new StoredBackup(
                        backup.getMetadata().getName(),
                        Fields.text(status.location()),
                        content,
                        backup.getSpec().type(),
                        Fields.text(status.engineVersion()),
                        backup.getSpec().action(),
                        time,
                        Objects.requireNonNullElse(status.bytes(), 0L),
                        Objects.requireNonNullElse(status.storedBytes(), 0L),
                        /* keyId= */ "",
                        status.values().getOrDefault("life", ""),
                        status.values())));
  }

  public StoredSet storedSet() {
    return new StoredSet(
        project,
        name,
        objects.stream().flatMap(backup -> stored(backup).stream()).toList(),
        hasLogArchive());
  }

  /**
   * Whether agents have archived logs by themselves. For a deleted set, only its scheduled backups
   * tell that it had {@code spec.backup}.
   */
  private boolean hasLogArchive() {
    if (objects.stream()
        .flatMap(backup -> stored(backup).stream())
        .filter(StoredBackup::startsSet)
        .max(Comparator.comparing(StoredBackup::time))
        .filter(newest -> newest.position().containsKey(BackupDescriptor.LOG_ARCHIVE))
        .isPresent()) {
      return true;
    }
    return engine.stream()
            .flatMap(one -> one.modes().stream())
            .anyMatch(EngineSpec.Mode::archivesLogs)
        && live.map(set ->
                Optional.ofNullable(set.getSpec().backup())
                    .filter(SetBackupSpec::archivesLogs)
                    .isPresent())
            .orElseGet(() ->
                objects.stream()
                    .anyMatch(backup ->
                        Names.backupSchedule(name)
                            .equals(
                                backup
                                    .getMetadata()
                                    .getLabels()
                                    .get(Names.LABEL_BACKUP_SCHEDULE))));
  }

  /** Returns the store in which the running set can archive its newest logs on request. */
  public Optional<String> flushableStore() {
    boolean hasLogs =
        engine.stream()
            .flatMap(one -> one.modes().stream())
            .anyMatch(mode -> mode.archivesLogs() || mode.logAction() != null);
    return live.filter(_ -> hasLogs)
        .flatMap(set ->
            Optional.ofNullable(set.getSpec().backup())
                .map(SetBackupSpec::store)
                .filter(store -> LogFlush.obstacle(set, store).isEmpty()));
  }

  public static SetBackups read(
      UserCluster cluster, EngineCatalog engines, String project, String name) {
    Optional<UnitSet> live = cluster.find(UnitSet.class, project, name);
    List<Backup> objects =
        cluster.list(Backup.class, project).stream()
            .filter(backup -> setOf(backup).equals(name))
            .toList();
    Optional<String> type =
        live.map(set -> set.getSpec().type())
            .or(() -> objects.stream().findFirst().map(backup -> backup.getSpec().type()));
    return new SetBackups(
        project, name, objects, live, type.flatMap(one -> engines.find(cluster, one, "")));
  }
}
