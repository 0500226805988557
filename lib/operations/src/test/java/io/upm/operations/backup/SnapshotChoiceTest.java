package io.upm.operations.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.Backup;
import io.upm.operations.catalog.CatalogCodec;
import io.upm.operations.catalog.StoredBackup;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SnapshotChoiceTest {
  private static final List<Backup> BACKUPS =
      List.of(
          backup("before", "volume-snapshot", "01:00", "orders", "a"),
          backup("full", "physical-backup", "02:00", "orders", "a"),
          backup("three", "volume-snapshot", "03:00", "orders", "a"),
          backup("five", "volume-snapshot", "05:00", "orders", "a"),
          backup("namesake", "volume-snapshot", "06:00", "orders", "b"),
          backup("other", "volume-snapshot", "07:00", "billing", "a"));

  @ParameterizedTest
  @CsvSource({
    "latest, five",
    "2026-11-21T04:59:59Z, three",
    "2026-11-21T02:30:00Z,",
    "0/3000060,",
    "'',"
  })
  void isTheNewestOfTheSameDatabaseBetweenTheBackupAndTheTarget(String until, String expected) {
    var choice = new RestoreChoice(CatalogCodec.fromObject(BACKUPS.get(1)).orElseThrow(), until);

    assertThat(choice.snapshotAmong(BACKUPS, "orders").map(StoredBackup::id))
        .isEqualTo(Optional.ofNullable(expected));
  }

  @Test
  void snapshotIsNoBaseOfTheRecoveryWindow() {
    assertThat(CatalogCodec.fromObjects("shop", "orders", BACKUPS, List.of()).bases())
        .extracting(StoredBackup::id)
        .containsExactly("full");
  }

  private static Backup backup(
      String name, String action, String time, String set, String generation) {
    return Serialization.unmarshal(
        """
        {"metadata": {"name": "%s", "namespace": "shop"}, "spec": {"unitSet": "%s", "type": "acme", "action": "%s"},
         "status": {"phase": "Succeeded", "engineVersion": "1.2", "values": {"recoverableFrom": "2026-11-21T%s:00Z", "life": "%s"}}}
        """
            .formatted(name, set, action, time, generation),
        Backup.class);
  }
}
