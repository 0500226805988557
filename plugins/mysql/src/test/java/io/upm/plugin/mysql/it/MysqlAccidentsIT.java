package io.upm.plugin.mysql.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.kit.backup.BackupParameters;
import io.upm.plugin.kit.recovery.ListAccidents;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.backup.LogicalBackup;
import io.upm.plugin.mysql.backup.MysqlRestore;
import io.upm.plugin.mysql.backup.pitr.BinlogAccidents;
import io.upm.plugin.mysql.backup.pitr.BinlogArchiver;
import io.upm.plugin.mysql.backup.pitr.BinlogBackup;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.event.EventRefresh;
import io.upm.plugin.mysql.recovery.MysqlRecoveryEngine;
import io.upm.spi.action.ActionContext;
import io.upm.spi.capability.Accident;
import io.upm.spi.capability.AccidentList;
import io.upm.spi.capability.AccidentQuery;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.store.ObjectStore;
import io.upm.spi.store.StoreLocation;
import io.upm.testkit.DataSafety;
import io.upm.testkit.engine.FolderStore;
import io.upm.testkit.engine.LocalImages;
import java.sql.SQLException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Finds accidents in a real server's binary logs, and restores to just before one. */
@Tag("side-by-side")
class MysqlAccidentsIT {
  private static final String DESTINATION = "s3://backups/";

  private MysqlUnit unit;
  private FolderStore store;

  private record Agent(ProcessRunner processes, Accounts accounts, Clock clock, ObjectStore bucket)
      implements AgentContext {
    @Override
    public ObjectStore store(StoreLocation location) {
      return bucket;
    }
  }

  static List<String> images() {
    return new LocalImages("mysql").all();
  }

  @ParameterizedTest
  @MethodSource("images")
  void accidentsAreListedBeforeAndAfterTheirLogsArePurged(String image) throws Exception {
    try (MysqlUnit running =
        MysqlUnit.running(MysqlUnit.Plan.of(image, MysqlEngine.STANDALONE, 0))) {
      unit = running;
      store = new FolderStore(unit.box());
      sql(
          "CREATE DATABASE shop; CREATE DATABASE `old 店`; CREATE TABLE shop.early (n INT); DROP TABLE shop.early");
      assertThat(list().notes()).singleElement().asString().contains("no full backup");
      String full = backUp();
      sql(
          """
          USE shop; SET binlog_transaction_compression = ON;
          CREATE TABLE items (n INT, KEY i (n)); CREATE TABLE `a``b` (n INT); INSERT INTO items VALUES (1);
          CREATE TABLE parts (n INT) PARTITION BY LIST (n) (PARTITION p VALUES IN (1), PARTITION q VALUES IN (2));
          CREATE TEMPORARY TABLE t (n INT); TRUNCATE t; DROP TABLE t; DROP TABLE IF EXISTS missing; DROP DATABASE IF EXISTS missing;
          DROP INDEX i ON items; OPTIMIZE TABLE items; CREATE DATABASE upm_recovery_1; DROP DATABASE upm_recovery_1;
          ALTER TABLE parts TRUNCATE PARTITION p; ALTER TABLE parts DROP PARTITION p; truncate `a``b`;
          CREATE TABLE plain (n INT) ENGINE = MyISAM; DROP TABLE plain; DROP SCHEMA IF EXISTS `old 店`;
          INSERT INTO items VALUES (2); DROP TABLE IF EXISTS items, shop.`a``b`
          """);
      AccidentList local = list();
      assertThat(local.notes()).isEmpty();
      assertThat(local.accidents())
          .extracting(one -> one.kind() + " " + one.database() + "/" + one.table().name())
          .containsExactly(
              "DROP_TABLE shop/items",
              "DROP_TABLE shop/a`b",
              "DROP_DATABASE old 店/",
              "DROP_TABLE shop/plain",
              "TRUNCATE shop/a`b",
              "DROP_PARTITION shop/parts",
              "TRUNCATE shop/parts");

      // The oldest series stands for the sets with scheduled log backups.
      Runnable archive =
          image.equals(images().getFirst()) ? this::backUpLogs : this::archiveWithNewAgent;
      archive.run();
      sql("INSERT INTO shop.parts VALUES (2)");
      archive.run();
      purge();
      assertThat(list()).isEqualTo(local);

      sql("TRUNCATE shop.parts");
      purge();
      assertThat(list().notes()).singleElement().asString().contains("may be missing");

      restore(full, local.accidents().getFirst());
      DataSafety.verify(
          "the restore has the row that was committed just before the drop",
          () -> assertThat(unit.value("SELECT SUM(n) FROM shop.items")).isEqualTo("3"));
      assertThat(list().accidents()).isEqualTo(local.accidents().stream().skip(2).toList());
    }
  }

  @ParameterizedTest
  @MethodSource("images")
  void aMigrationStartsWithItsKeysAndIncludesItsCascades(String image) throws Exception {
    try (MysqlUnit running =
        MysqlUnit.running(MysqlUnit.Plan.of(image, MysqlEngine.STANDALONE, 0))) {
      unit = running;
      store = new FolderStore(unit.box());
      sql(
          """
          CREATE DATABASE shop; USE shop;
          CREATE TABLE up (id INT PRIMARY KEY) WITH RECURSIVE s (id) AS (SELECT 1 UNION ALL SELECT id + 1 FROM s WHERE id < 30) SELECT id FROM s;
          CREATE TABLE mid (id INT PRIMARY KEY, FOREIGN KEY (id) REFERENCES up (id) ON DELETE CASCADE);
          CREATE TABLE low (id INT, FOREIGN KEY (id) REFERENCES mid (id) ON DELETE SET NULL);
          CREATE TABLE other (id INT, n DECIMAL(8, 2), CONSTRAINT k FOREIGN KEY (id) REFERENCES up (id))
          """);
      backUp();
      sql(
          "USE shop; ALTER TABLE other DROP FOREIGN KEY k; DROP INDEX k ON other; ALTER TABLE other MODIFY n INT; DELETE FROM up; FLUSH BINARY LOGS");

      AccidentList listed = list();
      assertThat(describe(listed))
          .containsExactlyInAnyOrder(
              "DROP_DEFINITION (indexes, constraints or views) 0",
              "ALTER_COLUMN other (n) 0",
              "DELETE up 30",
              "DELETE mid 0",
              "UPDATE low 0");
      backUpLogs();
      purge();
      assertThat(list().accidents()).containsExactlyInAnyOrderElementsOf(listed.accidents());
    }
  }

  @ParameterizedTest
  @MethodSource("images")
  void changesOfMostRowsColumnsAndRestorePointsAreListedAndCanBeRestored(String image)
      throws Exception {
    try (MysqlUnit running =
        MysqlUnit.running(MysqlUnit.Plan.of(image, MysqlEngine.STANDALONE, 0))) {
      unit = running;
      store = new FolderStore(unit.box());
      sql(
          """
          CREATE DATABASE shop; USE shop; SET cte_max_recursion_depth = 20000;
          CREATE TABLE large (id INT PRIMARY KEY, n INT) WITH RECURSIVE s (id) AS (SELECT 1 UNION ALL SELECT id + 1 FROM s WHERE id < 10000) SELECT id, 1 AS n FROM s;
          CREATE TABLE prices (id INT PRIMARY KEY, n INT, old INT) PARTITION BY RANGE (id) (PARTITION p VALUES LESS THAN (11), PARTITION q VALUES LESS THAN MAXVALUE);
          INSERT INTO prices SELECT id, n, 1 FROM large LIMIT 100
          """);
      String full = backUp();
      sql(
          "USE shop; UPDATE large SET n = 2 LIMIT 10; DELETE FROM large LIMIT 1000; UPDATE prices SET n = 2 LIMIT 20");
      MysqlRecoveryCalls.createRestorePoint("Before-V1.2_a", unit);
      sql(
          IntStream.rangeClosed(1, 100)
              .mapToObj(id -> "UPDATE prices SET n = 3 WHERE id = " + id)
              .collect(Collectors.joining(";", "USE shop; BEGIN;", "; COMMIT")));
      sql(
          "USE shop; ALTER TABLE prices DROP PARTITION p; ALTER TABLE prices ADD c INT, DROP old; DELETE FROM prices WHERE id > 40");
      // The table's growth hides none of them.
      sql(
          "INSERT INTO shop.prices (id, n) SELECT id, 0 FROM shop.large LIMIT 300; FLUSH BINARY LOGS");

      AccidentList listed = list();
      assertThat(listed.notes()).isEmpty();
      assertThat(describe(listed))
          .containsExactly(
              "RESTORE_POINT Before-V1.2_a 0",
              "UPDATE prices 100",
              "DROP_PARTITION prices (p) 0",
              "DROP_COLUMN prices (old) 0",
              "DELETE prices 60");
      backUpLogs();
      purge();
      assertThat(list()).isEqualTo(listed);

      var states = new ArrayList<String>();
      for (Accident accident : listed.accidents()) {
        restore(full, accident);
        states.add(
            unit.value("SELECT CONCAT(COUNT(*), ' rows, sum ', SUM(n)) FROM shop.prices")
                + ", "
                + unit.rows("SHOW COLUMNS FROM shop.prices").getLast().get("field"));
      }
      assertThat(states.reversed())
          .containsExactly(
              "100 rows, sum 120, old",
              "100 rows, sum 120, old",
              "100 rows, sum 300, old",
              "90 rows, sum 270, old",
              "90 rows, sum 270, c");
    }
  }

  @ParameterizedTest
  @MethodSource("images")
  void rowsAreCountedInEveryTypeAndLogFormat(String image) throws Exception {
    try (MysqlUnit running =
        MysqlUnit.running(MysqlUnit.Plan.of(image, MysqlEngine.STANDALONE, 0).withMemory(768))) {
      unit = running;
      store = new FolderStore(unit.box());
      sql(
          """
          CREATE DATABASE shop; CREATE TABLE shop.t (id INT PRIMARY KEY, a TINYINT DEFAULT 1, b SMALLINT DEFAULT 1, c MEDIUMINT DEFAULT 1, d BIGINT DEFAULT 1,
            e DECIMAL(65, 30) DEFAULT 1, f DECIMAL(9) DEFAULT 1, g DECIMAL(8, 7) DEFAULT 1, h FLOAT DEFAULT 1, i DOUBLE DEFAULT 1, j BIT(1) DEFAULT 1, k BIT(64) DEFAULT 1, l BIT(13) DEFAULT 1,
            m DATE DEFAULT '2020-01-01', n TIME DEFAULT 1, o TIME(3) DEFAULT 1, p DATETIME DEFAULT NOW(), q DATETIME(6) DEFAULT NOW(6), r TIMESTAMP(1) DEFAULT NOW(1), s YEAR DEFAULT 1,
            t CHAR(4) DEFAULT 'é', u CHAR(200) DEFAULT 'u', v VARCHAR(63) DEFAULT 'v', w VARCHAR(64) DEFAULT 'w', x BINARY(3) DEFAULT 'x', y ENUM('a', 'b') DEFAULT 'b',
            z SET('1', '2', '3', '4', '5', '6', '7', '8', '9') DEFAULT '9', tb TINYBLOB DEFAULT ('b'), tx TEXT DEFAULT ('t'), mb MEDIUMBLOB, ge GEOMETRY DEFAULT (POINT(1, 2)),
            doc JSON DEFAULT (JSON_OBJECT('n', 0, 'tags', JSON_ARRAY('a'), 'pad', REPEAT('p', 200))), other JSON DEFAULT ('[]'), virt INT AS (a + 1), hidden INT INVISIBLE, lb LONGBLOB,
            KEY ((b + 1)), KEY ((CAST(other AS CHAR(9) ARRAY))) /*!90000 , vec VECTOR(2) DEFAULT (STRING_TO_VECTOR('[1, 2]')) */, counter INT DEFAULT 0)
          """);
      backUp();
      var expected = new ArrayList<String>();
      for (String settings :
          List.of(
              "binlog_row_image = FULL, binlog_rows_query_log_events = ON",
              "binlog_row_image = MINIMAL",
              "binlog_row_image = NOBLOB",
              "binlog_row_value_options = PARTIAL_JSON",
              "binlog_row_value_options = PARTIAL_JSON, binlog_row_image = MINIMAL",
              "GLOBAL binlog_row_metadata = FULL, GLOBAL binlog_checksum = NONE",
              "binlog_transaction_compression = ON",
              "binlog_transaction_compression = ON, binlog_transaction_compression_level_zstd = 20")) {
        int rows = 20 + expected.size();
        sql(
            """
            USE shop; SET %s;
            INSERT INTO t (id) WITH RECURSIVE s (id) AS (SELECT 1 UNION ALL SELECT id + 1 FROM s WHERE id < %d) SELECT id FROM s;
            UPDATE t SET counter = 1, doc = JSON_SET(doc, '$.n', id), w = IF(id MOD 2, NULL, w);
            UPDATE t SET mb = REPEAT(SHA2(id, 256), 1100), lb = IF(id = 5, REPEAT('large', 500000), NULL) LIMIT 9;
            DELETE FROM t
            """
                .formatted(settings, rows));
        expected.addAll(List.of("UPDATE t " + rows, "DELETE t " + rows));
      }

      AccidentList listed = list();
      assertThat(listed.notes()).isEmpty();
      assertThat(describe(listed)).containsExactlyElementsOf(expected);
    }
  }

  /** Starts with the oldest. */
  private static List<String> describe(AccidentList list) {
    return list.accidents().reversed().stream()
        .map(one -> "%s %s %d".formatted(one.kind(), one.objectName(), one.rows()))
        .toList();
  }

  private String backUp() {
    return new LogicalBackup(Clock.systemUTC())
        .run(
            new LogicalBackup.Parameters(DESTINATION, null, null, "none", null, null, null, null),
            context())
        .values()
        .getOrDefault("backup", "");
  }

  private void restore(String full, Accident before) {
    unit.stop();
    new MysqlRestore(Clock.systemUTC())
        .run(new MysqlRestore.Parameters(full, null, null, "true", before.target()), context());
    unit.start();
  }

  private void sql(String script) throws SQLException {
    try (MysqlSession session = unit.admin()) {
      for (String statement : script.split(";", -1)) {
        session.run(statement);
      }
    }
  }

  private void purge() {
    unit.run("FLUSH BINARY LOGS");
    unit.run(
        "PURGE BINARY LOGS TO '%s'"
            .formatted(unit.rows("SHOW BINARY LOGS").getLast().get("log_name")));
  }

  private void backUpLogs() {
    new BinlogBackup(Clock.systemUTC())
        .run(new BackupParameters(DESTINATION, null, null, "none", null), context());
  }

  private void archiveWithNewAgent() {
    try (var archiver =
        new BinlogArchiver(
            new Agent(unit.processes(), context().accounts(), Clock.systemUTC(), store))) {
      var _ = archiver.flush(unit.archivingTo(DESTINATION));
    }
  }

  private AccidentList list() {
    var parameters = new AccidentQuery(DESTINATION, null, null, null, null, null, null, null, null);
    return new ListAccidents(new BinlogAccidents(), new MysqlRecoveryEngine(new EventRefresh()))
        .list(parameters, context());
  }

  private ActionContext context() {
    return new MysqlUnitContext(unit).withStore(store);
  }
}
