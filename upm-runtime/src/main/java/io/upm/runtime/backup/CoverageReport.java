package io.upm.runtime.backup;

import io.upm.api.Backup;
import io.upm.api.BackupSchedule;
import io.upm.api.BackupStatus;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.CoverageStatus;
import io.upm.api.CoverageStatus.LastBackup;
import io.upm.api.CoverageStatus.LastTestRestore;
import io.upm.api.CoverageStatus.MeasuredRestore;
import io.upm.api.CoverageStatus.Window;
import io.upm.api.GrpcCallStatus;
import io.upm.api.Names;
import io.upm.api.TrialStatus;
import io.upm.api.Unit;
import io.upm.api.UnitLabels;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetStatus;
import io.upm.operations.Fields;
import io.upm.operations.RelatedObjects;
import io.upm.operations.Snapshot;
import io.upm.operations.backup.Retention;
import io.upm.operations.catalog.CatalogCodec;
import io.upm.operations.catalog.DataOrigin;
import io.upm.operations.catalog.RecoveryWindow;
import io.upm.operations.catalog.StoredBackup;
import io.upm.operations.catalog.StoredBackup.Content;
import io.upm.operations.catalog.StoredSet;
import io.upm.operations.identity.Namesakes;
import io.upm.operations.status.UnitSetRole;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Summarizes a UnitSet's backups for its status. Has no side effects.
 *
 * <p>Only backups of all data count, and only those of the database that has the name now. The
 * result doesn't depend on the current time, so an idle set's status is never rewritten.
 */
final class CoverageReport {
  private final CoverageView view;
  private final UnitSet set;
  private final String name;
  private final Instant created;
  private final DataOrigin origin;

  /** The restorable backups of this database, oldest first. */
  private final List<StoredBackup> bases;

  /** All Backups of this database. */
  private final List<Backup> backups;

  CoverageReport(CoverageView view) {
    this.view = view;
    this.set = view.set();
    this.name = set.getMetadata().getName();
    this.created = Instant.parse(set.getMetadata().getCreationTimestamp());
    this.origin = DataOrigin.of(set, view.units());
    List<Backup> ofEngine =
        view.backups().stream()
            .filter(one -> one.getSpec().type().equals(set.getSpec().type()))
            .filter(one -> !one.isMarkedForDeletion())
            .toList();
    StoredSet stored =
        CatalogCodec.fromObjects(set.getMetadata().getNamespace(), name, ofEngine, view.units());
    this.bases = basesOfRunningDatabase(stored);
    this.backups = withoutEarlierDatabases(ofEngine, stored);
  }

  private List<StoredBackup> basesOfRunningDatabase(StoredSet stored) {
    List<StoredBackup> all = stored.bases();
    // Until a recreated set has volumes, nothing shows that it continues the previous database.
    if (all.isEmpty()
        || (origin.isSetNewerThan(all.getLast()) && !origin.hasVolumesOf(all.getLast()))) {
      return List.of();
    }
    return Namesakes.of(stored, Optional.of(origin)).databases().getLast().bases();
  }

  private List<Backup> withoutEarlierDatabases(List<Backup> all, StoredSet stored) {
    Set<String> own = bases.stream().map(StoredBackup::id).collect(Collectors.toSet());
    Set<String> earlier =
        stored.bases().stream()
            .map(StoredBackup::id)
            .filter(id -> !own.contains(id))
            .collect(Collectors.toSet());
    Instant since =
        bases.isEmpty() ? created : earlier.isEmpty() ? Instant.MIN : bases.getFirst().time();
    return all.stream()
        .filter(one -> !earlier.contains(nameOf(one)))
        .filter(one -> own.contains(nameOf(one)) || !Retention.completionTime(one).isBefore(since))
        .toList();
  }

  CoverageStatus status() {
    String schedule = scheduleState();
    Optional<String> coveredBy =
        bases.isEmpty() && schedule.equals(CoverageStatus.NONE) ? backedUpPeer() : Optional.empty();
    Optional<Backup> failed = failedBackup();
    Optional<RecoveryWindow> window = window();
    return new CoverageStatus(
        exemption().or(() -> coveredBy.map(_ -> CoverageStatus.CLUSTER_MEMBER)).orElse(null),
        coveredBy.orElse(null),
        schedule,
        hibernatedSince().orElse(null),
        lastBase()
            .map(last -> new LastBackup(last.id(), text(last.time()), bytesAt(last.time())))
            .orElse(null),
        failed.map(CoverageReport::nameOf).orElse(null),
        backupDue(failed).map(CoverageReport::text).orElse(null),
        window
            .map(RecoveryWindow::until)
            .flatMap(end -> earliestDue(schedulesOf(Content.LOGS), Optional.of(end)))
            .map(CoverageReport::text)
            .orElse(null),
        lastTestRestore().orElse(null),
        measuredRestore().orElse(null),
        window.map(CoverageReport::toStatus).orElse(null),
        unitsWithoutBackup());
  }

  /** While there is a schedule, a unit's single backup doesn't count, because it grows old. */
  private List<String> unitsWithoutBackup() {
    if (view.independent().size() < 2 || bases.isEmpty()) {
      return List.of();
    }
    List<String> scheduled =
        schedulesOf(Content.FULL).stream()
            .filter(CoverageReport::isActive)
            .map(one ->
                Objects.requireNonNullElse(one.getSpec().backup().unit(), Names.unit(name, 0)))
            .toList();
    List<String> saved =
        backupsOfAllData()
            .filter(one -> hasPhase(one, BackupStatus.Phase.SUCCEEDED))
            .map(one -> Fields.text(one.getStatus().unit()))
            .filter(unit -> scheduled.isEmpty() || scheduled.contains(unit))
            .toList();
    return view.independent().stream().filter(unit -> !saved.contains(unit)).toList();
  }

  private Optional<String> exemption() {
    Map<String, String> labels = set.getMetadata().getLabels();
    if (labels.containsKey(Names.LABEL_TRIAL) || labels.containsKey(Names.LABEL_MOVE_TEST)) {
      return Optional.of(CoverageStatus.TEMPORARY);
    }
    if (view.support() == CoverageView.Support.NO_DATA) {
      return Optional.of(CoverageStatus.NO_DATA);
    }
    if (Boolean.TRUE.equals(set.getSpec().disposable())) {
      return Optional.of(CoverageStatus.DISPOSABLE);
    }
    return Optional.of(CoverageStatus.STANDBY)
        .filter(_ -> new UnitSetRole(set).isOrBecomesStandby());
  }

  /**
   * A backup of one set of a cluster has the data of all. That set's coverage says how good it is.
   */
  private Optional<String> backedUpPeer() {
    return view.cluster().stream()
        .filter(peer -> peer.getSpec().type().equals(set.getSpec().type()))
        .filter(peer ->
            coverageOf(peer)
                .filter(one -> one.usesBackups() && one.exemption() == null)
                .isPresent())
        .map(peer -> peer.getMetadata().getName())
        .filter(peer -> !peer.equals(name))
        .min(Comparator.naturalOrder());
  }

  private Optional<String> hibernatedSince() {
    return Optional.ofNullable(set.getStatus())
        .filter(_ -> set.getSpec().hibernate())
        .flatMap(status -> Conditions.find(status.conditions(), ConditionTypes.READY))
        .map(ready -> ready.getLastTransitionTime());
  }

  private String scheduleState() {
    if (view.support() != CoverageView.Support.BACKUPS) {
      return CoverageStatus.UNSUPPORTED;
    }
    List<BackupSchedule> schedules = schedulesOf(Content.FULL);
    if (schedules.isEmpty()) {
      // A valid set is about to get its schedule.
      return set.getSpec().backup() == null
          ? CoverageStatus.NONE
          : isValid() ? CoverageStatus.ACTIVE : CoverageStatus.INVALID;
    }
    if (schedules.stream().anyMatch(CoverageReport::isActive)) {
      return CoverageStatus.ACTIVE;
    }
    return schedules.stream().anyMatch(one -> one.getSpec().suspended())
        ? CoverageStatus.SUSPENDED
        : CoverageStatus.INVALID;
  }

  private boolean isValid() {
    return set.getStatus() != null
        && Conditions.isTrue(set.getStatus().conditions(), ConditionTypes.VALID);
  }

  private static boolean isActive(BackupSchedule schedule) {
    return !schedule.getSpec().suspended()
        && (schedule.getStatus() == null
            || Conditions.isTrue(schedule.getStatus().conditions(), ConditionTypes.READY));
  }

  private List<BackupSchedule> schedulesOf(Content content) {
    return view.schedules().stream()
        .filter(one -> one.getSpec().backup().type().equals(set.getSpec().type()))
        .filter(one -> contentOf(one) == content)
        .toList();
  }

  /** Only its results show that a hand-written schedule takes logs, or dumps of one database. */
  private Content contentOf(BackupSchedule schedule) {
    String scheduleName = schedule.getMetadata().getName();
    if (schedule.getSpec().backup().takesSnapshot()) {
      return Content.SNAPSHOT;
    }
    if (scheduleName.equals(Names.logSchedule(name))) {
      return Content.LOGS;
    }
    if (scheduleName.equals(Names.backupSchedule(name))) {
      return Content.FULL;
    }
    return Retention.lastSuccess(
            view.backups().stream().filter(one -> scheduleName.equals(scheduleOf(one))).toList())
        .map(CatalogCodec::contentOf)
        .filter(content -> content != Content.INCREMENTAL)
        .orElse(Content.FULL);
  }

  /** Returns the Backups that have, or were meant to have, all data. */
  private Stream<Backup> backupsOfAllData() {
    Set<String> others =
        Stream.concat(schedulesOf(Content.LOGS).stream(), schedulesOf(Content.PARTIAL).stream())
            .map(one -> one.getMetadata().getName())
            .collect(Collectors.toSet());
    return backups.stream()
        .filter(one -> !others.contains(scheduleOf(one)))
        .filter(
            one -> Set.of(Content.FULL, Content.INCREMENTAL).contains(CatalogCodec.contentOf(one)));
  }

  /**
   * A failed manual backup doesn't count while a schedule works, because its user has seen it fail.
   */
  private Optional<Backup> failedBackup() {
    boolean isScheduled = !schedulesOf(Content.FULL).isEmpty();
    return Retention.lastEnded(
            backupsOfAllData()
                .filter(one -> !one.getSpec().discarded())
                .filter(one -> !isScheduled || ScheduledBackups.isScheduled(one) || !hasFailed(one))
                .toList())
        .filter(CoverageReport::hasFailed);
  }

  /** A long backup isn't overdue while it reports progress, unless the previous one has failed. */
  private Optional<Instant> backupDue(Optional<Backup> failed) {
    Optional<Instant> progress =
        backupsOfAllData()
            .filter(one -> failed.isEmpty() && hasPhase(one, BackupStatus.Phase.RUNNING))
            .flatMap(one -> LastWrite.of(one).stream())
            .max(Comparator.naturalOrder())
            // The status then changes at most once an hour.
            .map(time -> time.truncatedTo(ChronoUnit.HOURS));
    return earliestDue(schedulesOf(Content.FULL), lastBase().map(StoredBackup::time))
        .map(due -> progress.filter(due::isBefore).orElse(due));
  }

  private Optional<Instant> earliestDue(List<BackupSchedule> schedules, Optional<Instant> last) {
    return schedules.stream()
        .filter(CoverageReport::isActive)
        .flatMap(one ->
            ScheduleRules.times(one.getSpec(), view.now())
                .flatMap(times ->
                    times.next(
                        last.orElseGet(
                            () -> Instant.parse(one.getMetadata().getCreationTimestamp()))))
                .stream())
        .min(Comparator.naturalOrder());
  }

  private Optional<RecoveryWindow> window() {
    var related =
        new RelatedObjects(
            backups, List.of(), List.of(), List.of(), List.of(), List.of(), Optional.empty());
    return new Snapshot(
            Optional.of(set),
            view.units(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            Map.of(),
            related)
        .recoveryWindow();
  }

  private static Window toStatus(RecoveryWindow window) {
    return new Window(
        text(window.from().plusNanos(999_999_999)),
        Optional.ofNullable(window.until()).map(CoverageReport::text).orElse(null),
        window.failing(),
        window.unknown(),
        window.gaps().size(),
        window.gaps().stream()
            .skip(Math.max(0, window.gaps().size() - Window.MAX_GAPS))
            .map(gap -> new CoverageStatus.Gap(text(gap.from()), text(gap.until())))
            .toList());
  }

  /** The result outlives its Backup, which retention may delete. */
  private Optional<LastTestRestore> lastTestRestore() {
    Stream<LastTestRestore> observed =
        backups.stream()
            .flatMap(backup ->
                endedTrial(backup)
                    .map(trial ->
                        new LastTestRestore(
                            nameOf(backup),
                            Fields.text(trial.completionTime()),
                            trial.phase() == TrialStatus.Phase.SUCCEEDED))
                    .stream());
    // A failure matters only while somebody could choose that backup.
    Optional<LastTestRestore> previous =
        coverageOf(set)
            .map(CoverageStatus::lastTestRestore)
            .filter(one -> one.passed() && isAboutCurrentData(one.time()));
    return Stream.concat(observed, previous.stream())
        .max(Comparator.comparing(LastTestRestore::time));
  }

  private Optional<MeasuredRestore> measuredRestore() {
    Stream<MeasuredRestore> tests =
        backups.stream()
            .flatMap(backup ->
                endedTrial(backup)
                    .filter(trial -> trial.phase() == TrialStatus.Phase.SUCCEEDED)
                    .filter(trial -> trial.restoreSeconds() != null)
                    .map(trial ->
                        new MeasuredRestore(
                            MeasuredRestore.TEST_RESTORE,
                            Fields.text(trial.completionTime()),
                            Objects.requireNonNull(trial.restoreSeconds()),
                            bytesAt(Retention.completionTime(backup))))
                    .stream());
    Stream<MeasuredRestore> restores =
        view.restores().stream()
            .flatMap(call -> Stream.ofNullable(call.getStatus()))
            .flatMap(status -> measure(status).stream());
    Stream<MeasuredRestore> previous =
        coverageOf(set)
            .map(CoverageStatus::measuredRestore)
            .filter(one -> isAboutCurrentData(one.time()))
            .stream();
    return Stream.of(tests, restores, previous)
        .flatMap(each -> each)
        .max(Comparator.comparing(MeasuredRestore::time))
        .map(this::withKnownSize);
  }

  private Optional<MeasuredRestore> measure(GrpcCallStatus restore) {
    Optional<Unit> first =
        view.units().stream().filter(unit -> UnitLabels.ordinal(unit) == 0).findFirst();
    return RestoreDuration.of(restore, first)
        .map(took ->
            new MeasuredRestore(
                MeasuredRestore.RESTORE, text(took.end()), took.seconds(), /* bytes= */ 0));
  }

  /** The first backup of a restored set shows how much data it has got. */
  private MeasuredRestore withKnownSize(MeasuredRestore restore) {
    return restore.bytes() > 0 || bases.isEmpty()
        ? restore
        : new MeasuredRestore(
            restore.source(), restore.time(), restore.seconds(), bases.getFirst().bytes());
  }

  /** A set that has lost all of its volumes keeps its status, but not its data. */
  private boolean isAboutCurrentData(String time) {
    Instant at = Fields.time(time);
    return at != null && origin.volumesCreated().filter(at::isBefore).isEmpty();
  }

  /** An incremental backup's own size says nothing about the size of the data. */
  private long bytesAt(Instant time) {
    return bases.reversed().stream()
        .filter(one -> one.content() == Content.FULL)
        .filter(one -> !one.time().truncatedTo(ChronoUnit.SECONDS).isAfter(time))
        .mapToLong(StoredBackup::bytes)
        .findFirst()
        .orElse(0);
  }

  private Optional<StoredBackup> lastBase() {
    return bases.reversed().stream().findFirst();
  }

  private static Optional<CoverageStatus> coverageOf(UnitSet set) {
    return Optional.ofNullable(set.getStatus()).map(UnitSetStatus::coverage);
  }

  private static Optional<TrialStatus> endedTrial(Backup backup) {
    return Optional.ofNullable(backup.getStatus())
        .filter(_ -> !backup.getSpec().discarded())
        .map(BackupStatus::trial)
        .filter(TrialStatus::ended);
  }

  private static boolean hasFailed(Backup backup) {
    return hasPhase(backup, BackupStatus.Phase.FAILED);
  }

  private static boolean hasPhase(Backup backup, BackupStatus.Phase phase) {
    return backup.getStatus() != null && backup.getStatus().phase() == phase;
  }

  private static @Nullable String scheduleOf(Backup backup) {
    return backup.getMetadata().getLabels().get(Names.LABEL_BACKUP_SCHEDULE);
  }

  private static String nameOf(Backup backup) {
    return backup.getMetadata().getName();
  }

  private static String text(Instant time) {
    return Conditions.time(time);
  }
}
