package io.upm.runtime.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.Backup;
import io.upm.api.BackupSchedule;
import io.upm.api.CoverageStatus;
import io.upm.api.CoverageStatus.LastBackup;
import io.upm.api.CoverageStatus.LastTestRestore;
import io.upm.api.CoverageStatus.MeasuredRestore;
import io.upm.api.GrpcCallStatus;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Times are days of one month. The set and its volumes were created on the 10th. */
class CoverageReportTest {
  private final List<Backup> backups = new ArrayList<>();
  private final List<BackupSchedule> schedules = new ArrayList<>();
  private final List<UnitSet> cluster = new ArrayList<>();
  private List<String> independent = List.of();
  private UnitSet set = set("db", "", "");
  private List<Unit> units = List.of(unit(10, ""));
  private CoverageView.Support support = CoverageView.Support.BACKUPS;

  @Test
  void theBackupsOfAnEarlierDatabaseDoNotCount() {
    succeeded("old", 8, "", "trial: {phase: Succeeded, restoreSeconds: 5, completionTime: %s}", 8);
    backup("old-failure", 9, "", "phase: Failed");

    assertThat(report()).isEqualTo(only(CoverageStatus.NONE));

    units = List.of();
    assertThat(report()).isEqualTo(only(CoverageStatus.NONE));
  }

  @Test
  void aSetOnItsRetainedVolumesKeepsItsBackups() {
    succeeded("old", 8, "", "", 8);
    units = List.of(unit(5, ""));

    assertThat(report().lastBackup()).isEqualTo(new LastBackup("old", day(8), 8000));
  }

  @Test
  void aHandWrittenScheduleIsDueAfterTheLastBackupOfAnyOrigin() {
    schedule("nightly", "");
    assertThat(report().schedule()).isEqualTo(CoverageStatus.ACTIVE);
    assertThat(report().backupDue()).isEqualTo("2027-01-10T02:00:00Z");

    succeeded("manual", 12, "", "", 12);
    assertThat(report().backupDue()).isEqualTo("2027-01-12T02:00:00Z");

    schedules.clear();
    schedule("nightly", "suspend: true,");
    assertThat(report().schedule()).isEqualTo(CoverageStatus.SUSPENDED);
    assertThat(report().backupDue()).isNull();
  }

  @Test
  void eachIndependentUnitNeedsItsOwnBackups() {
    succeeded("second", 11, "", "unit: db-1", 11);
    assertThat(report().unitsWithoutBackup()).isEmpty();

    independent = List.of("db-0", "db-1");
    assertThat(report().unitsWithoutBackup()).containsExactly("db-0");

    succeeded("first", 12, "", "unit: db-0", 12);
    assertThat(report().unitsWithoutBackup()).isEmpty();

    schedule("nightly", "");
    assertThat(report().unitsWithoutBackup()).containsExactly("db-1");
  }

  @Test
  void dumpsOfOneDatabaseAreNoCoverage() {
    schedule("dumps", "");
    backup(
        "dump",
        11,
        "dumps",
        "phase: Succeeded, location: 's3://b/shop/db/orders/20270111T000000Z-db-0/'");
    backup("failed-dump", 12, "dumps", "phase: Failed");

    assertThat(report()).isEqualTo(only(CoverageStatus.NONE));
  }

  @Test
  void aScheduledFailureCountsUntilAnyBackupSucceeds() {
    schedule("nightly", "");
    succeeded("first", 11, "nightly", "", 11);
    backup("by-hand", 12, "", "phase: Failed");
    assertThat(report().failedBackup()).isNull();

    backup("second", 13, "nightly", "phase: Failed");
    assertThat(report().failedBackup()).isEqualTo("second");

    succeeded("third", 14, "", "", 14);
    assertThat(report().failedBackup()).isNull();
  }

  @Test
  void aTestRestoreIsRememberedAfterItsBackupHasExpired() {
    succeeded(
        "tested", 11, "", "trial: {phase: Succeeded, restoreSeconds: 40, completionTime: %s}", 12);
    succeeded("later", 15, "", "", 15);
    set.setStatus(set.getStatus().withCoverage(report()));
    backups.removeFirst();

    assertThat(report().lastTestRestore()).isEqualTo(new LastTestRestore("tested", day(12), true));
    assertThat(report().measuredRestore())
        .isEqualTo(new MeasuredRestore(MeasuredRestore.TEST_RESTORE, day(12), 40, 11_000));

    units = List.of(unit(16, ""));
    assertThat(report().measuredRestore()).isNull();
  }

  @Test
  void aRestoreLastsUntilItsUnitIsReady() {
    GrpcCallStatus call =
        Serialization.unmarshal(
            "phase: Succeeded\nstartTime: '%s'\ncompletionTime: '%1$s'".formatted(day(10)),
            GrpcCallStatus.class);
    Unit unit =
        Serialization.unmarshal(
            "spec: {}\nstatus: {conditions: [{type: Ready, status: 'True', lastTransitionTime: '2027-01-10T00:05:00Z'}]}",
            Unit.class);

    assertThat(RestoreDuration.of(call, Optional.of(unit)).map(RestoreDuration::seconds))
        .hasValue(300L);
  }

  @Test
  void hasTheWindowThatThePrimaryReports() {
    set = set("db", "", "backup: {store: s3}");
    succeeded("first", 11, "", "", 11);
    units = List.of(unit(10, "now %s/%s".formatted(day(12), day(13))));

    assertThat(report().window())
        .isEqualTo(
            new CoverageStatus.Window(
                day(11), null, false, false, 1, List.of(new CoverageStatus.Gap(day(12), day(13)))));

    units = List.of(unit(10, day(14)));
    assertThat(Objects.requireNonNull(report().window()).failing()).isTrue();
  }

  @Test
  void theWindowOfIndependentUnitsIsThatOfTheBackedUpOne() {
    set = set("db", "", "backup: {store: s3}");
    succeeded("first", 11, "", "unit: db-0", 11);
    units = List.of(unit(10, "now"), unit(10, day(10)));
    units.get(0).getMetadata().setName("db-0");
    units.get(1).getMetadata().setName("db-1");

    assertThat(Objects.requireNonNull(report().window()).failing()).isFalse();
  }

  @Test
  void saysWhyASetNeedsNoBackups() {
    set = set("db", "upm.io/trial-of: b", "");
    assertThat(report().exemption()).isEqualTo(CoverageStatus.TEMPORARY);
    set = set("db", "", "disposable: true");
    assertThat(report().exemption()).isEqualTo(CoverageStatus.DISPOSABLE);
    set = set("db", "", "standbyOf: {}");
    assertThat(report().exemption()).isEqualTo(CoverageStatus.STANDBY);

    set = set("db", "", "");
    support = CoverageView.Support.NO_BACKUPS;
    assertThat(report()).isEqualTo(only(CoverageStatus.UNSUPPORTED));
    support = CoverageView.Support.NO_DATA;
    assertThat(report().exemption()).isEqualTo(CoverageStatus.NO_DATA);
  }

  @Test
  void aMemberOfAClusterIsCoveredOnlyByASetThatUsesBackups() {
    UnitSet peer = set("masters", "", "");
    cluster.addAll(List.of(set, peer));
    peer.setStatus(peer.getStatus().withCoverage(only(CoverageStatus.NONE)));
    assertThat(report().exemption()).isNull();

    peer.setStatus(peer.getStatus().withCoverage(only(CoverageStatus.ACTIVE)));
    assertThat(report())
        .extracting(CoverageStatus::exemption, CoverageStatus::coveredBy)
        .containsExactly(CoverageStatus.CLUSTER_MEMBER, "masters");
  }

  private CoverageStatus report() {
    return new CoverageReport(
            new CoverageView(
                set,
                units,
                independent,
                support,
                backups,
                schedules,
                List.of(),
                cluster,
                Instant.parse(day(20))))
        .status();
  }

  private static CoverageStatus only(String schedule) {
    return new CoverageStatus(
        null, null, schedule, null, null, null, null, null, null, null, null, List.of());
  }

  private static UnitSet set(String name, String labels, String fields) {
    return Serialization.unmarshal(
        "metadata: {name: %s, namespace: shop, creationTimestamp: '%s', labels: {%s}}\nspec: {type: acme, units: 1, %s}\nstatus: {units: 1}"
            .formatted(name, day(10), labels, fields),
        UnitSet.class);
  }

  private static Unit unit(int volumeCreated, String archive) {
    return Serialization.unmarshal(
        "metadata: {creationTimestamp: '%s'}\nspec: {}\nstatus: {persistentVolumeClaim: [{name: a, creationTime: '%s'}], conditions: [%s]}"
            .formatted(
                day(10),
                day(volumeCreated),
                archive.isEmpty()
                    ? ""
                    : "{type: RestorableUntil, status: 'True', message: '%s'}".formatted(archive)),
        Unit.class);
  }

  private void schedule(String name, String fields) {
    schedules.add(
        Serialization.unmarshal(
            "metadata: {name: %s, namespace: shop, creationTimestamp: '%s'}\nspec: {%s schedule: '0 2 * * *', backup: {unitSet: db, type: acme, action: copy}}"
                .formatted(name, day(10), fields),
            BackupSchedule.class));
  }

  /** Adds a backup with 1,000 bytes for each day of the month. */
  private void succeeded(String name, int day, String schedule, String trial, int tested) {
    backup(
        name,
        day,
        schedule,
        "phase: Succeeded, location: 's3://b/shop/db/%s/', bytes: %d000, %s"
            .formatted(name, day, trial.replace("%s", "'" + day(tested) + "'")));
  }

  private void backup(String name, int day, String schedule, String status) {
    backups.add(
        Serialization.unmarshal(
            "metadata: {name: %s, namespace: shop, creationTimestamp: '%s', labels: {%s}}\nspec: {unitSet: db, type: acme, action: copy}\nstatus: {completionTime: '%2$s', %s}"
                .formatted(
                    name,
                    day(day),
                    schedule.isEmpty() ? "" : "upm.io/backup-schedule: " + schedule,
                    status),
            Backup.class));
  }

  private static String day(int day) {
    return "2027-01-%02dT00:00:00Z".formatted(day);
  }
}
