package io.upm.plugin.postgresql.backup;

import static io.upm.plugin.postgresql.backup.ObjectStoreFixture.awaitArchived;
import static io.upm.plugin.postgresql.backup.ObjectStoreFixture.switchWal;
import static io.upm.plugin.postgresql.backup.PostgresPointInTimeIT.assertRestoredRows;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.archive.SummarizerWatch;
import io.upm.plugin.postgresql.archive.WalArchiver;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.engine.StandbyStart;
import io.upm.plugin.postgresql.it.PostgresUnit;
import io.upm.spi.action.ActionResult;
import io.upm.spi.instance.Health;
import io.upm.spi.store.BackupManifest;
import io.upm.testkit.DataSafety;
import io.upm.testkit.engine.S3Server;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Backups and restores after accidents: a drop, a crash, a failover or a changed key. */
@Tag("side-by-side")
class PostgresRecoveryIT {
  @TempDir private Path directory;

  static List<String> images() {
    return PostgresUnit.IMAGES.newestUnlessLong();
  }

  @ParameterizedTest
  @MethodSource("images")
  void restoreToBeforeDropDatabaseKeepsItWithOriginsAndCommitTimes(String image) throws Exception {
    try (var bench = new ObjectStoreFixture(image, directory)) {
      PostgresUnit unit = bench.archiving(bench.unit());
      String origins =
          PostgresEngine.majorVersion(unit.instance()) >= 18
              ? "max_active_replication_origins"
              : "max_replication_slots";
      unit.parameters().putAll(Map.of(origins, "20", "track_commit_timestamp", "on"));
      unit.start()
          .sql(
              "SELECT pg_replication_origin_create('o' || n) FROM generate_series(1, 11) n",
              "SELECT pg_replication_origin_advance('o' || n, '0/100') FROM generate_series(1, 11) n",
              "CREATE DATABASE shop");
      Map<String, String> full = bench.backUp(unit, "full");
      try (PostgresSession shop = unit.session("shop")) {
        shop.run("CREATE TABLE public.orders AS SELECT generate_series(1, 1000)");
      }
      String time = unit.value("SELECT clock_timestamp()");
      switchWal(unit);
      unit.sql("DROP DATABASE shop WITH (FORCE)");

      assertThat(bench.restore(unit, full, time).values()).doesNotContainKey("invalidDatabases");

      try (PostgresSession shop = unit.start().session("shop")) {
        String rows = shop.value("SELECT count(pg_xact_commit_timestamp(xmin)) FROM public.orders");
        DataSafety.verify(
            "all rows are back with their commit times", () -> assertThat(rows).isEqualTo("1000"));
      }
      assertThat(unit.value("SELECT count(*) FROM pg_replication_origin_status")).isEqualTo("11");
    }
  }

  @ParameterizedTest
  @MethodSource("images")
  void aTimeAfterTheLastCommitIsRestoredIfTheArchiveCoversIt(String image) {
    try (var bench = new ObjectStoreFixture(image, directory)) {
      PostgresUnit unit = bench.archiving(bench.unit()).start();
      unit.sql("CREATE TABLE t (n int)");
      Map<String, String> full = bench.backUp(unit, "full");
      unit.sql("INSERT INTO t VALUES (1)");
      Instant idle = Instant.now();
      // File times are a few milliseconds behind the clock.
      unit.sql("SELECT pg_sleep(0.05)");
      switchWal(unit);
      awaitArchived(unit);
      unit.kill();

      assertThatThrownBy(() -> bench.restore(unit, full, Instant.now().toString()))
          .hasMessageContaining("the end of the archived WAL");
      bench.restore(unit, full, idle.toString());

      assertRestoredRows(unit.start(), "the idle time", "1");
    }
  }

  @ParameterizedTest
  @MethodSource("images")
  void latestAfterAKeyChangeAndACrashHasEveryCommit(String image) {
    try (var bench = new ObjectStoreFixture(image, directory)) {
      PostgresUnit unit = bench.archiving(bench.unit()).start();
      unit.sql("CREATE TABLE t (n int)");
      Map<String, String> full = bench.backUp(unit, "full");
      awaitArchived(unit);
      try (var archiver = new WalArchiver(unit.agent())) {
        awaitAudit(archiver, unit, "1");
        bench.setSecret(unit, "encryptionKey", ObjectStoreFixture.KEY.replace("AAEC", "BBEC"));
        assertThat(awaitAudit(archiver, unit, "0")).contains("encryptionKey.1");
      }
      bench.setSecret(unit, "encryptionKey.1", ObjectStoreFixture.KEY);
      unit.sql("INSERT INTO t VALUES (1)");
      switchWal(unit);
      awaitArchived(unit);
      try (var archiver = new WalArchiver(unit.agent())) {
        awaitAudit(archiver, unit, "1");
      }
      unit.sql("INSERT INTO t VALUES (2)");
      unit.kill();

      bench.restore(unit, full, "latest");

      assertRestoredRows(unit.start(), "the crash", "1,2");
    }
  }

  @ParameterizedTest
  @MethodSource("images")
  void aChangedWalManifestStopsARestoreBeforeAnyDataIsReplaced(String image) throws Exception {
    try (var bench = new ObjectStoreFixture(image, directory)) {
      PostgresUnit unit = bench.archiving(bench.unit()).start();
      bench.setSecret(unit, BackupManifest.REQUIRE_AUTHENTICATION, "true");
      unit.sql("CREATE TABLE t (n int)");
      Map<String, String> full = bench.backUp(unit, "full");
      unit.sql("INSERT INTO t VALUES (1)");
      String wal = switchWal(unit);
      awaitArchived(unit);
      Path manifest =
          bench
              .files(requireNonNull(full.get("archive")), ".*/" + wal + "-.*/manifest.json")
              .getFirst();
      String original = Files.readString(manifest);
      Files.delete(manifest);
      Files.writeString(manifest, original.replace("backlog", "changed"));

      assertThatThrownBy(() -> bench.restore(unit, full, "latest"))
          .hasMessageContainingAll(wal, "fails authentication");
      assertRestoredRows(unit.start(), "the refused restore", "1");

      Files.writeString(manifest, original);
      bench.restore(unit, full, "latest");
      assertRestoredRows(unit.start(), "the repaired archive", "1");
    }
  }

  @ParameterizedTest
  @MethodSource("images")
  void anEncryptedIncrementNeedsAnAuthenticatedFullBackup(String image) {
    try (var bench = new ObjectStoreFixture(image, directory)) {
      PostgresUnit unit = bench.unit();
      Assumptions.assumeTrue(PostgresEngine.majorVersion(unit.instance()) >= 17);
      unit.start();
      var plain =
          new BaseBackup.Parameters(
              ObjectStoreFixture.DESTINATION,
              bench.endpoint(unit),
              null,
              null,
              "none",
              "full",
              null);
      unit.run("physical-backup", plain, bench.context(unit));

      assertThat(bench.backUp(unit, "incremental")).containsEntry("backupType", "full");
      Map<String, String> increment = bench.backUp(unit, "incremental");
      assertThat(increment).containsEntry("backupType", "incremental");
      assertThat(bench.on("verify", unit, increment).message()).contains("intact");
    }
  }

  @ParameterizedTest
  @MethodSource("images")
  void archiveThatEndsEarlyIsReportedAndIsKeptWhileInUse(String image) throws Exception {
    try (var bench = new ObjectStoreFixture(image, directory)) {
      PostgresUnit unit = bench.archiving(bench.unit()).start();
      Map<String, String> full = bench.backUp(unit, "full");
      awaitArchived(unit);
      // Mark a file as archived, as another archive_command would. The revoked key keeps the agent
      // from uploading it first.
      bench.mount(unit, "secretKey", "revoked");
      unit.sql("CREATE TABLE t (n int)");
      String lost = switchWal(unit);
      Path marks = unit.layout().data().resolve("pg_wal/archive_status");
      Files.move(marks.resolve(lost + ".ready"), marks.resolve(lost + ".done"));
      bench.mount(unit, "secretKey", requireNonNull(S3Server.KEYS.get("secretKey")));

      try (var archiver = new WalArchiver(unit.agent())) {
        assertThat(awaitAudit(archiver, unit, "0")).contains(lost, "archive_command");
      }
      assertThatThrownBy(() -> bench.on("verify", unit, full)).hasMessageContaining(lost);

      assertThat(bench.on("discard-backup", unit, full).message()).contains("is kept");
      assertThat(bench.files(requireNonNull(full.get("archive")), ".*")).isNotEmpty();
    }
  }

  @ParameterizedTest
  @MethodSource("images")
  void restoreToBeforeAFailoverSurvivesTheNextOne(String image) throws Exception {
    try (var bench = new ObjectStoreFixture(image, directory)) {
      PostgresUnit unit = bench.archiving(bench.unit()).start();
      unit.sql("CREATE TABLE t (n int)");
      Map<String, String> first = bench.backUp(unit, "full");
      unit.sql("INSERT INTO t VALUES (1)");
      String time = unit.value("SELECT clock_timestamp()");
      for (int n = 2; n < 7; n++) {
        unit.sql("INSERT INTO t VALUES (%d)".formatted(n), "SELECT pg_switch_wal()");
      }
      startNewTimeline(unit);
      Path wal = unit.layout().data().resolve("pg_wal");
      String abandoned = Files.readString(wal.resolve("00000002.history"));

      String end = bench.restore(unit, first, time).values().get("lsn");

      Path history = wal.resolve("00000003.history");
      assertThat(Files.readAllLines(history)).singleElement().asString().startsWith("1\t" + end);
      // Volumes that an earlier release restored have the history as PostgreSQL wrote it.
      Files.writeString(history, abandoned + "2\t" + end + "\tbefore\n");
      unit.start();
      awaitSummarizer(unit, "3");
      Map<String, String> second = bench.backUp(unit, "full");
      startNewTimeline(unit);
      unit.sql("INSERT INTO t VALUES (100)");
      bench.restore(unit, second, "latest");
      assertRestoredRows(unit.start(), "the end of the second archive", "1,100");
      awaitSummarizer(unit, "5");
    }
  }

  @ParameterizedTest
  @MethodSource("images")
  void onlyAStreamingStandbyIsBackedUp(String image) {
    try (var bench = new ObjectStoreFixture(image, directory)) {
      PostgresUnit blank = bench.unit(PostgresEngine.ASYNC, 9).start();
      assertThatThrownBy(() -> bench.backUp(blank, "full")).hasMessageContaining("not been cloned");
      blank.stop();

      PostgresUnit primary = bench.unit().start();
      PostgresUnit standby = PostgresPointInTimeIT.replica(bench.unit(), primary);
      primary.sql("CREATE UNLOGGED TABLE t AS SELECT 1 AS n");
      String written = primary.value("SELECT pg_current_wal_flush_lsn()");
      awaitTrue(standby, "SELECT pg_last_wal_receive_lsn() >= '%s'".formatted(written));
      var dump =
          new DatabaseDump.Parameters(
              ObjectStoreFixture.DESTINATION,
              bench.endpoint(standby),
              null,
              null,
              null,
              "postgres");
      ActionResult ofStandby = standby.run("logical-backup", dump, bench.context(standby));
      assertThat(ofStandby.values()).containsEntry("emptyUnloggedTables", "1");
      assertThat(ofStandby.message()).contains("unlogged tables", "postgres.public.t");
      assertThat(bench.backUp(primary, "full")).containsEntry("emptyUnloggedTables", "1");

      primary.sql("CREATE DATABASE frozen ALLOW_CONNECTIONS false");
      Function<List<String>, ActionResult> dumpAllBut =
          omitted ->
              primary.run(
                  "logical-backup",
                  new DatabaseDump.Parameters(
                      ObjectStoreFixture.DESTINATION,
                      bench.endpoint(primary),
                      null,
                      null,
                      null,
                      null,
                      omitted),
                  bench.context(primary));
      assertThatThrownBy(() -> dumpAllBut.apply(List.of()))
          .hasMessageContainingAll("frozen", "omitDatabases");
      assertThat(dumpAllBut.apply(List.of("frozen")).values())
          .containsEntry("database", "postgres")
          .doesNotContainKey("emptyUnloggedTables");

      standby.sql("ALTER SYSTEM SET primary_conninfo = ''", "SELECT pg_reload_conf()");
      awaitTrue(standby, "SELECT NOT " + StandbyStart.IS_STREAMING);
      assertThatThrownBy(() -> standby.run("logical-backup", dump, bench.context(standby)))
          .hasMessageContaining("is not streaming");
    }
  }

  private static void startNewTimeline(PostgresUnit unit) {
    unit.stop();
    awaitArchived(unit);
    StandbyStart.createStandbySignal(unit.layout().data());
    unit.start().sql("SELECT pg_promote()");
  }

  private static void awaitSummarizer(PostgresUnit unit, String timeline) {
    if (PostgresEngine.majorVersion(unit.instance()) < 17) {
      return;
    }
    awaitTrue(
        unit, "SELECT summarized_tli = %s FROM pg_get_wal_summarizer_state()".formatted(timeline));
    assertThat(unit.probe().facts()).doesNotContainKey(SummarizerWatch.FACT);
  }

  /** Waits until the query returns true, and keeps probing as the agent does. */
  private static void awaitTrue(PostgresUnit unit, String query) {
    try {
      await()
          .atMost(PostgresUnit.PATIENCE)
          .pollInterval(Duration.ofMillis(500))
          .until(() -> unit.probe().ready() && unit.value(query).equals("t"));
    } catch (ConditionTimeoutException e) {
      throw new ConditionTimeoutException(
          query + " never returned true. The log of " + unit.log(), e);
    }
  }

  /** Waits until the metric has this value, and returns the advice. */
  private static String awaitAudit(WalArchiver archiver, PostgresUnit unit, String restorable) {
    archiver.update(unit.instance());
    await()
        .atMost(PostgresUnit.PATIENCE)
        .until(() -> restorable.equals(archiver.metricValues(unit.instance()).get("restorable")));
    return archiver.report(Health.down("")).facts().getOrDefault(WalArchiver.FACT, "");
  }
}
