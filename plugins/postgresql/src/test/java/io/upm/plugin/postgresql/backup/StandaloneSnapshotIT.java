package io.upm.plugin.postgresql.backup;

import static io.upm.plugin.postgresql.backup.ObjectStoreFixture.awaitArchived;
import static io.upm.plugin.postgresql.backup.ObjectStoreFixture.rows;
import static io.upm.plugin.postgresql.backup.ObjectStoreFixture.switchWal;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.postgresql.archive.ArchiveGeneration;
import io.upm.plugin.postgresql.it.PostgresUnit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Standalone servers start on copies of a volume that are older than their WAL archive. */
class StandaloneSnapshotIT {
  @Test
  void everyHistoryCanBeRestored(@TempDir Path directory) throws Exception {
    try (var bench =
        new ObjectStoreFixture(PostgresUnit.IMAGES.newestUnlessLong().getLast(), directory)) {
      PostgresUnit source = bench.archiving(bench.unit()).start();
      source.sql("CREATE TABLE t (n int)");
      Map<String, String> first = bench.backUp(source, "full");
      PostgresUnit older = snapshot(bench, source);
      PostgresUnit cutOff = snapshot(bench, source);
      insert(source.start(), 1);

      PostgresUnit current = snapshot(bench, source);
      insert(current.start(), 2);
      stop(current);
      assertThat(ArchiveGeneration.of(current.layout().data()))
          .as("An up-to-date volume keeps its archive.")
          .isEqualTo(first.get("life"));

      insert(older.start(), 3);
      awaitArchived(older);
      Map<String, String> second = bench.backUp(older, "full");
      insert(older, 4);
      stop(older);

      // This one overtakes the archive's end before it can read it.
      bench.mount(cutOff, "secretKey", "revoked");
      cutOff.start();
      for (int row = 10; row < 18; row++) {
        insert(cutOff, row);
      }
      awaitArchived(bench.archiving(cutOff));

      bench.restore(source, first, "latest");
      assertThat(rows(source.start())).isEqualTo("1,2");
      bench.restore(source, second, "latest");
      assertThat(rows(source.start())).isEqualTo("3,4");

      Files.writeString(
          bench.files(requireNonNull(second.get("backup")), ".*/manifest.json").getFirst(), "{");
      assertThat(bench.backUp(source, "incremental"))
          .as("A damaged manifest stops no later backup.")
          .containsEntry("backupType", "full");
    }
  }

  private static void insert(PostgresUnit unit, int row) {
    unit.sql("INSERT INTO t VALUES (%d)".formatted(row));
    switchWal(unit);
  }

  private static void stop(PostgresUnit unit) {
    unit.stop();
    awaitArchived(unit);
  }

  private static PostgresUnit snapshot(ObjectStoreFixture bench, PostgresUnit original)
      throws IOException {
    stop(original);
    PostgresUnit copy = bench.archiving(bench.unit());
    Path data = original.layout().data();
    try (Stream<Path> files = Files.walk(data)) {
      for (Path file : files.toList()) {
        Files.copy(
            file,
            copy.layout().data().resolve(data.relativize(file)),
            StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
    return copy;
  }
}
