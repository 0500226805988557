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
import io.upm.records.recovery.AccidentList;
import io.upm.records.recovery.RecoveryCodec;
import io.upm.spi.action.ActionContext;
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
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Finds drops and truncations in a real server's binary logs, and restores to just before one. */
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
      String full =
          new LogicalBackup(Clock.systemUTC())
              .run(
                  new LogicalBackup.Parameters(
                      DESTINATION, null, null, "none", null, null, null, null),
                  context())
              .values()
              .getOrDefault("backup", "");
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
              "TRUNCATE shop/parts",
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

      unit.stop();
      new MysqlRestore(Clock.systemUTC())
          .run(
              new MysqlRestore.Parameters(
                  full, null, null, "true", local.accidents().getFirst().target()),
              context());
      unit.start();
      DataSafety.verify(
          "the restore has the row that was committed just before the drop",
          () -> assertThat(unit.value("SELECT SUM(n) FROM shop.items")).isEqualTo("3"));
      assertThat(list().accidents()).isEqualTo(local.accidents().stream().skip(2).toList());
    }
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
    var parameters =
        new ListAccidents.Parameters(DESTINATION, null, null, null, null, null, null, null, null);
    return RecoveryCodec.decodeAccidents(
        new ListAccidents(new BinlogAccidents(), new MysqlRecoveryEngine(new EventRefresh()))
            .run(parameters, context())
            .values());
  }

  private ActionContext context() {
    return new MysqlUnitContext(unit).withStore(store);
  }
}
