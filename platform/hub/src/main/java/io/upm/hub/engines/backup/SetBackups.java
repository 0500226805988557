package io.upm.hub.engines.backup;

import io.upm.api.Backup;
import io.upm.api.EngineSpec;
import io.upm.api.Names;
import io.upm.api.SetBackupSpec;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.hub.fleet.EngineCatalog;
import io.upm.hub.fleet.UserCluster;
import io.upm.operations.backup.LogFlush;
import io.upm.operations.catalog.CatalogCodec;
import io.upm.operations.catalog.DataOrigin;
import io.upm.operations.catalog.RecoveryWindow;
import io.upm.operations.catalog.StoredSet;
import io.upm.operations.identity.Namesakes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
    List<Unit> units,
    Optional<UnitSet> live,
    Optional<EngineSpec> engine) {
  public StoredSet storedSet() {
    StoredSet stored = CatalogCodec.fromObjects(project, name, objects, units);
    return hasLogArchive(stored) ? stored.withLogArchive() : stored;
  }

  /** Returns the Backup with a name, if that is a snapshot. */
  public Optional<Backup> findSnapshot(String backup) {
    return objects.stream()
        .filter(one -> one.getMetadata().getName().equals(backup) && one.getSpec().takesSnapshot())
        .findFirst();
  }

  /** Whether the Backup with a name belongs to an earlier database. */
  public boolean isOfEarlierDatabase(String backup) {
    return objects.stream()
        .filter(one -> one.getMetadata().getName().equals(backup))
        .anyMatch(one -> namesakes().isOfEarlierDatabase(one));
  }

  /** The running set's spec doesn't say whether the earlier databases have archived their logs. */
  public StoredSet storedSetOfEarlierDatabases() {
    List<Backup> earlier = objects.stream().filter(namesakes()::isOfEarlierDatabase).toList();
    StoredSet own =
        new SetBackups(
                project,
                name,
                earlier,
                /* units= */ List.of(),
                /* live= */ Optional.empty(),
                engine)
            .storedSet();
    return new StoredSet(project, name, storedSet().backups(), own.logArchive());
  }

  /** Leaves the earlier databases out, unless the last one was restored, and so continues one. */
  SetBackups ofLastDatabase() {
    return new SetBackups(project, name, namesakes().withoutEarlier(objects), units, live, engine);
  }

  public Namesakes namesakes() {
    return Namesakes.of(storedSet(), live.map(set -> DataOrigin.of(set, units)));
  }

  /** Scheduled log backups reach the present, because a restore takes one more first. */
  Optional<RecoveryWindow> recoveryWindow() {
    StoredSet stored = storedSet();
    return RecoveryWindow.of(
        !stored.logArchive() && flushableStore().isPresent()
            ? stored.assumingLogsUntilNow()
            : stored);
  }

  /**
   * Whether agents have archived logs by themselves. For a deleted set, only its scheduled backups
   * tell that it had {@code spec.backup}. That also holds if a newer set has its name, such as a
   * replacement whose restore has failed.
   */
  private boolean hasLogArchive(StoredSet stored) {
    boolean archivesNow =
        live.map(set -> set.getSpec().backup()).filter(SetBackupSpec::archivesLogs).isPresent();
    boolean originalIsGone =
        live.map(set -> Instant.parse(set.getMetadata().getCreationTimestamp()))
            .filter(
                created -> stored.bases().stream().anyMatch(base -> base.time().isAfter(created)))
            .isEmpty();
    boolean wasScheduled =
        objects.stream()
            .map(backup -> backup.getMetadata().getLabels().get(Names.LABEL_BACKUP_SCHEDULE))
            .anyMatch(Names.backupSchedule(name)::equals);
    return modes().anyMatch(EngineSpec.Mode::archivesLogs)
        && (archivesNow || (originalIsGone && wasScheduled));
  }

  private Stream<EngineSpec.Mode> modes() {
    return engine.stream().flatMap(one -> one.modes().stream());
  }

  /** Returns the store in which the running set can archive its newest logs on request. */
  public Optional<String> flushableStore() {
    boolean hasLogs = modes().anyMatch(mode -> mode.archivesLogs() || mode.logAction() != null);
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
            .filter(backup -> CatalogCodec.setOf(backup).equals(name))
            .toList();
    Optional<String> type =
        live.map(set -> set.getSpec().type())
            .or(() -> objects.stream().findFirst().map(backup -> backup.getSpec().type()));
    List<Unit> units =
        cluster.list(Unit.class, project).stream()
            .filter(unit -> name.equals(unit.getMetadata().getLabels().get(Names.LABEL_SET)))
            .toList();
    return new SetBackups(
        project, name, objects, units, live, type.flatMap(one -> engines.find(cluster, one, "")));
  }

  /** Returns the Backups of a project by the name of their set, without the engines. */
  static List<SetBackups> readAll(UserCluster cluster, String project) {
    Map<String, UnitSet> sets =
        cluster.list(UnitSet.class, project).stream()
            .collect(Collectors.toMap(set -> set.getMetadata().getName(), set -> set));
    Map<String, List<Unit>> units =
        cluster.list(Unit.class, project).stream()
            .collect(
                Collectors.groupingBy(
                    unit -> unit.getMetadata().getLabels().getOrDefault(Names.LABEL_SET, "")));
    var all = new ArrayList<SetBackups>();
    cluster.list(Backup.class, project).stream()
        .collect(Collectors.groupingBy(CatalogCodec::setOf))
        .forEach((name, objects) ->
            all.add(
                new SetBackups(
                    project,
                    name,
                    objects,
                    units.getOrDefault(name, List.of()),
                    Optional.ofNullable(sets.get(name)),
                    /* engine= */ Optional.empty())));
    return all;
  }
}
