package io.upm.operations.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.Unit;
import io.upm.operations.backup.RestoreChoice;
import io.upm.operations.catalog.DataOrigin;
import io.upm.operations.catalog.StoredBackup;
import io.upm.operations.catalog.StoredSet;
import io.upm.records.catalog.ArchiveReport;
import io.upm.spi.action.BackupDescriptor;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The times in these tests are the hours of one day. */
class NamesakesTest {
  private static final StoredBackup LOST = backup(2, "1.0", "", "created: 1, volumesCreated: 1");
  private static final StoredBackup EMPTY = backup(6, "1.0", "", "created: 4, volumesCreated: 4");

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          the same set                 | '' | '' | 1.0 | created: 1, volumesCreated: 1 | 1 | false
          replaced volumes             | '' | '' | 1.0 | created: 1, volumesCreated: 4 | 1 | false
          retained volumes             | '' | '' | 1.0 | created: 4, volumesCreated: 1 | 1 | false
          retained volumes, by 0.4.0   | a  | a  | 1.0 | created: 4                    | 1 | false
          a major upgrade              | a  | b  | 2.0 | created: 1, volumesCreated: 1 | 1 | false
          a restore in place           | a  | b  | 1.0 | created: 1, volumesCreated: 1 | 2 | false
          a replacement                | a  | b  | 1.0 | created: 4, restored: true    | 2 | false
          a recreated set              | '' | '' | 1.0 | created: 4, volumesCreated: 4 | 2 | true
          one with another version     | a  | b  | 2.0 | created: 4, volumesCreated: 4 | 2 | true
          a recreated set, by 0.4.0    | '' | '' | 1.0 | created: 4                    | 2 | true
          a recreated set, by 0.3.0    | a  | b  | 1.0 | ''                            | 2 | true
          all volumes lost             | a  | b  | 1.0 | created: 1, volumesCreated: 4 | 2 | true
          """)
  void tellsDatabasesApartByWhatTheirBackupsRecord(
      String history,
      String firstGeneration,
      String generation,
      String version,
      String origin,
      int databases,
      boolean isAmbiguous) {
    var namesakes =
        Namesakes.of(
            set(backup(2, "1.0", firstGeneration, ""), backup(6, version, generation, origin)));

    assertThat(namesakes.databases()).as(history).hasSize(databases);
    assertThat(namesakes.isAmbiguous()).isEqualTo(isAmbiguous);
  }

  @Test
  void theNameAloneIsRefusedWithTheCandidates() {
    assertThatThrownBy(
            () -> Namesakes.of(set(LOST, EMPTY)).requireUnambiguous(EMPTY, Optional.empty()))
        .hasMessage(
            """
            2 databases have had the name shop/orders:
              Created at 2027-01-05T01:00:00Z, last backup at 2027-01-05T02:00:00Z (backup, 2.0 KiB): --backup at-2 --until latest
              Created at 2027-01-05T04:00:00Z, last backup at 2027-01-05T06:00:00Z (backup, 6.0 KiB): --backup at-6 --until latest
            Choose one of them by its backup, or by a time at which it existed.\
            """);
  }

  @Test
  void aTimeSelectsTheDatabaseThatHadTheNameThen() {
    var namesakes = Namesakes.of(set(LOST, EMPTY));

    assertThatCode(() -> namesakes.requireUnambiguous(LOST, Optional.of(at(3))))
        .doesNotThrowAnyException();
    assertThatThrownBy(() -> namesakes.requireUnambiguous(LOST, Optional.of(at(5))))
        .hasMessageContaining("Backup at-2 is not of the database that had the name");
    assertThat(Stream.of(LOST, EMPTY).map(namesakes::isOfEarlierDatabase))
        .containsExactly(true, false);
  }

  @Test
  void aRunningSetWithoutBackupsCountsUnlessItHasTheVolumes() {
    var onNewVolumes =
        new DataOrigin(Optional.of(at(4)), Optional.of(at(4)), false, Optional.empty());
    var onRetainedVolumes =
        new DataOrigin(Optional.of(at(4)), Optional.of(at(1)), false, Optional.empty());

    assertThatThrownBy(() ->
            Namesakes.of(set(LOST), Optional.of(onNewVolumes))
                .requireUnambiguous(LOST, Optional.empty()))
        .hasMessageContaining(
            "The running one, created at 2027-01-05T04:00:00Z, has no backup yet");
    assertThat(Namesakes.of(set(LOST), Optional.of(onRetainedVolumes)).databases()).hasSize(1);
  }

  @Test
  void aManifestThatRepeatsItsRestoreIsNoChoice() {
    StoredBackup seeded = backup(2, "1.0", "a", "created: 1, from seed");
    var repeated = Namesakes.of(set(seeded, backup(6, "1.0", "b", "created: 4, from seed")));
    var replaced = Namesakes.of(set(seeded, backup(6, "1.0", "b", "created: 4, from at-2")));

    assertThatThrownBy(
            () -> repeated.requireUnambiguous(repeated.set().bases().getLast(), Optional.empty()))
        .hasMessageContaining("Restored again from the same backup at 2027-01-05T04:00:00Z");
    assertThat(replaced.isAmbiguous()).isFalse();
  }

  @Test
  void aSetThatHasLostItsVolumesHasAnotherDatabaseSinceThen() {
    StoredBackup before = backup(2, "1.0", "a", "created: 1, volumesCreated: 1");
    var namesakes =
        Namesakes.of(set(before, backup(6, "1.0", "b", "created: 1, volumesCreated: 4")));

    assertThat(namesakes.databases().getLast().since()).isEqualTo(at(4));
    assertThat(namesakes.isOfEarlierDatabase(before)).isTrue();
  }

  @Test
  void aRecoveryUsesOnlyTheSetsOwnBackupsAndThoseThatItWasRestoredFrom() {
    StoredBackup own = backup(8, "1.0", "", "created: 7, from at-2");
    var namesakes = Namesakes.of(set(LOST, EMPTY, own));

    namesakes.requireOwn(own, at(9));
    namesakes.requireOwn(LOST, at(3));
    assertThatThrownBy(() -> namesakes.requireOwn(EMPTY, at(6)))
        .hasMessageContaining("belonged to an earlier database")
        .hasMessageEndingWith(
            "upm restore orders-then --from shop/orders --until 2027-01-05T06:00:00Z -n shop");
  }

  @Test
  void aNamedBackupIsNotContinuedToATimeOfAnotherDatabase() {
    assertThatThrownBy(() -> RestoreChoice.of(set(LOST, EMPTY), "at-2", at(7).toString(), at(9)))
        .hasMessageContaining("2 databases have had the name");
  }

  @Test
  void eachDatabaseHasItsOwnWindow() {
    var archive =
        new ArchiveReport(
            ArchiveReport.State.STORED, at(8), List.of(new ArchiveReport.Gap(at(3), at(6))));
    var set =
        new StoredSet(
            "shop",
            "orders",
            List.of(LOST, EMPTY),
            /* logArchive= */ true,
            Optional.of(archive),
            List.of());

    assertThat(Namesakes.of(set).describeWithWindows())
        .filteredOn(line -> line.startsWith("    "))
        .containsExactly(
            "    A restore can reach any time from 2027-01-05T02:00:00Z to 2027-01-05T03:00:00Z.",
            "    A restore can reach any time from 2027-01-05T06:00:00Z to 2027-01-05T08:00:00Z.");
  }

  @Test
  void oneUnitThatHasKeptAllOfItsVolumesIsEnough() {
    assertThat(DataOrigin.volumesCreated(List.of(unit(4, 4), unit(1, 1)))).contains(at(1));
    assertThat(DataOrigin.volumesCreated(List.of(unit(4, 4), unit(1, 4)))).contains(at(4));
    assertThat(DataOrigin.volumesCreated(List.of(unit()))).contains(at(9));
  }

  private static Unit unit(Integer... claims) {
    return Serialization.unmarshal(
        "metadata: {creationTimestamp: '%s'}\nspec: {}\nstatus: {persistentVolumeClaim: %s}"
            .formatted(
                at(9),
                Stream.of(claims)
                    .map(hour -> "{name: a, creationTime: '%s'}".formatted(at(hour)))
                    .toList()),
        Unit.class);
  }

  private static Instant at(int hour) {
    return Instant.parse("2027-01-05T0%d:00:00Z".formatted(hour));
  }

  private static StoredSet set(StoredBackup... backups) {
    return new StoredSet("shop", "orders", List.of(backups), /* logArchive= */ true);
  }

  private static StoredBackup backup(int hour, String version, String generation, String origin) {
    String definition =
        origin
            .replaceAll("from (\\S+)", "restored: true, restoredFrom: {backup: \"$1\"}")
            .replaceAll("(\\w+):", "\"$1\":")
            .replaceAll(" (\\d)", " \"2027-01-05T0$1:00:00Z\"");
    return new StoredBackup(
        "at-" + hour,
        "s3://backups/shop/orders/at-%d/".formatted(hour),
        StoredBackup.Content.FULL,
        "acme",
        version,
        "backup",
        at(hour),
        hour * 1024L,
        /* storedBytes= */ 0,
        /* keyId= */ "",
        generation,
        Map.of(BackupDescriptor.DEFINITION, "{%s}".formatted(definition)),
        at(hour),
        /* authenticated= */ true);
  }
}
