package io.upm.plugin.postgresql.wal;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.archive.BasePoint;
import io.upm.plugin.postgresql.archive.WalReplayPath;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.it.PostgresUnit;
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
  void findsExactlyTheCommittedDropsAndTruncations(String image) throws Exception {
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
      findsTables();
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
        "VACUUM FULL s.old; ALTER TABLE s.old ALTER n TYPE bigint; ALTER TABLE s.old SET UNLOGGED; ALTER TABLE s.old SET LOGGED");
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
        "DROP_TABLE postgres r.old",
        "DROP_TABLE postgres r.p",
        "DROP_TABLE postgres r.p1");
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
        .extracting(one -> (one.kind() + " " + one.database() + " " + one.table()).strip())
        .containsExactlyInAnyOrder(accidents);
    return found;
  }
}
