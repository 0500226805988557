package io.upm.plugin.mysql.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.kit.backup.BackupParameters;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.backup.LogicalBackup;
import io.upm.plugin.mysql.backup.MysqlRestore;
import io.upm.plugin.mysql.backup.RestoreDatabase;
import io.upm.plugin.mysql.backup.pitr.BinlogBackup;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionResult;
import io.upm.testkit.engine.FolderStore;
import io.upm.testkit.engine.LocalImages;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Restores the awkward database from each kind of dump. */
@Tag("side-by-side")
class ExactBackupIT {
  private static final String BUCKET = "s3://backups/";

  static List<String> images() {
    return new LocalImages("mysql").newestUnlessLong();
  }

  @ParameterizedTest
  @MethodSource("images")
  void restoresTheSameContentSchemaAndPrivileges(String image) throws Exception {
    try (MysqlUnit unit =
        MysqlUnit.running(MysqlUnit.Plan.of(image, MysqlEngine.STANDALONE, 0).withMemory(768))) {
      ActionContext context = new MysqlUnitContext(unit).withStore(new FolderStore(unit.box()));
      MysqlAwkwardDatabase.run("create", unit);
      unit.run("CREATE TABLESPACE shared");
      unit.run("CREATE DATABASE shop");
      unit.run(
          "CREATE TABLE shop.orders (id INT PRIMARY KEY, note TEXT, weight FLOAT) TABLESPACE shared");
      unit.run("CREATE TABLE shop.audit (id INT PRIMARY KEY)");
      unit.run(
          "CREATE TRIGGER shop.audited AFTER INSERT ON shop.orders FOR EACH ROW INSERT INTO audit VALUES (NEW.id)");
      createTablesThatNeedServerObjects(unit);
      String full = backUpUnderWrites(unit, context);
      MysqlAwkwardDatabase.run("change", unit);
      List<String> original = MysqlAwkwardDatabase.run("fingerprint", unit);
      var orders = unit.rows("CHECKSUM TABLE shop.orders, shop.audit, shop.places, shop.wide");
      String until =
          new BinlogBackup(InstantSource.system())
              .run(new BackupParameters(BUCKET, null, null, null, null), context)
              .values()
              .get("recoverableUntil");

      assertThat(MysqlAwkwardDatabase.foreignCalls(unit)).isZero();
      unit.stop();
      new MysqlRestore(InstantSource.system())
          .run(new MysqlRestore.Parameters(full, null, null, "true", until), context);
      unit.lifecycle().initialize(unit.instance());
      unit.start();

      assertThat(MysqlAwkwardDatabase.run("fingerprint", unit)).containsExactlyElementsOf(original);
      assertThat(unit.rows("CHECKSUM TABLE shop.orders, shop.audit, shop.places, shop.wide"))
          .isEqualTo(orders);
      restoresPartsOfAReadOnlyServer(unit, context);
    }
  }

  private static void createTablesThatNeedServerObjects(MysqlUnit unit) throws SQLException {
    try (MysqlSession session = unit.admin()) {
      session.within(Duration.ofMinutes(5));
      session.run(
          "CREATE SPATIAL REFERENCE SYSTEM 100001 NAME 'own' DEFINITION '%s'"
              .formatted(
                  session.value(
                      "SELECT definition FROM information_schema.st_spatial_reference_systems WHERE srs_id = 4326")));
      session.run("CREATE TABLE shop.places (p POINT SRID 100001)");
      session.run("SET innodb_strict_mode = OFF");
      session.run(
          IntStream.range(0, 15)
              .mapToObj("c%d TEXT"::formatted)
              .collect(
                  Collectors.joining(", ", "CREATE TABLE shop.wide (", ") ROW_FORMAT = COMPACT")));
    }
  }

  /**
   * Each commit writes to a table of each program. The replay fails or loses a row unless both
   * snapshots match the position.
   */
  private static String backUpUnderWrites(MysqlUnit unit, ActionContext context) throws Exception {
    CompletableFuture<String> backup =
        CompletableFuture.supplyAsync(() -> backUp("", List.of(), context));
    try (MysqlSession session = unit.admin()) {
      session.within(Duration.ofMinutes(5));
      for (int id = 0; !backup.isDone(); id++) {
        session.run("INSERT INTO shop.orders VALUES (?, SLEEP(0.005), RAND())", id);
      }
    }
    return backup.get();
  }

  private static void restoresPartsOfAReadOnlyServer(MysqlUnit unit, ActionContext context)
      throws Exception {
    List<String> original = MysqlAwkwardDatabase.fingerprintOfDatabase(unit);
    unit.run("SET GLOBAL super_read_only = ON");
    String database = backUp("awkward", List.of(), context);
    String table = backUp("awkward", List.of("votes"), context);
    unit.run("SET GLOBAL read_only = OFF");
    unit.run("DROP DATABASE awkward");

    new RestoreDatabase().run(new RestoreDatabase.Parameters(database, null, null, null), context);
    new RestoreDatabase().run(new RestoreDatabase.Parameters(table, null, null, "part"), context);

    assertThat(MysqlAwkwardDatabase.fingerprintOfDatabase(unit))
        .containsExactlyElementsOf(original);
    assertThat(
            unit.value(
                "SELECT later * 1e0 FROM (SELECT DEFAULT(later) AS later FROM awkward.history) d"))
        .startsWith("1234567");
    assertThat(unit.rows("SHOW TABLES FROM part")).hasSize(1);
    assertThat(unit.rows("TABLE part.votes")).isEqualTo(unit.rows("TABLE awkward.votes"));

    unit.run("CREATE VIEW awkward.Votes AS SELECT 1");
    assertThat(dump("awkward", List.of(), context).message())
        .contains("awkward.documents.j", "awkward.history.later", "`awkward`.`votes`");
  }

  private static String backUp(String database, List<String> tables, ActionContext context) {
    return dump(database, tables, context).values().getOrDefault("backup", "");
  }

  private static ActionResult dump(String database, List<String> tables, ActionContext context) {
    return new LogicalBackup(InstantSource.system())
        .run(
            new LogicalBackup.Parameters(BUCKET, null, null, null, null, null, database, tables),
            context);
  }
}
