package io.upm.plugin.postgresql.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.config.PostgresRevisedDefaults;
import io.upm.plugin.postgresql.it.PostgresUnit;
import io.upm.spi.action.ActionResult;
import io.upm.spi.capability.RecoveredData;
import io.upm.testkit.engine.CostMeter;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Dumps and recovers many tables. {@code -Dupm.tables=20000} sets their number. */
@Tag("side-by-side")
class PostgresManyTablesIT {
  private static final int TABLES = Integer.getInteger("upm.tables", 600);
  private static final String SHOP = "shop";
  private static final String TABLE =
      "CREATE TABLE many.t%1$d (id serial PRIMARY KEY, name text, other int); INSERT INTO many.t%1$d (name) VALUES ('a'); GRANT SELECT ON many.t%1$d TO clerk";
  private static final String EVERY_TENTH =
      "ALTER TABLE many.t%1$d ADD FOREIGN KEY (other) REFERENCES many.t%2$d; CREATE VIEW many.v%1$d AS TABLE many.t%1$d";

  private final ObjectStoreFixture bench;
  private final PostgresUnit unit;
  private final CostMeter meter;

  PostgresManyTablesIT(@TempDir Path directory) {
    bench = new ObjectStoreFixture(PostgresUnit.IMAGES.all().getLast(), directory);
    unit = bench.unit();
    meter = new CostMeter(unit.box(), (6 << 20) + 1000L * TABLES);
  }

  @AfterEach
  void stop() {
    bench.close();
  }

  @Test
  void databaseAndSchemaReturnWithinAnAgentsHeap() throws Exception {
    PostgresRevisedDefaults.ALL.forEach(one -> unit.parameters().putAll(one.parameters()));
    unit.become(unit.instance().version(), PostgresRecoveryCalls.TEMPORARY, List.of()).start();
    unit.sql("CREATE ROLE clerk");
    createShop(TABLES, TABLE, EVERY_TENTH);
    PostgresRecoveryCalls database =
        meter.measure("database's export", () -> calls().exportFrom(unit));
    PostgresRecoveryCalls schema =
        meter.measure(
            "schema's export", () -> calls().withSchemas(List.of("many")).exportFrom(unit));

    unit.sql("DROP DATABASE shop");
    assertAllAreBack(meter.measure("database's load", database::loadAndDiscard));

    unit.sql("DROP DATABASE shop", "CREATE DATABASE shop");
    assertAllAreBack(meter.measure("schema's load", schema::loadAndDiscard));
  }

  @Test
  void copiesFitIntoAnAgentsHeap() throws Exception {
    unit.parameters().put("max_locks_per_transaction", "1024");
    unit.become(unit.instance().version(), PostgresRecoveryCalls.TEMPORARY, List.of()).start();
    unit.sql("CREATE ROLE clerk");
    createShop(TABLES, TABLE, EVERY_TENTH);
    PostgresRecoveryCalls schema = calls().withSchemas(List.of("many")).exportFrom(unit);
    forEach(TABLES, "DELETE FROM many.t%1$d; REVOKE ALL ON many.t%1$d FROM clerk", "");

    RecoveredData copies = meter.measure("copies' load", schema::loadAndDiscard);

    assertThat(copies.tableCount()).isEqualTo(TABLES);
    assertThat(copies.notes())
        .hasSizeLessThan(30)
        .allMatch(note -> !note.isEmpty() && note.length() < 11_000);
  }

  @Test
  void dumpThatNeedsMoreLocksNamesAValueThatWorks() throws Exception {
    unit.parameters()
        .putAll(
            Map.of(
                "max_locks_per_transaction",
                "10",
                "max_connections",
                "10",
                "max_worker_processes",
                "0",
                "max_wal_senders",
                "2"));
    unit.start();
    createShop(5000, "CREATE TABLE many.t%1$d ()", "");

    String refusal = String.valueOf(catchThrowable(this::dump).getMessage());

    assertThat(refusal)
        .startsWith("Database shop can't be dumped: its 5000 tables need a lock each");
    unit.stop();
    unit.parameters()
        .put(
            "max_locks_per_transaction",
            refusal.replaceFirst(".*max_locks_per_transaction to (\\d+).*", "$1"));
    unit.start();
    assertThat(dump().values()).containsKey("backup");
  }

  private ActionResult dump() {
    return unit.run(
        "logical-backup",
        new DatabaseDump.Parameters(
            ObjectStoreFixture.DESTINATION, bench.endpoint(unit), null, null, null, SHOP),
        bench.context(unit));
  }

  private PostgresRecoveryCalls calls() {
    return new PostgresRecoveryCalls(bench, unit, SHOP, null);
  }

  private void assertAllAreBack(RecoveredData data) throws SQLException {
    assertThat(data.tableCount()).isEqualTo(TABLES);
    assertThat(data.rows()).isEqualTo(TABLES);
    assertThat(data.tables()).hasSizeLessThanOrEqualTo(500);
    try (PostgresSession session = unit.session(SHOP)) {
      assertThat(
              session.value(
                  "SELECT count(*) FROM pg_class WHERE relname ~ '^t[0-9]+$' AND has_table_privilege('clerk', oid, 'SELECT')"))
          .isEqualTo(Integer.toString(TABLES));
      assertThat(
              session.value(
                  "SELECT count(*) FROM pg_constraint WHERE contype = 'f' AND convalidated"))
          .isEqualTo(Integer.toString(TABLES / 10));
      assertThat(session.value("SELECT name FROM many.v10")).isEqualTo("a");
    }
  }

  private void createShop(int tables, String each, String everyTenth) throws SQLException {
    unit.sql("CREATE DATABASE shop");
    forEach(1, "CREATE SCHEMA many", "");
    forEach(tables, each, everyTenth);
  }

  /** Runs statements with each number and half of it. */
  private void forEach(int count, String each, String everyTenth) throws SQLException {
    try (PostgresSession session = unit.session(SHOP)) {
      session.within(Duration.ofMinutes(20));
      session.run("SET synchronous_commit = off");
      for (int number = 1; number <= count; number++) {
        session.rowsOfEach(
            (number % 10 == 0 ? each + ";" + everyTenth : each).formatted(number, number / 2));
      }
    }
  }
}
