package io.upm.plugin.postgresql.backup;

import static io.upm.plugin.postgresql.backup.ObjectStoreFixture.awaitArchived;
import static io.upm.plugin.postgresql.backup.ObjectStoreFixture.rows;
import static io.upm.plugin.postgresql.backup.ObjectStoreFixture.switchWal;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.InstanceOfAssertFactories.THROWABLE;
import static org.awaitility.Awaitility.await;

import io.upm.host.capability.CapabilityActions;
import io.upm.plugin.kit.Directories;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.archive.ReadyWal;
import io.upm.plugin.postgresql.archive.TimelineHistory;
import io.upm.plugin.postgresql.archive.WalArchiver;
import io.upm.plugin.postgresql.client.Passfile;
import io.upm.plugin.postgresql.client.PostgresPrograms;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.it.PostgresUnit;
import io.upm.plugin.postgresql.replication.CloneStandby;
import io.upm.records.catalog.ArchiveReportCodec;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.BackupProfile;
import io.upm.spi.instance.Health;
import io.upm.testkit.DataSafety;
import io.upm.testkit.engine.S3Server;
import io.upm.testkit.engine.StoreRuleProxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests backups, WAL archiving and restores with real servers, data mover and object store. */
class PostgresPointInTimeIT {
  /** Each restore takes seconds, so a regular run does only one for each outcome. */
  private static final boolean LONG = Boolean.getBoolean("upm.long");

  @TempDir private Path directory;

  static List<String> images() {
    return PostgresUnit.IMAGES.newestUnlessLong();
  }

  @ParameterizedTest
  @MethodSource("images")
  void unloggedTablesAreNamedAndTheirLossMustBeAccepted(String image) {
    try (var bench = new ObjectStoreFixture(image, directory)) {
      PostgresUnit source = bench.archiving(bench.unit()).start();
      assertThat(source.run(BackupProfile.FLUSH_ACTION, new CapabilityActions.None()).values())
          .containsOnlyKeys("walFile");

      source.sql("CREATE UNLOGGED TABLE t AS SELECT 1 AS n");

      Map<String, String> omitted =
          Map.of("emptyUnloggedTables", "1", "emptyTableNames", "postgres.public.t");
      assertThat(source.run(BackupProfile.FLUSH_ACTION, new CapabilityActions.None()).values())
          .containsAllEntriesOf(omitted);
      Map<String, String> full = bench.backUp(source, "full");
      assertThat(full).containsAllEntriesOf(omitted);

      Function<String, ActionResult> restoreInPlace =
          omit ->
              source.run(
                  "restore",
                  new PostgresRestore.Parameters(
                      full.getOrDefault("backup", ""),
                      bench.endpoint(source),
                      null,
                      "true",
                      null,
                      null,
                      omit,
                      null),
                  bench.context(source));
      assertThatThrownBy(() -> restoreInPlace.apply("memory-rows"))
          .hasMessageContainingAll("1 unlogged table", "parameter omit");
      assertThat(source.value("SELECT n FROM t")).isEqualTo("1");
      assertThat(restoreInPlace.apply("unlogged-rows").message()).contains("are empty");
    }
  }

  @ParameterizedTest
  @MethodSource("images")
  void restoreEndsAtItsTargetOrLeavesTheDataAlone(String image) throws Exception {
    try (var bench = new ObjectStoreFixture(image, directory)) {
      PostgresUnit source = bench.archiving(bench.unit()).start();
      source.sql("CREATE TABLE t (n int PRIMARY KEY)", "INSERT INTO t VALUES (0)");
      Map<String, String> full = bench.backUp(source, "full");
      source.sql("INSERT INTO t VALUES (1)");
      String time = source.value("SELECT clock_timestamp()");
      source.sql("INSERT INTO t VALUES (2)");
      String lsn = source.value("SELECT pg_current_wal_lsn()");
      String xid = source.value("INSERT INTO t VALUES (3) RETURNING pg_current_xact_id()");
      source.sql("INSERT INTO t VALUES (4)", "SELECT pg_create_restore_point('it''s four')");
      String middle = switchWal(source);
      source.sql("INSERT INTO t VALUES (5)");
      switchWal(source);
      awaitArchived(source);
      assertThat(bench.on("verify", source, full).values().get("walFiles")).isIn("3", "4");

      PostgresUnit copy = bench.unit();
      copy.passwords().put("postgres", "of another set");
      List<String> points = List.of("", time, lsn, "xid:" + xid, "name:it's four", "latest");
      String kept = "";
      for (String point : LONG ? points : List.of(time)) {
        bench.restore(copy, full, point);
        kept = "0,1,2,3,4,5".substring(0, 2 * points.indexOf(point) + 1);
        assertRestoredRows(copy.start(), "the target '%s'".formatted(point), kept);
      }
      assertThat(copy.run("check-data", new CheckRelations.Parameters()).values())
          .containsOnlyKeys("relations", "pages");

      if (LONG) {
        assertThatThrownBy(() -> bench.restore(copy, full, "2999-01-01T00:00:00Z"))
            .hasMessageContainingAll("last commit: ", "or latest");
        Path object =
            bench.files(requireNonNull(full.get("archive")), ".*/" + middle + "\\.\\w+").getFirst();
        Files.write(object, new byte[(int) Files.size(object)]);
        assertThatThrownBy(() -> bench.restore(copy, full, "latest")).hasMessageContaining(middle);
      }
      Directories.delete(
          requireNonNull(
              bench
                  .files(requireNonNull(full.get("archive")), ".*/" + middle + "-.*")
                  .getFirst()
                  .getParent()));
      String gap = "the WAL file " + middle + " is missing";
      assertThatThrownBy(() -> bench.restore(copy, full, "latest")).hasMessageContaining(gap);
      assertThatThrownBy(() -> bench.restore(copy, full, time)).hasMessageContaining(gap);
      assertRestoredRows(copy.start(), "the last successful target", kept);
      try (var archiver = new WalArchiver(source.agent())) {
        archiver.update(source.instance());
        await()
            .atMost(PostgresUnit.PATIENCE)
            .until(() -> archiver.metricValues(source.instance()).containsKey("restorable"));
        assertThat(archiver.metricValues(source.instance())).containsEntry("restorable", "0");
        assertThat(archiver.report(source.probe()).facts().get(WalArchiver.FACT)).contains(gap);
      }
      aGapOutlastsTheNextBackupAndTheAgent(bench, source, full);
    }
  }

  @ParameterizedTest
  @MethodSource("images")
  void archivesIntoAWriteOnceBucketWhoseOldObjectsExpire(String image) {
    try (var bench = new ObjectStoreFixture(image, directory)) {
      PostgresUnit source = bench.unit();
      StoreRuleProxy bucket = bench.startProxy(source);
      bucket.makeWriteOnce();
      bench.archiving(source).start().sql("CREATE TABLE t (n int)");
      switchWal(source);
      awaitArchived(source);
      Instant beforeBackup = Instant.now();
      Map<String, String> full = bench.backUp(source, "full");
      for (int row = 0; row < 3; row++) {
        source.sql("INSERT INTO t VALUES (%d)".formatted(row));
        String file = switchWal(source);
        awaitArchived(source);
        assertThat(bucket.keys()).filteredOn(key -> key.contains(file + ".")).hasSize(1);
        bucket.expireWrittenBefore(beforeBackup);
      }

      PostgresUnit copy = bench.unit();
      bench.restore(copy, full, "latest");
      assertRestoredRows(copy.start(), "the latest state", "0,1,2");
    }
  }

  @ParameterizedTest
  @MethodSource("images")
  void theTimeBeforeArchivingBeganIsAGap(String image) {
    try (var bench = new ObjectStoreFixture(image, directory)) {
      PostgresUnit source = bench.unit().start();
      source.sql("CREATE TABLE t (n int)");
      Map<String, String> first = bench.backUp(source, "full");
      source.sql("INSERT INTO t VALUES (1)");
      Instant betweenBackups = Instant.now();
      bench.backUp(source, "full");
      source.stop();
      bench.archiving(source).start().sql("INSERT INTO t VALUES (2)");
      bench.backUp(source, "full");
      awaitArchived(source);

      assertThatThrownBy(() -> bench.restore(bench.unit(), first, betweenBackups.toString()))
          .hasMessageContaining("is missing");
      String report = ArchiveReportCodec.textIn(audit(source)).orElseThrow();
      assertThat(ArchiveReportCodec.parse(report, null).gaps())
          .as(report)
          .anyMatch(gap -> gap.covers(betweenBackups));
    }
  }

  /** Returns the health that a new agent reports after its first audit. */
  private static Health audit(PostgresUnit source) {
    try (var archiver = new WalArchiver(source.agent())) {
      archiver.update(source.instance());
      await()
          .atMost(PostgresUnit.PATIENCE)
          .until(() -> archiver.metricValues(source.instance()).containsKey("restorable"));
      return archiver.report(source.probe());
    }
  }

  private static void aGapOutlastsTheNextBackupAndTheAgent(
      ObjectStoreFixture bench, PostgresUnit source, Map<String, String> beforeGap) {
    Map<String, String> afterGap = bench.backUp(source, "full");
    awaitArchived(source);
    assertThat(audit(source).facts())
        .containsEntry(
            Health.RESTORABLE_UNTIL,
            "now %s/%s oldest=%s"
                .formatted(
                    beforeGap.get("completeUntil"),
                    afterGap.get("recoverableFrom"),
                    beforeGap.get("recoverableFrom")));
  }

  @ParameterizedTest
  @MethodSource("images")
  @EnabledIfSystemProperty(
      named = "upm.long",
      matches = "true",
      disabledReason = "only with --long")
  void latestSaysThatTheArchiveWasBehind(String image) throws Exception {
    try (var bench = new ObjectStoreFixture(image, directory)) {
      PostgresUnit source = bench.archiving(bench.unit()).start();
      source.sql("CREATE TABLE t (n int)");
      Map<String, String> full = bench.backUp(source, "full");
      awaitArchived(source);
      bench.mount(source, "secretKey", "revoked");
      source.sql("INSERT INTO t VALUES (0)");
      switchWal(source);
      source.sql("INSERT INTO t VALUES (1)");
      String last = switchWal(source);
      bench.mount(source, "secretKey", requireNonNull(S3Server.KEYS.get("secretKey")));
      awaitArchived(source);
      Files.delete(
          bench
              .files(requireNonNull(full.get("archive")), ".*/0{7}1\\w{8}/" + last + "-.*")
              .getFirst());

      PostgresUnit copy = bench.unit();
      assertThat(bench.restore(copy, full, "latest").message())
          .contains("last commit: ", "lacks at least 1 of");
      assertRestoredRows(copy.start(), "the end of the archive", "0");
    }
  }

  @ParameterizedTest
  @MethodSource("images")
  @EnabledIfSystemProperty(
      named = "upm.long",
      matches = "true",
      disabledReason = "only with --long")
  void replicaArchivesWhatItsLostPrimaryCouldNot(String image) throws Exception {
    try (var bench = new ObjectStoreFixture(image, directory)) {
      PostgresUnit primary = bench.archiving(bench.unit()).start();
      primary.sql("CREATE TABLE t (n int)", "INSERT INTO t VALUES (0)");
      PostgresUnit replica = replica(bench.archiving(bench.unit()), primary);
      Map<String, String> full = bench.backUp(replica, "full");
      awaitArchived(primary);

      bench.mount(primary, "secretKey", "revoked");
      primary.sql("INSERT INTO t VALUES (1)");
      String owed = switchWal(primary);
      primary.sql("INSERT INTO t VALUES (2)", "CHECKPOINT");
      await()
          .atMost(PostgresUnit.PATIENCE)
          .untilAsserted(() ->
              assertThat(primary.probe().facts().get(WalArchiver.FACT))
                  .contains("WAL can't be archived"));
      assertThat(ReadyWal.of(primary.instance()).names()).contains(owed);
      DataSafety.verify(
          "the replica has every committed row",
          () -> await().atMost(PostgresUnit.PATIENCE).until(() -> rows(replica).equals("0,1,2")));
      primary.kill();
      // Skip two timelines as the topology does. The archive then has timeline 4, but not 2 or 3.
      for (String skipped : List.of("00000002.history", "00000003.history")) {
        Files.writeString(
            replica.layout().data().resolve("pg_wal").resolve(skipped),
            TimelineHistory.SKIPPED_TIMELINE);
      }
      replica.sql("SELECT pg_promote()", "INSERT INTO t VALUES (3)");
      assertThat(replica.value("SELECT pg_walfile_name(pg_current_wal_lsn())"))
          .startsWith("00000004");
      rewindKeepsWhatIsOwed(bench, primary, replica, owed);

      // Restore in place. The last row is in a WAL file that is completed only at shutdown.
      ActionResult restored = bench.restore(replica, full, "latest");
      assertRestoredRows(replica.start(), "the end of the archive", "0,1,2,3");
      assertThat(restored.values()).containsKey("replaced");

      switchWal(replica);
      Map<String, String> anew = bench.backUp(replica, "full");
      assertThat(anew.get("life"))
          .isEqualTo(restored.values().get("life"))
          .isNotEqualTo(requireNonNull(full.get("life")));
      awaitArchived(replica);
      bench.on("discard-backup", replica, full);
      assertThat(bench.files(requireNonNull(full.get("archive")), ".*")).isEmpty();
      assertThat(bench.on("verify", replica, anew).values().get("walFiles")).isNotEqualTo("0");
    }
  }

  private static void rewindKeepsWhatIsOwed(
      ObjectStoreFixture bench, PostgresUnit former, PostgresUnit primary, String owed) {
    var wanted =
        new CloneStandby.Parameters(
            "pg-1",
            "true",
            primary.box().address(),
            String.valueOf(primary.box().port()),
            "rewind",
            null);
    assertThat(former.run("clone", wanted).values()).containsKey("divergedAt");
    assertThat(ReadyWal.pendingInReplacedData(former.instance()).getFirst().names()).contains(owed);
    bench.mount(former, "secretKey", requireNonNull(S3Server.KEYS.get("secretKey")));
    await()
        .atMost(PostgresUnit.PATIENCE)
        .until(() -> ReadyWal.pendingInReplacedData(former.instance()).isEmpty());
  }

  static PostgresUnit replica(PostgresUnit unit, PostgresUnit primary) {
    unit.configure();
    Path passwords = Passfile.write(unit.instance(), unit.agent().accounts());
    String from =
        "host=%s port=%d user=replication passfile=%s"
            .formatted(primary.box().address(), primary.box().port(), passwords);
    List<String> arguments =
        List.of("-D", unit.layout().data().toString(), "-d", from, "-R", "-N", "-c", "fast");
    PostgresPrograms.of(unit.instance())
        .run(unit.box(), "pg_basebackup", arguments, "", PostgresUnit.PATIENCE);
    return unit.start();
  }

  @ParameterizedTest
  @MethodSource("images")
  void recoveryTakesTheSettingsThatTheWalAsksFor(String image) {
    try (var bench = new ObjectStoreFixture(image, directory)) {
      PostgresUnit unit = bench.archiving(bench.unit()).start();
      unit.sql(
          "CREATE TABLE t (n int)",
          "CREATE SUBSCRIPTION s CONNECTION 'host=/nowhere' PUBLICATION p WITH (connect = false)",
          "ALTER SUBSCRIPTION s ENABLE");
      boolean increments = PostgresEngine.majorVersion(unit.instance()) >= 17;
      Map<String, String> full = bench.backUp(unit, increments ? "incremental" : "full");
      assertThat(full).containsEntry("backupType", "full");
      Map<String, String> last = full;
      unit.sql("INSERT INTO t VALUES (0)");
      if (increments) {
        last = incrementalHoldsItsBase(bench, unit, full);
        assertThat(last).containsEntry("base", requireNonNull(full.get("backup")));
        assertThat(Long.parseLong(last.get("bytes")))
            .isLessThan(Long.parseLong(requireNonNull(full.get("bytes"))));
        assertThatThrownBy(() -> bench.on("discard-backup", unit, full))
            .hasMessageContaining(last.get("backup"));
      } else {
        assertThatThrownBy(() -> bench.backUp(unit, "incremental"))
            .hasMessageContaining("full before PostgreSQL 17");
      }
      unit.stop();
      Instant before = Instant.now();
      unit.parameters().putAll(Map.of("max_connections", "300", "max_prepared_transactions", "5"));
      unit.start()
          .sql(
              "BEGIN",
              "INSERT INTO t VALUES (1)",
              "PREPARE TRANSACTION 'one'",
              "COMMIT PREPARED 'one'");
      unit.parameters().keySet().removeAll(List.of("max_connections", "max_prepared_transactions"));

      ActionResult restored = bench.restore(unit, last, "latest");

      assertThat(Instant.parse(restored.values().get("lastCommit")))
          .isAfter(before)
          .isBefore(Instant.now());
      assertThat(restored.message()).doesNotContain("behind");
      assertRestoredRows(unit.start(), "the end of the archive", "0,1");
      assertThat(unit.value("SHOW max_connections")).isEqualTo("100");
      assertThat(unit.value("SELECT subenabled FROM pg_subscription")).isEqualTo("f");
    }
  }

  private static Map<String, String> incrementalHoldsItsBase(
      ObjectStoreFixture bench, PostgresUnit unit, Map<String, String> full) {
    var refusals = new CopyOnWriteArrayList<Throwable>();
    Map<String, String> made =
        bench.backUp(
            unit,
            "incremental",
            () -> refusals.add(catchThrowable(() -> bench.on("discard-backup", unit, full))));
    assertThat(refusals).singleElement(THROWABLE).hasMessageContaining(made.get("backup"));
    return made;
  }

  @ParameterizedTest
  @MethodSource("images")
  @EnabledIfSystemProperty(
      named = "upm.long",
      matches = "true",
      disabledReason = "only with --long")
  void damageFailsTheCheckAndATablespaceTheBackup(String image) throws Exception {
    try (var bench = new ObjectStoreFixture(image, directory)) {
      PostgresUnit unit = bench.unit().start();
      unit.sql(
          "CREATE TABLE t (n int PRIMARY KEY)", "INSERT INTO t SELECT generate_series(1, 1000)");
      unit.sql("SET allow_in_place_tablespaces = on", "CREATE TABLESPACE elsewhere LOCATION ''");
      assertThatThrownBy(() -> bench.backUp(unit, "full"))
          .hasMessageContaining("tablespace elsewhere");

      Path index =
          unit.layout().data().resolve(unit.value("SELECT pg_relation_filepath('t_pkey')"));
      unit.stop();
      Files.write(index, new byte[(int) Files.size(index)]);
      assertThatThrownBy(() -> unit.start().run("check-data", new CheckRelations.Parameters()))
          .hasMessageContainingAll("pg_amcheck failed", "t_pkey");
    }
  }

  @ParameterizedTest
  @MethodSource("images")
  void dumpBecomesANewDatabaseWholeOrNotAtAll(String image) throws Exception {
    try (var bench = new ObjectStoreFixture(image, directory)) {
      PostgresUnit unit = bench.unit().start();
      boolean icu = unit.hasIcu();
      unit.sql(
          "CREATE ROLE \"the-shop\"",
          "CREATE ROLE reader",
          "CREATE DATABASE \"a=b \"\"c\"\"\" OWNER \"the-shop\" TEMPLATE template0 "
              + (icu ? "LOCALE_PROVIDER icu ICU_LOCALE 'de'" : "LOCALE 'en_US.UTF-8'"));
      try (PostgresSession session = unit.session("a=b \"c\"")) {
        session.run(
            "CREATE TABLE public.t AS SELECT unnest('{z,ä,a}'::text[]) w; GRANT SELECT ON public.t TO reader");
      }
      var wanted =
          new DatabaseDump.Parameters(
              ObjectStoreFixture.DESTINATION,
              bench.endpoint(unit),
              null,
              null,
              "AES256",
              "a=b \"c\"");
      String dump =
          requireNonNull(
              unit.run("logical-backup", wanted, bench.context(unit)).values().get("backup"));
      Function<String, ActionResult> restore =
          name ->
              unit.run(
                  "restore-database",
                  new DumpRestore.Parameters(dump, bench.endpoint(unit), null, name, null),
                  bench.context(unit));

      assertThatThrownBy(() -> restore.apply("")).hasMessageContaining("an unused database name");
      assertThat(restore.apply("as it was?").message()).isNotBlank();
      try (PostgresSession session = unit.session("as it was?")) {
        assertThat(session.value("SELECT string_agg(w, '' ORDER BY w) FROM public.t"))
            .as("the original's collation, where the default would sort ä last")
            .isEqualTo("aäz");
      }
      assertThat(
              unit.value(
                  "SELECT datdba::regrole || ' ' || datconnlimit FROM pg_database WHERE datname = 'as it was?'"))
          .isEqualTo("\"the-shop\" -1");

      unit.sql(
          "DROP DATABASE \"as it was?\" WITH (FORCE)",
          "DROP DATABASE \"a=b \"\"c\"\"\" WITH (FORCE)",
          "DROP ROLE reader");
      assertThatThrownBy(() -> restore.apply(""))
          .hasMessageContaining("role \"reader\" does not exist");
      assertThat(unit.value("SELECT count(*) FROM pg_database")).isEqualTo("3");
      bench.on("discard-backup", unit, Map.of("backup", dump));
      assertThat(bench.files(dump, ".*")).isEmpty();
    }
  }

  static void assertRestoredRows(PostgresUnit unit, String target, String expected) {
    String found = rows(unit);
    DataSafety.verify(
        "the restore has exactly the rows up to " + target,
        () -> assertThat(found).isEqualTo(expected));
  }
}
