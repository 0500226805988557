package io.upm.plugin.mysql.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.backup.LogicalBackup;
import io.upm.plugin.mysql.backup.RestoreDatabase;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.client.Sql;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionResult;
import io.upm.spi.capability.RecoveredData;
import io.upm.testkit.engine.CostMeter;
import io.upm.testkit.engine.LocalImages;
import io.upm.testkit.engine.S3Server;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Dumps and recovers many tables. {@code -Dupm.tables=20000} sets their number. */
@Tag("side-by-side")
class MysqlManyTablesIT {
  /** In a database with this many, UPM dumps the small ones itself. */
  private static final int TABLES = Integer.getInteger("upm.tables", 520);

  /** An option file needs escapes for it. It sorts first. */
  private static final String ODD_NAME = " \"odd\" #\\n'表'\n;";

  private static final String COUNTS =
      """
      SELECT (SELECT COUNT(*) FROM information_schema.tables WHERE table_schema = 'shop' AND table_name NOT LIKE 'upm%') AS tables,
        (SELECT COUNT(*) FROM information_schema.referential_constraints WHERE constraint_schema = 'shop') AS foreign_keys,
        (SELECT COUNT(*) FROM information_schema.check_constraints WHERE constraint_schema = 'shop') AS checks,
        (SELECT COUNT(*) FROM information_schema.triggers WHERE trigger_schema = 'shop') AS triggers,
        (SELECT name FROM shop.t10) AS content
      """;

  private final S3Server store;
  private final MysqlUnit unit;
  private final CostMeter meter;
  private final ActionContext context;

  MysqlManyTablesIT(@TempDir Path directory) {
    store = new S3Server(directory);
    unit =
        MysqlUnit.running(
            MysqlUnit.Plan.of(new LocalImages("mysql").all().getLast(), MysqlEngine.STANDALONE, 0)
                .withMemory(1024));
    meter = new CostMeter(unit.box(), (6 << 20) + 1000L * TABLES);
    context =
        new BackupContext(unit, BackupContext.KEY) {
          /** Only a clone needs the new owner, which takes long for so many files. */
          @Override
          public void progress(Progress progress) {}
        };
  }

  @AfterEach
  void stop() {
    try (store) {
      unit.close();
    }
  }

  @Test
  void dumpIsRestoredWithLinearWork() throws Exception {
    createShop();
    List<Map<String, String>> original = unit.rows(COUNTS);
    String endpoint = store.endpoint(unit.box());
    ActionResult dump =
        measure(
            "dump",
            () ->
                new LogicalBackup(InstantSource.system())
                    .run(
                        new LogicalBackup.Parameters(
                            "s3://backups/", endpoint, null, null, null, null, "shop", List.of()),
                        context));
    dropShop();

    measure(
        "restore",
        () ->
            new RestoreDatabase()
                .run(
                    new RestoreDatabase.Parameters(
                        dump.values().getOrDefault("backup", ""), endpoint, null, null),
                    context));

    assertThat(unit.rows(COUNTS)).isEqualTo(original);
    assertThat(unit.rows("TABLE " + Sql.quoted("shop", ODD_NAME))).hasSize(1);
  }

  @Test
  void databaseIsRecoveredWithLinearWork() throws Exception {
    createShop();
    List<Map<String, String>> original = unit.rows(COUNTS);
    MysqlRecoveryCalls recovery =
        measure("export", () -> MysqlRecoveryCalls.export(unit, store, "shop"));
    dropShop();

    RecoveredData data = measure("load", () -> recovery.recover(unit));

    assertThat(data.tableCount()).isEqualTo(TABLES + 1);
    assertThat(data.rows()).isEqualTo(TABLES + 1);
    assertThat(recovery.activities())
        .containsSubsequence(
            "reading definitions",
            "creating tables",
            "counting rows",
            "analyzing tables",
            "moving tables",
            "adding foreign keys",
            "checking foreign keys");
    assertThat(unit.rows(COUNTS)).isEqualTo(original);
  }

  /** It fails if a query for each table has read all tables. */
  private <T> T measure(String name, Callable<T> job) throws Exception {
    long before = rowsRead();
    T result = meter.measure(name, job);
    long rows = rowsRead() - before;
    System.out.printf("Rows that the %s has read: %d%n", name, rows);
    assertThat(rows).as("rows that the %s has read", name).isLessThan(50_000 + 200L * TABLES);
    return result;
  }

  private long rowsRead() {
    return Long.parseLong(
        unit.value(
            "SELECT SUM(variable_value) DIV 1 FROM performance_schema.global_status WHERE variable_name IN ('Handler_read_next', 'Handler_read_rnd_next')"));
  }

  private void createShop() throws SQLException {
    try (MysqlSession session = unit.admin()) {
      session.within(Duration.ofHours(1));
      session.run("CREATE DATABASE shop");
      session.run("USE shop");
      for (int number = 1; number <= TABLES; number++) {
        boolean hasMore = number % 10 == 0;
        session.run(
            "CREATE TABLE t%d (id INT PRIMARY KEY, name TEXT, other INT%s)"
                .formatted(
                    number,
                    hasMore
                        ? ", CHECK (id > 0), FOREIGN KEY (other) REFERENCES t%d (id)"
                            .formatted(number / 2)
                        : ""));
        session.run("INSERT INTO t%d VALUES (1, 'a', NULL)".formatted(number));
        if (hasMore) {
          session.run(
              "CREATE TRIGGER g%1$d BEFORE INSERT ON t%1$d FOR EACH ROW SET NEW.name = 'b'"
                  .formatted(number));
        }
      }
      session.run("CREATE TABLE %s (id INT PRIMARY KEY)".formatted(Sql.quoted(ODD_NAME)));
      session.run("INSERT INTO %s VALUES (1)".formatted(Sql.quoted(ODD_NAME)));
    }
  }

  private void dropShop() throws SQLException {
    try (MysqlSession session = unit.admin()) {
      session.within(Duration.ofHours(1));
      session.run("DROP DATABASE shop");
    }
  }
}
