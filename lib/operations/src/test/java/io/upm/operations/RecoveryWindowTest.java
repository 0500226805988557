package io.upm.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.Backup;
import io.upm.api.LogArchiveStatus;
import io.upm.api.Unit;
import io.upm.operations.backup.RestoreChoice;
import io.upm.operations.catalog.CatalogCodec;
import io.upm.operations.catalog.RecoveryWindow;
import io.upm.operations.catalog.StoredSet;
import io.upm.operations.unit.EngineReport;
import io.upm.operations.unit.LogArchiveCodec;
import io.upm.records.catalog.ArchiveReport;
import io.upm.records.catalog.ArchiveReportCodec;
import io.upm.records.standby.SetHistory;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RecoveryWindowTest {
  private static final Backup FULL = backup("db-backup", 1, "Succeeded", "");

  @Test
  void theRoundingOfItsStartIsNoGap() {
    Instant backup = Instant.parse("2026-11-22T02:00:00Z");
    var window = new RecoveryWindow(backup.plusSeconds(1), null, false, List.of(), false, null);

    assertThat(window.gapsSince(backup)).isEmpty();
    assertThat(window.gapsSince(backup.minusSeconds(1))).hasSize(1);
  }

  @Test
  void anArchiveThatWasNotCheckedLeavesOnlyTheNewestBackup() {
    Backup[] backups = {
      FULL,
      logs(3, ", logGap: 'true', recoverableFrom: '%s'".formatted(hour(2))),
      backup("db-backup", 4, "Succeeded", "")
    };
    List<Unit> units = List.of(primary("now").getFirst(), primary("unknown").getFirst());

    assertThat(describe(units, backups))
        .isEqualTo(
            "A restore can reach only the backup of %s. Later changes are not known to be archived."
                .formatted(hour(4)));
    Instant oldest = Instant.parse(hour(1));
    assertThat(window(units, backups).orElseThrow().gapsSince(oldest))
        .containsExactly(new ArchiveReport.Gap(oldest, Instant.parse(hour(4))));
  }

  @Test
  void endsAtTheLastSuccessfulLogBackup() {
    assertThat(describe(List.of(), FULL, logs(2, ""), backup("db-logs", 3, "Failed", "")))
        .endsWith("to %s. Later changes are not known to be archived.".formatted(hour(2)));
  }

  @Test
  void namesTheTimeBetweenLostLogsAndTheNextFullBackup() {
    assertThat(
            describe(
                List.of(),
                FULL,
                logs(2, ""),
                backup("db-backup", 4, "Succeeded", ""),
                logs(5, ", logGap: 'true', recoverableFrom: '%s'".formatted(hour(4)))))
        .endsWith("to %s, except between %s and %s.".formatted(hour(5), hour(2), hour(4)));
  }

  @Test
  void aBackupWithoutLaterLogsDoesNotCoverTheTimeOfItsUpload() {
    Backup slow = backup("db-backup", 4, "Succeeded", "completeUntil: '%s'".formatted(hour(3)));

    assertThat(describe(primary("backup"), FULL, slow))
        .contains("except between %s and %s".formatted(hour(3), hour(4)));
  }

  @Test
  void roundingDoesNotStartAGapBeforeTheWindow() {
    Instant from = Instant.parse("2026-11-22T01:00:07.500Z");
    Instant until = Instant.parse("2026-11-22T01:00:22Z");
    var window =
        new RecoveryWindow(
            from, until, false, List.of(new ArchiveReport.Gap(from, until)), false, null);

    assertThat(window.describe())
        .contains("from 2026-11-22T01:00:08Z", "except between 2026-11-22T01:00:08Z");
  }

  @Test
  void followsWhatThePrimaryReports() {
    assertThat(describe(primary("now"), FULL)).endsWith("to now.");
    assertThat(describe(primary(hour(2)), FULL)).contains("to " + hour(2), "not known");
    assertThat(describe(primary("backup"), FULL)).contains("only the backup of " + hour(1));
    assertThat(window(List.of(), FULL)).isEmpty();
  }

  @Test
  void logBackupsFromBeforeContinuousArchivingAddOnlyTheirGaps() {
    Backup[] backups = {
      FULL,
      logs(2, ""),
      logs(5, ", logGap: 'true', recoverableFrom: '%s'".formatted(hour(4))),
      backup("db-backup", 6, "Succeeded", "logArchive: 'true'")
    };
    assertThat(describe(List.of(), backups)).startsWith("The end of the archived logs is unknown.");
    assertThat(describe(primary("now %s/%s".formatted(hour(7), hour(8))), backups))
        .endsWith(
            "to now, except between %s and %s, except between %s and %s."
                .formatted(hour(2), hour(4), hour(7), hour(8)));
  }

  @Test
  void keepsTheLastReportWithItsTimeUntilAnotherPrimaryReports() {
    Unit lost = lostAt(5, "now %s/%s".formatted(hour(2), hour(3)));

    assertThat(describe(List.of(lostAt(4, "now"), lost), FULL))
        .contains(
            "is unknown",
            "last report, of " + hour(5),
            "to %s, except between %s".formatted(hour(5), hour(2)));
    assertThat(describe(List.of(lostAt(5, hour(2))), FULL))
        .contains("to " + hour(2), "not known to be archived");
    assertThat(describe(List.of(lost, primary("now").getFirst()), FULL)).endsWith("to now.");
    assertThat(describe(List.of(lost), FULL, logs(6, ""))).endsWith("to %s.".formatted(hour(6)));
  }

  @Test
  void anOutdatedReportDoesNotAdvanceWithLaterBackups() {
    List<Unit> units = List.of(lostAt(2, "now"));
    Backup later = backup("db-backup", 4, "Succeeded", "");
    assertThat(window(units, FULL, later).orElseThrow().until()).isEqualTo(hour(2));
    assertThat(window(units, later)).isEmpty();
  }

  @Test
  void aReportThatCannotBeReadIsUnknown() {
    for (String text : List.of("", "soon", "+1000000000-12-31T23:59:59Z")) {
      assertThat(window(primary(text), FULL).orElseThrow().unknown()).as(text).isTrue();
    }
  }

  @Test
  void startsAtTheOldestBackupThatBothTheBucketAndTheClusterHave() {
    Backup later = backup("db-backup", 4, "Succeeded", "");

    assertThat(describe(primary("now oldest=" + hour(4)), FULL, later)).contains("from " + hour(4));
    assertThat(describe(primary("now oldest=" + hour(1)), later)).contains("from " + hour(4));
    assertThat(window(primary("backup oldest=none"), FULL)).isEmpty();
  }

  @Test
  void aNewPrimaryHasAWindowBeforeItsFirstBackup() {
    List<Unit> units = primary("now inherited=" + hour(0));
    StoredSet set = CatalogCodec.fromObjects("shop", "db", List.of(FULL), units);

    assertThat(describe(units)).endsWith("from %s to now.".formatted(hour(0)));
    assertThat(RestoreChoice.needsInheritedBackup(set, "", hour(0))).isTrue();
    assertThat(RestoreChoice.needsInheritedBackup(set, "", hour(2))).isFalse();
  }

  @Test
  void theBackupOfAPastDrillIsNotTakenForThePrimarys() {
    List<Unit> units =
        primary("now inherited=%1$s elsewhere=%1$s,%2$s".formatted(hour(0), hour(2)));
    StoredSet set = CatalogCodec.fromObjects("shop", "db", List.of(FULL), units);

    assertThat(RestoreChoice.needsInheritedBackup(set, "", "latest")).isTrue();
  }

  @Test
  void aDrillsBackupInTheBucketIsRestoredOnlyByName() {
    Instant now = Instant.parse(hour(9));
    StoredSet set = withDrillUntilHour3(FULL, backup("db-backup", 4, "Succeeded", ""));
    StoredSet onlyDrill = withDrillUntilHour3(FULL);

    assertThat(RecoveryWindow.of(set).orElseThrow().from()).isEqualTo(hour(4));
    assertThatThrownBy(() -> RestoreChoice.of(set, "", hour(2), now))
        .hasMessageContaining("is the earliest");
    assertThatThrownBy(() -> RestoreChoice.of(onlyDrill, "", "", now))
        .hasMessageContaining("only backups of a drill");
    assertThat(RestoreChoice.of(onlyDrill, "s3://b/shop/db/one/", "", now).warnings(onlyDrill))
        .anyMatch(warning -> warning.contains("the data of a drill"));
  }

  private static StoredSet withDrillUntilHour3(Backup... backups) {
    String folder = "s3://b/shop/db/";
    var drill = new SetHistory.Term(folder, Instant.parse(hour(0)), Instant.parse(hour(3)));
    var history =
        new SetHistory(folder, SetHistory.alone(folder).terms(), Optional.empty(), List.of(drill));
    StoredSet set = CatalogCodec.fromObjects("shop", "db", List.of(backups), primary("now"));
    return new StoredSet(
        "shop", "db", set.backups(), true, set.archive(), List.of(), Optional.of(history));
  }

  @Test
  void mergesGapsThatOverlapButNotThoseThatTouch() {
    String report =
        "now %s/%s %s/%s %s/%s".formatted(hour(3), hour(6), hour(4), hour(5), hour(6), hour(7));
    Backup logs = logs(5, ", logGap: 'true', recoverableFrom: '%s'".formatted(hour(4)));

    assertThat(describe(primary(report), FULL, logs(2, ""), logs))
        .endsWith(
            "to now, except between %s and %s, except between %s and %s."
                .formatted(hour(2), hour(6), hour(6), hour(7)));
  }

  @Test
  void omitsAGapOfLessThanASecond() {
    assertThat(describe(primary("now %s/2026-11-22T02:00:00.4Z".formatted(hour(2))), FULL))
        .endsWith("to now.");
  }

  private static Unit lostAt(int hour, String report) {
    return unitWith(archive(report).lastObservedAt(hour(hour)));
  }

  private static Optional<RecoveryWindow> window(List<Unit> units, Backup... backups) {
    return RecoveryWindow.of(CatalogCodec.fromObjects("shop", "db", List.of(backups), units));
  }

  private static String describe(List<Unit> units, Backup... backups) {
    return window(units, backups).orElseThrow().describe();
  }

  private static List<Unit> primary(String end) {
    return List.of(unitWith(archive(end)));
  }

  private static LogArchiveStatus archive(String report) {
    return LogArchiveCodec.toStatus(ArchiveReportCodec.parse(report, null), hour(0));
  }

  private static Unit unitWith(LogArchiveStatus archive) {
    var report = new EngineReport(Optional.empty(), Optional.empty(), Optional.of(archive));
    return Serialization.unmarshal(
        Serialization.asJson(
            Map.of(
                "status",
                Map.of(
                    "logArchive",
                    archive,
                    "conditions",
                    report.conditions(List.of(), 1L, Instant.EPOCH)))),
        Unit.class);
  }

  private static Backup logs(int hour, String values) {
    return backup(
        "db-logs", hour, "Succeeded", "recoverableUntil: '%s'%s".formatted(hour(hour), values));
  }

  private static Backup backup(String schedule, int hour, String phase, String values) {
    return Serialization.unmarshal(
        """
        metadata: {labels: {upm.io/backup-schedule: %s}}
        spec: {unitSet: db, type: acme, action: copy}
        status: {phase: %s, completionTime: '%s', location: 's3://b/shop/db/one/', values: {%s}}
        """
            .formatted(schedule, phase, hour(hour), values),
        Backup.class);
  }

  private static String hour(int hour) {
    return "2026-11-22T%02d:00:00Z".formatted(hour);
  }
}
