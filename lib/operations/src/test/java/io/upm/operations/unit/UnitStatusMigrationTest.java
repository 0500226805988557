package io.upm.operations.unit;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.LogArchiveStatus;
import io.upm.api.Unit;
import io.upm.records.catalog.ArchiveReport;
import io.upm.records.catalog.ArchiveReportCodec;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UnitStatusMigrationTest {
  private static final String TIME = "2026-11-22T09:00:00Z";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "now",
        "unknown",
        "backup oldest=none",
        "2026-11-22T02:00:00.250Z 2026-11-21T01:00:00Z/2026-11-21T02:00:00Z oldest=2026-11-20T00:00:00Z",
        "now inherited=2026-11-20T00:00:00Z elsewhere=1970-01-01T00:00:00Z,2026-11-21T00:00:00Z elsewhere=2026-11-22T00:00:00Z,now"
      })
  void theFieldsKeepAllOfAReportAndRepeatItsText(String text) {
    for (String type : List.of("RestorableUntil", "LastRestorableUntil")) {
      Unit old =
          unit(
              "conditions: [%s, %s, %s]"
                  .formatted(
                      condition("RunningVersion", "1.2.3"),
                      condition("MinimumMemory", "408Mi"),
                      condition(type, text)));
      List<Condition> conditions = old.getStatus().conditions();

      EngineReport report = EngineReport.of(old);

      assertThat(report.runningVersion()).contains("1.2.3");
      assertThat(report.minimumMemory()).contains("408Mi");
      assertThat(EngineReport.archiveOf(List.of(old)))
          .contains(
              ArchiveReportCodec.parse(text, type.startsWith("Last") ? Instant.parse(TIME) : null));
      assertThat(report.conditions(conditions, null, Instant.EPOCH)).isEqualTo(conditions);
    }
  }

  @Test
  void ignoresTheFieldsThatAnOlderRuntimeHasPreserved() {
    String fields =
        "runningVersion: 1.2.3, logArchive: {state: Current, reportedSince: '%s'}".formatted(TIME);

    Unit changed =
        unit(
            "%s, conditions: [%s, %s]"
                .formatted(
                    fields,
                    condition("RunningVersion", "2.0.0"),
                    condition("LastRestorableUntil", "now")));

    assertThat(EngineReport.of(changed).runningVersion()).contains("2.0.0");
    assertThat(EngineReport.of(changed).logArchive().map(LogArchiveStatus::lastObserved))
        .contains(TIME);
    assertThat(EngineReport.archiveOf(List.of(unit(fields))))
        .as("Archiving was turned off.")
        .isEmpty();
  }

  @Test
  void readsTheFieldsWhichHaveMoreGapsThanFitIntoAMessage() {
    List<ArchiveReport.Gap> gaps =
        IntStream.range(0, 500)
            .mapToObj(hour ->
                new ArchiveReport.Gap(
                    Instant.ofEpochSecond(hour * 3600L), Instant.ofEpochSecond(hour * 3600L + 60)))
            .toList();
    var report = new ArchiveReport(ArchiveReport.State.CURRENT, null, gaps);

    assertThat(EngineReport.archiveOf(List.of(stored(LogArchiveCodec.toStatus(report, TIME)))))
        .contains(report);
  }

  @Test
  void anUnknownStatePromisesNothing() {
    Unit unit = stored(new LogArchiveStatus("Later", null, List.of(), null, TIME, null));

    assertThat(EngineReport.archiveOf(List.of(unit)).map(ArchiveReport::state))
        .contains(ArchiveReport.State.UNCHECKED);
  }

  private static Unit stored(LogArchiveStatus archive) {
    List<Condition> conditions =
        new EngineReport(Optional.empty(), Optional.empty(), Optional.of(archive))
            .conditions(List.of(), 1L, Instant.EPOCH);
    return Serialization.unmarshal(
        Serialization.asJson(
            Map.of("status", Map.of("logArchive", archive, "conditions", conditions))),
        Unit.class);
  }

  private static String condition(String type, String message) {
    return "{type: %s, status: 'True', reason: Observed, message: '%s', lastTransitionTime: '%s'}"
        .formatted(type, message, TIME);
  }

  private static Unit unit(String status) {
    return Serialization.unmarshal("status: {%s}".formatted(status), Unit.class);
  }
}
