package io.upm.plugin.postgresql.assumption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.postgresql.archive.ArchiveGeneration;
import io.upm.plugin.postgresql.archive.ReadyWal;
import io.upm.plugin.postgresql.it.PostgresUnit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the assumptions about archiving, which need a server with {@code archive_mode}. */
class ArchiveAssumptionsIT {
  static List<String> images() {
    return PostgresUnit.IMAGES.all();
  }

  /** ReadyWal relies on xlogarchive.c and pgarch.c, and ArchiveGeneration on pg_control.h. */
  @ParameterizedTest
  @MethodSource("images")
  void serverWithoutArchiveCommandKeepsWalUntilAnotherMarksItAsDone(String image)
      throws IOException {
    try (var unit = new PostgresUnit(image)) {
      Files.writeString(
          Files.createDirectories(unit.layout().settings()).resolve("test.conf"),
          "archive_mode = always\n");
      unit.start().sql("CREATE TABLE t (n int)");
      String name = unit.value("SELECT pg_walfile_name(pg_switch_wal() - 1)");
      Path wal = unit.layout().data().resolve("pg_wal");
      String[] later = {"INSERT INTO t VALUES (1)", "SELECT pg_switch_wal()", "CHECKPOINT"};

      assertThat(ArchiveGeneration.of(unit.layout().data()))
          .isEqualTo(unit.value("SELECT system_identifier FROM pg_control_system()"));
      unit.sql(later);
      // Unarchived WAL doesn't delay the shutdown.
      unit.stop();
      assertThat(ReadyWal.of(unit.instance()).names()).contains(name);
      assertThat(wal.resolve(name)).exists();

      Files.move(
          wal.resolve("archive_status/" + name + ".ready"),
          wal.resolve("archive_status/" + name + ".done"));
      unit.start();
      await()
          .atMost(PostgresUnit.PATIENCE)
          .until(() -> {
            unit.sql(later);
            return !Files.exists(wal.resolve(name));
          });
    }
  }
}
