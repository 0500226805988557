package io.upm.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.api.TestManifests;
import io.upm.cli.text.BackupText;
import io.upm.operations.ViewException;
import io.upm.operations.backup.RestoreChoice;
import io.upm.operations.backup.RestoreManifest;
import io.upm.operations.backup.SpecFields;
import io.upm.operations.catalog.StoredBackup;
import io.upm.operations.catalog.StoredBackup.Content;
import io.upm.operations.catalog.StoredSet;
import io.upm.operations.identity.Namesakes;
import io.upm.spi.action.BackupDescriptor;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestoreChoiceTest {
  private static final Instant NOW = Instant.parse("2026-11-22T20:00:00Z");
  private static final List<StoredBackup> BACKUPS =
      List.of(
          backup("noon", Content.INCREMENTAL, "12:00"),
          backup("night", Content.FULL, "02:00"),
          backup("databases/one", Content.PARTIAL, "13:00"));
  private static final Map<String, StoredSet> SETS =
      Map.of(
          "wal", new StoredSet("shop", "orders", BACKUPS, true),
          "plain", new StoredSet("shop", "orders", BACKUPS, false),
          "logs",
              new StoredSet(
                  "shop",
                  "orders",
                  Stream.concat(BACKUPS.stream(), Stream.of(backup("logs", Content.LOGS, "15:00")))
                      .toList(),
                  false));

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "wal | '' | '' | noon | latest",
        "wal | '' | LATEST | noon | latest",
        "wal | '' | 2026-11-22T11:59:59.5Z | night | 2026-11-22T11:59:59.500Z",
        "wal | '' | 2026-11-22T12:00Z | noon | 2026-11-22T12:00:00Z",
        "wal | '' | 2026-11-22 12:30:00 Europe/Berlin | night | 2026-11-22T11:30:00Z",
        "wal | '' | 2026-11-22 14:30:00+01 | noon | 2026-11-22T13:30:00Z",
        "wal | '' | 2026-11-22 14:30:00 UTC | noon | 2026-11-22T14:30:00Z",
        "wal | '' | Sun Nov 22 14:30:00 UTC 2026 | noon | 2026-11-22T14:30:00Z",
        "wal | night | '' | night | ''",
        "wal | night | latest | night | latest",
        "wal | s3://b/night/ | xid:750 | night | xid:750",
        "logs | '' | '' | noon | 2026-11-22T15:00:00Z",
        "logs | '' | 2026-11-22T14:00:00Z | noon | 2026-11-22T14:00:00Z",
        "plain | '' | '' | noon | ''"
      })
  void picksTheNewestBackupBeforeTheTarget(
      String set, String id, String until, String base, String parameter) {
    RestoreChoice choice = RestoreChoice.of(Objects.requireNonNull(SETS.get(set)), id, until, NOW);

    assertThat(choice.base().id()).isEqualTo(base);
    assertThat(choice.until()).isEqualTo(parameter);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "wal | '' | 2026-11-22T01:00:00Z | backup night is the earliest",
        "wal | '' | 2026-11-23T01:00:00Z | it is in the future",
        "wal | '' | 2026-11-22 14:00:00 | use a time with its zone",
        "wal | night | 2026-10-25 02:30 Europe/Berlin | use a time with its zone",
        "wal | '' | xid:750 | also needs --backup",
        "wal | databases/one | '' | has no full or incremental backup",
        "logs | '' | 2026-11-22T16:00:00Z | the archived logs end at 2026-11-22T15:00:00Z",
        "plain | '' | 2026-11-22T11:00:00Z | --backup night"
      })
  void neverRestoresAnotherPointThanTheRequestedOne(
      String set, String id, String until, String message) {
    assertThatThrownBy(
            () -> RestoreChoice.of(Objects.requireNonNull(SETS.get(set)), id, until, NOW))
        .isInstanceOf(ViewException.class)
        .hasMessageContaining(message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "wal | '' | '' | true",
        "wal | night | '' | false",
        "wal | night | xid:750 | true",
        "wal | '' | yesterday | false",
        "wal | '' | 2026-11-22T19:59:00Z | true",
        "wal | '' | 2026-11-23T00:00:00Z | false",
        "logs | '' | 2026-11-22T15:00:00Z | false",
        "logs | '' | 2026-11-22T15:00:01Z | true"
      })
  void aRunningSetIsAskedForItsLogsOnlyIfTheTargetMayNeedThem(
      String set, String id, String until, boolean needed) {
    assertThat(RestoreChoice.needsNewestLogs(Objects.requireNonNull(SETS.get(set)), id, until, NOW))
        .isEqualTo(needed);
  }

  @Test
  void theListingNamesTheRecordedGapsOfTheLogs() {
    Map<String, String> position =
        Map.of(
            "gaps",
                " 2026-11-21T01:00:00Z/2026-11-21T02:00:00Z 2026-11-22T03:00:00Z/2026-11-22T12:00:00Z damaged/text",
            "incompleteSince", "2026-11-22T12:00:00Z");
    var head =
        new StoredBackup(
            "head", "", Content.LOGS, "", "", "", NOW, 0, 0, "", "", position, NOW, false);
    var set = new StoredSet("shop", "orders", List.of(BACKUPS.get(0), BACKUPS.get(1), head), false);

    assertThat(BackupText.lines(List.of(set)).getLast())
        .contains("except between 2026-11-22T03:00:00Z and 2026-11-22T12:00:00Z");
    assertThat(RestoreChoice.of(set, "night", "latest", NOW).warnings(set))
        .filteredOn(line -> line.contains("missing"))
        .satisfiesExactly(
            closed ->
                assertThat(closed)
                    .contains("between 2026-11-22T03:00:00Z and 2026-11-22T12:00:00Z"),
            open -> assertThat(open).contains("between 2026-11-22T12:00:00Z and " + NOW));
  }

  @Test
  void theManifestIsShortAndKeepsWhatTheUserWrote() {
    var source = new StoredSet("shop", "orders", BACKUPS, true);
    RestoreChoice choice = RestoreChoice.of(source, "", "", NOW);
    Function<String, JsonNode> spec =
        given ->
            RestoreManifest.build(
                    TestManifests.tree("{name: copy}"),
                    TestManifests.tree(given),
                    "s3",
                    source,
                    choice)
                .path("spec");

    assertThat(spec.apply("{}"))
        .isEqualTo(
            TestManifests.tree(
                "{type: acme, version: '1.2', units: 1, storageSize: 20Gi, restoreFrom: {store: s3, parameters: {source: 's3://b/noon/', until: latest}}}"));
    assertThat(spec.apply("{units: 3, storages: []}").toString())
        .contains("\"units\":3")
        .doesNotContain("storageSize");
    assertThatThrownBy(() -> spec.apply("{type: other}"))
        .hasMessageContaining("backup noon is of acme");
  }

  @ParameterizedTest
  @CsvSource({
    "1.2+fork, '{}', , fork",
    "1.2, '{}', fork, fork",
    "1.2, '{edition: fork, version: 3}', , ''",
    "1.2, '{edition: enterprise}', , enterprise"
  })
  void aRestoredSetGetsTheVersionAndEditionOfItsBackup(
      String version, String sourceSpec, @Nullable String ofBackup, String edition) {
    var base =
        new StoredBackup(
            "one",
            "s3://b/one/",
            Content.FULL,
            "acme",
            version,
            "copy",
            NOW,
            1,
            1,
            "",
            "",
            Map.of(),
            NOW,
            false);
    var source = new StoredSet("shop", "orders", List.of(base), false);
    var fields =
        RestoreManifest.withEdition(
            SpecFields.keptBy(SpecFields.Purpose.COPY, TestManifests.tree(sourceSpec)),
            List.of("fork"),
            Optional.ofNullable(ofBackup));

    var manifest =
        RestoreManifest.build(
            TestManifests.tree("{name: copy}"),
            fields,
            "s3",
            source,
            RestoreChoice.of(source, "", "", NOW));

    assertThat(manifest.at("/spec/version").asText()).isEqualTo("1.2");
    assertThat(manifest.at("/spec/edition").asText()).isEqualTo(edition);
  }

  /**
   * Scheduled log backups record a gap in the first form, and a continuous archive in the second.
   */
  @ParameterizedTest
  @CsvSource({"logGap, true", "gaps, 2026-11-22T03:00:00Z/2026-11-22T12:00:00Z"})
  void theLatestStateOfALostDatabaseEndsBeforeTheLogsOfARecreatedSet(String key, String value) {
    Function<String, StoredSet> createdAt =
        time ->
            new StoredSet(
                "shop",
                "orders",
                List.of(
                    backup("lost", Content.FULL, "02:00"),
                    backup("lost-logs", Content.LOGS, "03:00"),
                    backup(
                        "empty",
                        Content.FULL,
                        "12:00",
                        "",
                        Map.of(
                            BackupDescriptor.DEFINITION,
                            "{\"created\": \"2026-11-22T%s:00Z\"}".formatted(time))),
                    backup(
                        "empty-logs",
                        Content.LOGS,
                        "13:00",
                        "",
                        Map.of(key, value, "recoverableFrom", "2026-11-22T12:00:00Z"))),
                false);
    StoredSet recreated = createdAt.apply("11:59");
    StoredSet same = createdAt.apply("01:00");

    assertThat(RestoreChoice.of(recreated, "lost", "latest", NOW).until())
        .isEqualTo("2026-11-22T03:00:00Z");
    assertThat(RestoreChoice.of(recreated, "", "", NOW).until()).isEqualTo("2026-11-22T13:00:00Z");
    assertThat(BackupText.lines(List.of(recreated)))
        .anyMatch(line -> line.endsWith("--backup lost --until latest"));
    // The later data of the same database must not be left out silently.
    assertThat(RestoreChoice.of(same, "lost", "latest", NOW).until())
        .isEqualTo("2026-11-22T13:00:00Z");
    assertThat(Namesakes.of(same).describe()).isEmpty();
  }

  private static StoredBackup backup(String id, Content content, String time) {
    return backup(id, content, time, "");
  }

  private static StoredBackup backup(String id, Content content, String time, String generation) {
    return backup(id, content, time, generation, Map.of());
  }

  private static StoredBackup backup(
      String id, Content content, String time, String generation, Map<String, String> position) {
    long bytes = content == Content.FULL ? 5L << 30 : 1;
    return new StoredBackup(
        id,
        "s3://b/" + id + "/",
        content,
        "acme",
        "1.2",
        "copy",
        Instant.parse("2026-11-22T" + time + ":00Z"),
        bytes,
        1,
        "",
        generation,
        position,
        NOW,
        false);
  }
}
