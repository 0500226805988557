package io.upm.acceptance.node.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.action.BackupProfile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The measurements of {@code bench/recover/run}. No tier runs this class. */
class RecoveryBenchmark {
  private static final int TABLE_MEGABYTES = 100;
  private static final int ROWS_PER_MEGABYTE = 900;
  private static final int MANY_TABLES = 20;

  @Test
  void measureOneTable(@TempDir Path directory) throws IOException {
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

  /** The same rows are in one table, and in twenty. */
  @Test
  void measureManyTables(@TempDir Path directory) throws IOException {
    try (var set =
        new RecoverableSet(
            "bench-recover-many", System.getProperty("upm.recover.engine"), 1, directory)) {
      set.create("storageSize: 20Gi, backup: {store: s3}");
      int rows = TABLE_MEGABYTES * ROWS_PER_MEGABYTE;
      List<String> many = IntStream.range(0, MANY_TABLES).mapToObj(at -> "part" + at).toList();
      set.createTable("whole", rows);
      many.forEach(name -> set.createTable(name, rows / MANY_TABLES));
      set.site.tool.runInProcess("backup", RecoverableSet.NAME).expect(0);
      set.site.tool.runInProcess("restore-point", RecoverableSet.NAME, "start").expect(0);
      for (int round = 1; round <= Integer.getInteger("upm.recover.rounds"); round++) {
        double one = dropAndRecover(set, List.of("whole"), rows);
        double all = dropAndRecover(set, many, rows);
        report(
            String.format(
                Locale.ROOT,
                "Round %d: one table %.1f s, %d tables %.1f s, ratio %.2f",
                round,
                one,
                MANY_TABLES,
                all,
                all / one));
      }
    }
  }

  /** Each recovery replays the same logs, because it stops at the same restore point. */
  private static double dropAndRecover(RecoverableSet set, List<String> tables, int rows) {
    set.sql("shop", "DROP TABLE " + String.join(", ", tables));
    set.site.tool.runInProcess("run", RecoverableSet.NAME, BackupProfile.FLUSH_ACTION).expect(0);
    String[] options =
        Stream.concat(
                Stream.of("--database", "shop", "--restore-point", "start"),
                tables.stream().flatMap(name -> Stream.of("--table", name)))
            .toArray(String[]::new);
    double seconds = seconds(() -> set.recover(options));
    assertThat(tables.stream().mapToLong(set::count).sum()).isEqualTo(rows);
    return seconds;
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
