import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.postgresql.PostgresPlugin;
import io.upm.plugin.postgresql.archive.ReadyWal;
import io.upm.plugin.postgresql.archive.WalArchiver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Compares UPM with pgBackRest on one server. Both use zstd at level 1 and no encryption. A restore
 * ends with a promoted server that was shut down cleanly. pgBackRest counts with its best {@code
 * process-max}.
 */
final class PostgresComparison {
  private static final List<Integer> PROCESSES = List.of(2, 4, 8);
  private static final Path WORK = LocalUnit.WORK;
  private static final Path DATA = WORK.resolve("source/data");
  private static final String COUNT = "SELECT count(*) FROM t";
  private static final int ROWS_PER_MEGABYTE = 1700;

  private final LocalUnit source =
      unit(
          "source",
          Map.of(
              "WAL_DESTINATION",
              LocalUnit.DESTINATION,
              "WAL_ENDPOINT",
              LocalUnit.ENDPOINT,
              "WAL_SECRET_MOUNT",
              WORK + "/secret"));
  private final ReadyWal ready = ReadyWal.of(source.instance());
  private String backup = "";
  private long rows;

  private interface Competitor {
    void run(int processes) throws Exception;
  }

  PostgresComparison() throws IOException {}

  void main(String[] arguments) throws Exception {
    source.start();
    for (int processes : PROCESSES) {
      configure(processes);
      pgBackRest(processes, "stanza-create");
    }
    sql(
        "CREATE TABLE t (id bigint PRIMARY KEY, customer int, created timestamptz, note text) WITH (autovacuum_enabled = off)");
    compareLogs(Integer.parseInt(arguments[1]));
    if (!arguments[0].equals("0")) {
      compareBackups(Long.parseLong(arguments[0]));
    }
    source.stop();
  }

  private void compareLogs(int files) throws Exception {
    backUp();
    for (int processes : PROCESSES) {
      pgBackRest(processes, "backup", "--type=full");
    }
    System.out.printf("Writing %d WAL files.%n", files);
    while (ready.names().stream().filter(name -> !name.contains(".")).count() < files - 1) {
      insert(10);
    }
    sql("SELECT pg_switch_wal()");
    sql("CHECKPOINT");
    compare(
        "archiving",
        this::pushWal,
        () -> {
          try (var archiver = new WalArchiver(source)) {
            archiver.update(source.instance());
            LocalUnit.await(() -> ready.names().isEmpty());
          }
        });
    compare(
        "recovery",
        processes -> restoreWithPgBackRest(processes, "--type=default"),
        () -> restore("latest"));
    verifyCopy();
  }

  private void compareBackups(long megabytes) throws Exception {
    sql("TRUNCATE t");
    rows = 0;
    grow(megabytes / 10);
    double smallBackup = LocalUnit.measure("backup of a tenth, UPM", this::backUp);
    deleteCopy();
    double smallRestore = LocalUnit.measure("restore of a tenth, UPM", () -> restore(""));
    grow(megabytes);
    double largeBackup =
        compare(
            "backup", processes -> pgBackRest(processes, "backup", "--type=full"), this::backUp);
    for (int processes : PROCESSES) {
      pushWal(processes);
    }
    double largeRestore =
        compare(
            "restore",
            processes ->
                restoreWithPgBackRest(processes, "--type=immediate", "--target-action=promote"),
            () -> restore(""));
    verifyCopy();
    System.out.printf(
        "Ten times the data take %.1f times as long to back up, and %.1f times to restore.%n",
        largeBackup / smallBackup, largeRestore / smallRestore);
    System.out.println(
        LocalUnit.exec("du", "-sm", "store/backups/2/backup", backup.replace("s3://", "store/")));
  }

  private static double compare(String work, Competitor theirs, LocalUnit.Work ours)
      throws Exception {
    double best = Double.MAX_VALUE;
    for (int processes : PROCESSES) {
      deleteCopy();
      best =
          Math.min(
              best,
              LocalUnit.measure(
                  "%s, pgBackRest with %d processes".formatted(work, processes),
                  () -> theirs.run(processes)));
    }
    deleteCopy();
    double seconds = LocalUnit.measure(work + ", UPM", ours);
    System.out.printf("%s: the ratio is %.2f, and the goal is at most 1.%n", work, seconds / best);
    return seconds;
  }

  private void grow(long megabytes) throws IOException {
    System.out.printf("Growing the database to %d MB.%n", megabytes);
    while (Directories.size(DATA.resolve("base")) < megabytes * 1_000_000) {
      insert(Math.max(1, megabytes / 100));
      ready.clearReadyMarks();
    }
    sql("CHECKPOINT");
  }

  private void insert(long megabytes) {
    sql(
        "INSERT INTO t SELECT n, random() * 1e5, clock_timestamp(), encode(sha512(int8send(n)), 'hex') || repeat('some words that come again ', 14) FROM generate_series(%d, %d) n"
            .formatted(rows + 1, rows += megabytes * ROWS_PER_MEGABYTE));
  }

  private void backUp() {
    backup =
        source.call("physical-backup", Map.of("destination", LocalUnit.DESTINATION)).get("backup");
  }

  private void restore(String until) throws IOException {
    unit("copy", Map.of()).call("restore", Map.of("source", backup, "until", until));
  }

  private void verifyCopy() throws Exception {
    source.stop();
    LocalUnit copy = unit("copy", Map.of());
    copy.start();
    if (Long.parseLong(sql(COUNT)) != rows) {
      throw new IllegalStateException("The restored table lacks rows.");
    }
    copy.stop();
    source.start();
  }

  /** Calls the archive command for each file in turn, as the server does. */
  private void pushWal(int processes) {
    ready.names().forEach(name -> pgBackRest(processes, "archive-push", DATA + "/pg_wal/" + name));
  }

  /** Like UPM's, this server recovers without fsync, and the files are flushed at the end. */
  private static void restoreWithPgBackRest(int processes, String... target) throws Exception {
    Path copy = WORK.resolve("copy");
    pgBackRest(
        processes,
        Stream.concat(Stream.of("restore", "--pg1-path=" + copy), Stream.of(target))
            .toArray(String[]::new));
    Files.writeString(
        copy.resolve("postgresql.conf"),
        "listen_addresses = ''\nunix_socket_directories = '@copy'\nhot_standby = off\nfsync = off\nmax_prepared_transactions = 100\n");
    Files.writeString(copy.resolve("pg_hba.conf"), "local all all reject\n");
    LocalUnit.exec(
        "pg_ctl", "start", "-D", copy.toString(), "-l", WORK + "/copy.log", "-t", "3600");
    LocalUnit.await(() ->
        FileWork.get(
                "The server has exited", () -> Files.readString(copy.resolve("postmaster.pid")))
            .contains("\nready"));
    LocalUnit.exec("pg_ctl", "stop", "-D", copy.toString(), "-t", "3600");
    Directories.flushFiles(copy);
  }

  private static void deleteCopy() throws IOException {
    Directories.delete(WORK.resolve("copy"));
  }

  private static void configure(int processes) throws IOException {
    Files.writeString(
        WORK.resolve(processes + ".conf"),
        """
        [global]
        repo1-type=s3
        repo1-path=/%2$d
        repo1-s3-bucket=backups
        repo1-s3-endpoint=localhost:7443
        repo1-s3-uri-style=path
        repo1-s3-region=us-east-1
        repo1-s3-key=bench
        repo1-s3-key-secret=benchbench
        repo1-storage-ca-file=%1$s/secret/ca.crt
        repo1-bundle=y
        process-max=%2$d
        compress-type=zst
        compress-level=1
        start-fast=y
        archive-async=y
        archive-check=n
        archive-get-queue-max=1GiB
        expire-auto=n
        log-level-file=off
        spool-path=%1$s/spool-%2$d
        lock-path=%1$s/lock-%2$d
        [main]
        pg1-path=%1$s/source/data
        pg1-socket-path=%1$s/source/run
        pg1-user=postgres
        """
            .formatted(WORK, processes));
  }

  private static void pgBackRest(int processes, String... arguments) {
    LocalUnit.exec(
        Stream.concat(
                Stream.of(
                    "pgbackrest",
                    "--stanza=main",
                    "--config=%s/%d.conf".formatted(WORK, processes)),
                Stream.of(arguments))
            .toArray(String[]::new));
  }

  private static LocalUnit unit(String name, Map<String, String> variables) throws IOException {
    var settings = new HashMap<>(variables);
    settings.put("PG_BIN", WORK + "/server/bin");
    return new LocalUnit(new PostgresPlugin(), "15.14", name, settings);
  }

  private static String sql(String statement) {
    return LocalUnit.exec("psql", "-XAt", "-h", "127.0.0.1", "-U", "postgres", "-c", statement);
  }
}
