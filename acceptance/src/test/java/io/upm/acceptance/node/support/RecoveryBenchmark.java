package io.upm.acceptance.node.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.action.BackupProfile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Locale;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The measurements of {@code bench/recover/run}. No tier runs this class. */
class RecoveryBenchmark {
  private static final int TABLE_MEGABYTES = 100;
  private static final int ROWS_PER_MEGABYTE = 900;

  @Test
  void measure(@TempDir Path directory) throws IOException {
    try (var set =
        new RecoverableSet(
            "bench-recover", System.getProperty("upm.recover.engine"), 1, directory)) {
      set.create("storageSize: 20Gi, backup: {store: s3}");
      Tool upm = set.site.tool;
      set.createTable(
          "others",
          (Integer.getInteger("upm.recover.megabytes") - TABLE_MEGABYTES) * ROWS_PER_MEGABYTE);
      upm.runInProcess("backup", RecoverableSet.NAME).expect(0);
      set.createTable("items", TABLE_MEGABYTES * ROWS_PER_MEGABYTE);
      String until = Instant.now().toString();
      report(
          "The database has %s bytes, and the table %s."
              .formatted(sizeOf(set, "%"), sizeOf(set, "items")));
      for (int round = 1; round <= Integer.getInteger("upm.recover.rounds"); round++) {
        set.sql("shop", "DROP TABLE items");
        upm.runInProcess("run", RecoverableSet.NAME, BackupProfile.FLUSH_ACTION).expect(0);
        String copy = "copy" + round;
        double restore =
            seconds(() ->
                upm.runInProcess("restore", copy, "--from", RecoverableSet.NAME, "--until", until));
        upm.runInProcess("delete", copy, "--delete-volumes", "--yes").expect(0);
        double recovery = seconds(() -> set.recoverTable("items", "--until", until));
        assertThat(set.count("items")).isEqualTo(TABLE_MEGABYTES * ROWS_PER_MEGABYTE);
        report(
            String.format(
                Locale.ROOT,
                "Round %d: restore %.1f s, recovery %.1f s, ratio %.2f",
                round,
                restore,
                recovery,
                recovery / restore));
      }
    }
  }

  private static String sizeOf(RecoverableSet set, String tables) {
    String query =
        set.isMysql
            ? "SELECT sum(file_size) FROM information_schema.innodb_tablespaces WHERE name LIKE 'shop/%s'"
            : "SELECT sum(pg_total_relation_size(relid)) FROM pg_stat_user_tables WHERE relname LIKE '%s'";
    return set.sql("shop", query.formatted(tables)).getFirst();
  }

  private static double seconds(Supplier<Tool.Result> command) {
    long start = System.nanoTime();
    command.get().expect(0);
    return (System.nanoTime() - start) / 1e9;
  }

  private static void report(String line) throws IOException {
    System.out.println(line);
    Files.writeString(
        Path.of(System.getProperty("upm.recover.results")),
        line + "\n",
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
  }
}
