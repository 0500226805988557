package io.upm.operations.coverage;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.CoverageStatus;
import io.upm.api.UnitSet;
import io.upm.operations.StatusWarning;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In the summaries, {@code -3h} stands for three hours ago, and {@code B-3h} for such a backup. */
class DecideCoverageTest {
  private static final Instant NOW = Instant.parse("2027-01-20T12:00:00Z");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Unprotected NoBackup                   | schedule: None
          Unprotected NoBackup                   | schedule: None, hibernatedSince: -5h
          Unprotected NoBackup ScheduleSuspended | schedule: Suspended
          Unprotected NoBackup ScheduleInvalid   | schedule: Invalid
          Unprotected FirstBackupPending BackupFailed | schedule: Active, failedBackup: b
          Unprotected NoBackup                   | schedule: None, exemption: OfALaterVersion
          Unsupported EngineWithoutBackups       | schedule: Unsupported
          Exempt Disposable                      | schedule: Unsupported, exemption: Disposable
          Exempt NoData                          | schedule: Unsupported, exemption: NoData
          Exempt Standby                         | schedule: Suspended, exemption: Standby
          Exempt Temporary                       | schedule: None, exemption: Temporary
          Exempt ClusterMember                   | schedule: None, exemption: ClusterMember, coveredBy: a
          Protected                              | schedule: Active, B-160h, backupDue: +8h
          Protected                              | schedule: Active, B-25h, backupDue: -1h
          AtRisk BackupOverdue                   | schedule: Active, B-27h, backupDue: -3h
          AtRisk BackupFailed                    | schedule: Active, B-25h, failedBackup: b
          AtRisk ScheduleSuspended               | schedule: Suspended, B-1h
          Protected                              | schedule: None, B-25h
          AtRisk NotScheduled                    | schedule: None, B-27h
          AtRisk NotScheduled                    | schedule: Active, B-27h
          Protected                              | schedule: Active, backupDue: +8h, window: {from: -90h}
          AtRisk ArchiveStalled                  | schedule: Active, B-5h, window: {from: -90h, until: -1h, failing: true}
          AtRisk ArchiveStalled                  | schedule: Active, B-5h, logsDue: -3h, window: {from: -90h, until: -4h}
          AtRisk ArchiveUnknown                  | schedule: Active, B-5h, window: {from: -90h, unknown: true}
          Protected                              | schedule: Active, B-5h, window: {from: -90h, gaps: [{from: -9h, until: -5h}]}
          AtRisk UnitsWithoutBackup              | schedule: Active, B-5h, backupDue: +8h, unitsWithoutBackup: [db-1]
          AtRisk GapSinceBackup                  | schedule: Active, B-5h, window: {from: -90h, gaps: [{from: -3h, until: -2h}]}
          AtRisk TestRestoreFailed               | schedule: Active, B-5h, lastTestRestore: {backup: b, time: -4h, passed: false}
          Protected                              | schedule: Suspended, B-900h, hibernatedSince: -890h
          AtRisk BackupTooOld                    | schedule: Suspended, B-900h, hibernatedSince: -800h
          Protected                              | schedule: Suspended, B-900h, hibernatedSince: -800h, window: {from: -900h, until: -800h, unknown: true}
          """)
  void decidesByEachSetsOwnSchedule(String expected, String summary) {
    assertThat(describe(decide(summary, CoverageLimits.DEFAULT))).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Protected                 | B-11h | -23h | seconds: 60, bytes: 90
          AtRisk BackupTooOld       | B-13h | -23h | seconds: 60, bytes: 90
          AtRisk TestRestoreTooOld  | B-11h | -25h | seconds: 60, bytes: 90
          AtRisk RestoreTooSlow     | B-11h | -23h | seconds: 61, bytes: 90
          AtRisk RestoreTimeUnknown | B-11h | -23h | seconds: 60, bytes: 50
          """)
  void appliesTheUsersLimits(String expected, String backup, String tested, String restore) {
    String summary =
        "schedule: Active, backupDue: +8h, %s, lastTestRestore: {backup: b, time: %s, passed: true}, measuredRestore: {source: TestRestore, time: %2$s, %s}"
            .formatted(backup, tested, restore);

    assertThat(describe(decide(summary, limits()))).isEqualTo(expected);
  }

  @Test
  void whatWasNeverMeasuredIsUnknownAndMeetsNoLimit() {
    Coverage coverage = decide("schedule: Active, B-1h", limits());

    assertThat(coverage.restoreTime()).isNull();
    assertThat(describe(coverage)).isEqualTo("AtRisk TestRestoreTooOld RestoreTimeUnknown");
    assertThat(describe(DecideCoverage.decide(null, CoverageLimits.DEFAULT, NOW)))
        .isEqualTo("Unknown NotReported");
  }

  @Test
  void listsTheUnprotectedFirstAndThenTheOldestBackups() {
    assertThat(
            Stream.of(
                    "schedule: None, exemption: NoData",
                    "schedule: None, B-1h",
                    "schedule: None, B-9h",
                    "schedule: None, B-99h",
                    "schedule: None")
                .map(summary -> decide(summary, CoverageLimits.DEFAULT))
                .sorted(Coverage.WORST_FIRST)
                .map(
                    one -> one.lastBackup() == null ? one.state().text() : one.lastBackup().name()))
        .containsExactly("Unprotected", "b99", "b9", "b1", "Exempt");
  }

  @Test
  void theWarningAdvisesBackupsOnlyIfTheEngineHasThem() {
    String optOut = "If losing its data is acceptable, run: upm set orders -n shop --disposable";

    assertThat(warning("schedule: None"))
        .hasValue("orders has no backup. To schedule backups, set spec.backup. " + optOut);
    assertThat(warning("schedule: Unsupported"))
        .hasValue("orders has no backup, because UPM can't back up its engine. " + optOut);
    assertThat(warning("schedule: Suspended, B-1h"))
        .hasValue("orders's backup schedule is suspended.");
    assertThat(warning("schedule: Active")).isEmpty();
    assertThat(warning("schedule: None, exemption: Disposable")).isEmpty();
  }

  private static Optional<String> warning(String summary) {
    return CoverageWarning.of(
            Serialization.unmarshal(
                "kind: UnitSet\nmetadata: {name: orders, namespace: shop}\nspec: {type: acme, units: 1}\nstatus: {coverage: {%s}}"
                    .formatted(expand(summary)),
                UnitSet.class),
            NOW)
        .map(StatusWarning::message);
  }

  private static CoverageLimits limits() {
    return new CoverageLimits(
        Optional.of(Duration.ofHours(12)),
        Optional.of(Duration.ofDays(1)),
        Optional.of(Duration.ofMinutes(1)));
  }

  private static Coverage decide(String summary, CoverageLimits limits) {
    return DecideCoverage.decide(
        Serialization.unmarshal("---\n{%s}".formatted(expand(summary)), CoverageStatus.class),
        limits,
        NOW);
  }

  private static String expand(String summary) {
    return Pattern.compile("([-+]\\d+)h")
        .matcher(summary.replaceAll("B-(\\d+)h", "lastBackup: {name: b$1, time: -$1h, bytes: 100}"))
        .replaceAll(
            hours -> "'%s'".formatted(NOW.plus(Duration.ofHours(Long.parseLong(hours.group(1))))));
  }

  private static String describe(Coverage coverage) {
    return Stream.concat(
            Stream.of(coverage.state().text()),
            coverage.findings().stream().map(one -> one.reason().text()))
        .collect(Collectors.joining(" "));
  }
}
