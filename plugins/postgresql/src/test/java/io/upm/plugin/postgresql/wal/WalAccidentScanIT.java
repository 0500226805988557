package io.upm.plugin.postgresql.wal;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.archive.BasePoint;
import io.upm.plugin.postgresql.archive.WalReplayPath;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.it.PostgresUnit;
import io.upm.spi.capability.Accident;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the scan against the WAL and the catalogs of each major version. */
@Tag("side-by-side")
@SuppressWarnings("NullAway.Init")
class WalAccidentScanIT {
  private static final long SEGMENT_BYTES = 16 << 20;

  private PostgresUnit unit;
  private WalAccidentScan scan;
  private final SoftAssertions checks = new SoftAssertions();

  static List<String> images() {
    return PostgresUnit.IMAGES.all();
  }

  @ParameterizedTest
  @MethodSource("images")
  void findsExactlyTheCommittedAccidents(String image) throws Exception {
    try (var created = new PostgresUnit(image)) {
      unit = created;
      unit.parameters()
          .putAll(
              Map.of(
                  "max_prepared_transactions",
                  "2",
                  "wal_keep_size",
                  "512MB",
                  "wal_level",
                  PostgresEngine.majorVersion(unit.instance()) % 2 == 0 ? "logical" : "replica"));
      unit.start()
          .sql(
              "CREATE SCHEMA s",
              "CREATE TABLE s.old (n serial PRIMARY KEY, t text)",
              "CREATE DATABASE shop");
      startScan();
      ignoresHarmlessStatements();
      // The drops so far would count as the start of the next accident.
      startScan();
      findsTables();
      findsWhereADumpBegins();
      findsColumns();
      findsChangesOfMostRows();
      findsRestorePoints();
      readsCompressedImages();
      followsRewrittenCatalogs();
      findsDatabases();
      reportsWhatItCannotName();
      checks.assertAll();
    }
  }

  private void ignoresHarmlessStatements() throws IOException {
    expect(
        "BEGIN; DROP TABLE s.old; ROLLBACK; BEGIN; SAVEPOINT a; TRUNCATE s.old; ROLLBACK TO a; COMMIT");
    expect(
        "CREATE TEMP TABLE t (t text); TRUNCATE t; DROP TABLE t; BEGIN; CREATE TABLE t (); DROP TABLE t; COMMIT");
    expect(
        "CREATE INDEX i ON s.old (t); REINDEX TABLE CONCURRENTLY s.old; CLUSTER s.old USING i; DROP INDEX s.i");
    expect(
        "VACUUM FULL s.old; ALTER TABLE s.old ALTER t TYPE varchar; ALTER TABLE s.old SET UNLOGGED; ALTER TABLE s.old SET LOGGED");
    expect(
        "CREATE MATERIALIZED VIEW v AS SELECT 1; REFRESH MATERIALIZED VIEW v; DROP MATERIALIZED VIEW v; ALTER SEQUENCE s.old_n_seq RESTART");
    expect(
        "SET allow_in_place_tablespaces = on; CREATE TABLESPACE x LOCATION ''; ALTER TABLE s.old SET TABLESPACE x; ALTER DATABASE shop SET TABLESPACE x");
  }

  private void findsTables() throws IOException {
    expect(
        "BEGIN; ALTER SCHEMA s RENAME TO no; ROLLBACK; CHECKPOINT; TRUNCATE s.old RESTART IDENTITY",
        "TRUNCATE postgres s.old");
    expect(
        "CREATE TABLE a AS SELECT generate_series(1, 300000); CREATE TABLE b (n int CHECK (n > 0)); GRANT SELECT ON b TO PUBLIC; ALTER TABLE b RENAME TO größe; DROP TABLE a, größe; VACUUM pg_class; CHECKPOINT",
        "DROP_TABLE postgres public.a",
        "DROP_TABLE postgres public.größe");
    expect(
        "CREATE TABLE a (); BEGIN; ALTER TABLE a RENAME TO b; SAVEPOINT s; DROP TABLE b; PREPARE TRANSACTION 'p'; CHECKPOINT");
    expect("COMMIT PREPARED 'p'", "DROP_TABLE postgres public.a");
    expect(
        "CREATE TABLE s.p (n int PRIMARY KEY) PARTITION BY LIST (n); CREATE TABLE s.p1 PARTITION OF s.p DEFAULT; TRUNCATE s.p1",
        "TRUNCATE postgres s.p1");
    expect("TRUNCATE s.p", "TRUNCATE postgres s.p", "TRUNCATE postgres s.p1");
    checks
        .assertThat(
            expect(
                "CREATE TABLE q1 (n int); CREATE TABLE q (n int) PARTITION BY LIST (n); ALTER TABLE q ATTACH PARTITION q1 DEFAULT; DROP TABLE q",
                "DROP_TABLE postgres public.q",
                "DROP_TABLE postgres public.q1"))
        .as("The first entry is the one that users are offered.")
        .extracting(one -> one.accident().table().name())
        .startsWith("q");
    expect(
        "ALTER SCHEMA s RENAME TO r; DROP SCHEMA r CASCADE; VACUUM pg_namespace; CHECKPOINT",
        "DROP_SCHEMA postgres r",
        "DROP_TABLE postgres r.old",
        "DROP_TABLE postgres r.p",
        "DROP_TABLE postgres r.p1");
  }

  private void findsWhereADumpBegins() throws IOException {
    expect(
        "CREATE TABLE up (id serial PRIMARY KEY); CREATE TABLE down (up int CONSTRAINT k REFERENCES up)");
    expect("ALTER TABLE down DROP CONSTRAINT k");
    long afterFirst = scan.position();
    List<WalAccidentScan.Found> found =
        expect(
            "ALTER TABLE up DROP CONSTRAINT up_pkey; ALTER TABLE up ALTER id DROP DEFAULT; DROP TABLE down; DROP TABLE up",
            "DROP_DEFINITION postgres (indexes, constraints or views)",
            "DROP_TABLE postgres public.down",
            "DROP_TABLE postgres public.up");
    checks.assertThat(BasePoint.lsn(found.getFirst().accident().target())).isLessThan(afterFirst);
    checks.assertThat(found.getFirst().end()).isGreaterThan(afterFirst);
    expect(
        "CREATE TEMP TABLE job (id serial PRIMARY KEY); DROP TABLE job; CREATE TABLE up (); DROP TABLE up",
        "DROP_TABLE postgres public.up");
  }

  private void findsColumns() throws IOException {
    expect(
        "CREATE TABLE money (a numeric(8, 2), b numeric(8, 2), c varchar(5)); ALTER TABLE money ALTER c TYPE varchar(9); ALTER TABLE money ALTER a TYPE int; ALTER TABLE money ALTER b TYPE numeric(8, 0)",
        "ALTER_COLUMN postgres public.money (a)",
        "ALTER_COLUMN postgres public.money (b)");
    expect(
        "CREATE TABLE c (a int, b text, größe int, d int, e int); ALTER TABLE c DROP b, DROP COLUMN größe",
        "DROP_COLUMN postgres public.c (b)",
        "DROP_COLUMN postgres public.c (größe)");
    expect(
        "CHECKPOINT; ALTER TABLE c RENAME d TO f; ALTER TABLE c RENAME TO c2; ALTER TABLE c2 DROP f; ALTER TABLE c2 RENAME TO c; VACUUM pg_attribute; CHECKPOINT",
        "DROP_COLUMN postgres public.c2 (f)");
    expect(
        "BEGIN; ALTER TABLE c DROP e; ROLLBACK; ALTER TABLE c ALTER e SET NOT NULL; BEGIN; CREATE TABLE n (a int); ALTER TABLE n DROP a; COMMIT");
    expect(
        "CREATE TEMP TABLE t (a int, b int); ALTER TABLE t DROP a; CREATE TYPE pair AS (a int, b int); ALTER TYPE pair DROP ATTRIBUTE a; BEGIN; CREATE SCHEMA e; DROP SCHEMA e; COMMIT");
    expect(
        "CREATE TABLE cp (a int, b int) PARTITION BY LIST (a); CREATE TABLE cp1 PARTITION OF cp DEFAULT; ALTER TABLE cp DROP b",
        "DROP_COLUMN postgres public.cp (b)");
  }

  private void findsChangesOfMostRows() throws IOException {
    expect(
        "CREATE TABLE m WITH (autovacuum_enabled = off) AS SELECT n, 0 AS v FROM generate_series(1, 20000) n; UPDATE m SET v = 1 WHERE n <= 100");
    expect("UPDATE m SET v = 2", "UPDATE postgres public.m 20000");
    expect("VACUUM ANALYZE m; UPDATE m SET v = 3 WHERE n % 3 = 0; BEGIN; DELETE FROM m; ROLLBACK");
    expect(
        "VACUUM FULL m; BEGIN; UPDATE m SET v = 4 WHERE n <= 6000; SAVEPOINT a; UPDATE m SET v = 4 WHERE n > 14000; SAVEPOINT b; DELETE FROM m; ROLLBACK TO b; COMMIT",
        "UPDATE postgres public.m 12000");
    expect(
        "CHECKPOINT; DELETE FROM m WHERE n > 5000; VACUUM ANALYZE m; DROP TABLE m; VACUUM pg_class; CHECKPOINT",
        "DELETE postgres public.m 15000",
        "DROP_TABLE postgres public.m 5000");
    expect(
        "BEGIN; CREATE TABLE m AS SELECT generate_series(1, 50) n; UPDATE m SET n = -n; COMMIT; UPDATE m SET n = 0 WHERE n > -10");
    expect(
        "CREATE TABLE wide (t text); ALTER TABLE wide ALTER t SET STORAGE EXTERNAL; INSERT INTO wide SELECT repeat('x', 100000); DELETE FROM wide");
  }

  private void findsRestorePoints() throws IOException {
    expect(
        "SELECT pg_create_restore_point('Before-42'); CREATE TABLE flushes ()",
        "RESTORE_POINT  Before-42");
  }

  private void readsCompressedImages() throws IOException {
    for (String method :
        unit.value(
                "SELECT array_to_string(enumvals, ' ') FROM pg_settings WHERE name = 'wal_compression'")
            .split(" ", -1)) {
      expect(
          "SET wal_compression = %1$s; CREATE TABLE t_%1$s (); CHECKPOINT; DROP TABLE t_%1$s; VACUUM pg_class; CHECKPOINT"
              .formatted(method),
          "DROP_TABLE postgres public.t_" + method);
    }
  }

  private void followsRewrittenCatalogs() throws IOException {
    expect(
        "CREATE SCHEMA v; CREATE TABLE v.a (); CREATE TABLE v.b (); VACUUM FULL; REINDEX SYSTEM postgres; ALTER SCHEMA v RENAME TO w; DROP TABLE w.a",
        "DROP_TABLE postgres w.a");
    startScan();
    expect("DROP TABLE w.b", "DROP_TABLE postgres w.b");
  }

  private void findsDatabases() throws IOException, SQLException {
    try (PostgresSession shop = unit.session("shop")) {
      shop.run("CREATE TABLE public.items ()");
      shop.run("DROP TABLE public.items");
    }
    expect(
        "ALTER DATABASE shop RENAME TO store; DROP DATABASE store WITH (FORCE)",
        "DROP_TABLE shop public.items",
        "DROP_DATABASE store");
  }

  private void reportsWhatItCannotName() throws IOException {
    expect("CREATE TABLE a (); BEGIN; DROP TABLE a; PREPARE TRANSACTION 'p'");
    startScan();
    expect("COMMIT PREPARED 'p'", "DROP_TABLE postgres");
  }

  private static String describe(Accident one) {
    String object = one.kind() == Accident.Kind.DROP_DATABASE ? "" : one.objectName();
    boolean hasRows = one.table().name().equals("m");
    return (one.kind() + " " + one.database() + " " + object + (hasRows ? " " + one.rows() : ""))
        .strip();
  }

  private void startScan() {
    long start =
        Math.ceilDiv(BasePoint.lsn(unit.value("SELECT pg_switch_wal()")), SEGMENT_BYTES)
            * SEGMENT_BYTES;
    unit.sql("CHECKPOINT");
    scan =
        new WalAccidentScan(
            unit.layout().data(),
            PostgresEngine.majorVersion(unit.instance()),
            start,
            SEGMENT_BYTES);
  }

  private List<WalAccidentScan.Found> expect(String script, String... accidents)
      throws IOException {
    unit.sql(script.split(";", -1));
    long flushed = BasePoint.lsn(unit.value("SELECT pg_current_wal_flush_lsn()"));
    var found = new ArrayList<WalAccidentScan.Found>();
    while (scan.position() < flushed) {
      String segment = WalReplayPath.segmentName(1, scan.position() / SEGMENT_BYTES, SEGMENT_BYTES);
      found.addAll(scan.read(unit.layout().data().resolve("pg_wal").resolve(segment), flushed));
      assertThat(scan.hasEnded()).as(script).isFalse();
    }
    checks
        .assertThat(found)
        .as(script)
        .extracting(WalAccidentScan.Found::accident)
        .extracting(WalAccidentScanIT::describe)
        .containsExactlyInAnyOrder(accidents);
    return found;
  }
}
