package io.upm.plugin.mysql.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.mysql.MysqlDataLayout;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.backup.LogicalBackup;
import io.upm.plugin.mysql.backup.MysqlRestore;
import io.upm.spi.action.ActionResult;
import io.upm.testkit.engine.FolderStore;
import io.upm.testkit.engine.LocalImages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Restores a backup of a real server into a unit that has no data yet. */
class EmptyRestoreIT {
  private static final String GTIDS = "SELECT @@GLOBAL.gtid_executed";

  static List<String> images() {
    return new LocalImages("mysql").newestUnlessLong();
  }

  @ParameterizedTest
  @MethodSource("images")
  void anInstanceIsMadeOfItAndNeverTouchedAgain(String image) throws IOException {
    try (MysqlUnit unit = MysqlUnit.running(MysqlUnit.Plan.of(image, MysqlEngine.STANDALONE, 0))) {
      var store = new FolderStore(unit.box());
      unit.run("CREATE DATABASE shop");
      unit.run("CREATE TABLE shop.t (n INT PRIMARY KEY)");
      unit.run("INSERT INTO shop.t VALUES (1), (2)");
      // Data that an earlier UPM version initialized have no time zones.
      unit.run("TRUNCATE TABLE mysql.time_zone_name");
      String executed = unit.value(GTIDS);
      String place =
          new LogicalBackup(InstantSource.system())
              .run(
                  new LogicalBackup.Parameters(
                      "s3://backups/", null, null, "none", null, null, null, null),
                  new MysqlUnitContext(unit).withStore(store))
              .values()
              .get("backup");
      unit.stop();
      empty(unit);

      // Reading the clock is the last step before the renames. From then on, a cancel is too late.
      ActionResult result =
          restore(
              place,
              unit,
              store,
              () -> {
                Thread.currentThread().interrupt();
                return Instant.now();
              });
      assertThat(Thread.interrupted()).isTrue();

      assertThat(result.message()).isEqualTo("backup %s is restored".formatted(place));
      assertThat(result.values()).doesNotContainKey("replaced");
      assertThat(asides(unit)).isEmpty();
      refusesWhatIsThere(place, unit, store);
      interrupt(unit);
      assertThat(restore(place, unit, store).message())
          .isEqualTo("an interrupted restore was completed, and its data is in place");
      refusesWhatIsThere(place, unit, store);
      unit.start();
      assertThat(unit.value("SELECT GROUP_CONCAT(n ORDER BY n) FROM shop.t")).isEqualTo("1,2");
      assertThat(unit.value(GTIDS)).isEqualTo(executed);
      assertThat(unit.value("SELECT CONVERT_TZ('2026-07-01 12:00:00', 'UTC', 'Europe/Berlin')"))
          .startsWith("2026-07-01 14:00:00");
    }
  }

  private static void empty(MysqlUnit unit) throws IOException {
    MysqlDataLayout layout = MysqlDataLayout.of(unit.instance());
    for (Path each :
        List.of(layout.server(), layout.binaryLogs(), layout.relayLogs(), layout.temporary())) {
      Directories.delete(each);
    }
    assertThat(unit.lifecycle().isInitialized(unit.instance())).isFalse();
  }

  private static void refusesWhatIsThere(String place, MysqlUnit unit, FolderStore store) {
    assertThatThrownBy(() -> restore(place, unit, store))
        .hasMessageStartingWith("spec.parameters.overwrite is missing: ")
        .hasMessageContaining("because the unit's data will be replaced");
    assertThat(unit.lifecycle().isInitialized(unit.instance())).isTrue();
  }

  /** Simulates a crash after the marker file was written, but before the data were moved. */
  private static void interrupt(MysqlUnit unit) throws IOException {
    Path made = unit.data().resolve(".restore-1/data");
    Files.createDirectories(made.getParent());
    Files.move(MysqlDataLayout.of(unit.instance()).server(), made);
    Files.createDirectories(unit.data().resolve("replaced-now"));
    Files.writeString(unit.data().resolve("replacement"), ".restore-1/data\nreplaced-now\n");
  }

  private static List<Path> asides(MysqlUnit unit) throws IOException {
    try (var content = Files.list(unit.data())) {
      return content.filter(path -> path.getFileName().toString().startsWith("replaced-")).toList();
    }
  }

  private static ActionResult restore(String place, MysqlUnit unit, FolderStore store) {
    return restore(place, unit, store, InstantSource.system());
  }

  private static ActionResult restore(
      String place, MysqlUnit unit, FolderStore store, InstantSource clock) {
    return new MysqlRestore(clock)
        .run(
            new MysqlRestore.Parameters(place, null, null, null, null),
            new MysqlUnitContext(unit).withStore(store));
  }
}
