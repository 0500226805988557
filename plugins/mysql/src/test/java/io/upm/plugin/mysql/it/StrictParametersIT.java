package io.upm.plugin.mysql.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.action.CheckData;
import io.upm.plugin.mysql.backup.LogicalBackup;
import io.upm.plugin.mysql.backup.MysqlRestore;
import io.upm.plugin.mysql.backup.RestoreDatabase;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionResult;
import io.upm.testkit.engine.FolderStore;
import io.upm.testkit.engine.LocalImages;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests UPM's own operations on a real server whose parameters are strict, as applications may want
 * them.
 */
class StrictParametersIT {
  private static final Map<String, String> PARAMETERS =
      Map.of(
          "password_history", "5",
          "password_reuse_interval", "30",
          "default_password_lifetime", "90",
          "autocommit", "OFF",
          "sql_mode", "ANSI_QUOTES,NO_BACKSLASH_ESCAPES",
          "sql_require_primary_key", "ON",
          "max_execution_time", "1",
          "max_join_size", "1",
          "max_prepared_stmt_count", "0",
          "max_allowed_packet", "1048576");

  private static final Map<String, String> LATER_RULES =
      Map.of(
          "sql_generate_invisible_primary_key", "ON",
          "sql_require_primary_key", "ON",
          "explicit_defaults_for_timestamp", "OFF",
          "autocommit", "OFF",
          "innodb_default_row_format", "compact",
          "innodb_file_per_table", "OFF",
          "disabled_storage_engines", "MyISAM");

  /** In an option file, a quote and a # could end the password early. */
  private static final Map<String, String> SECRETS =
      Map.of("root", "it's \\ x\"#y", "replication", "repl secret");

  private static final String LARGE = "SELECT LENGTH(b) FROM shop.t";

  private MysqlUnit unit;
  private FolderStore store;

  static List<String> images() {
    return new LocalImages("mysql").newestUnlessLong();
  }

  @ParameterizedTest
  @MethodSource("images")
  void keepNothingFromBeingMadeBackedUpCheckedAndRestored(String image) throws SQLException {
    var plan = MysqlUnit.Plan.of(image, MysqlEngine.STANDALONE, 0);
    try (MysqlUnit made =
        MysqlUnit.make(plan.withAccounts(Map.of(), SECRETS).withParameters(PARAMETERS)).begin()) {
      unit = made;
      store = new FolderStore(made.box());
      fill();
      ActionResult all = backUp(null);
      assertThat(all.message()).endsWith(", without these invalid views: shop.lost, shop.lost_too");
      assertThatThrownBy(() -> backUp("shop"))
          .hasMessageContainingAll("2 invalid views (shop.lost, shop.lost_too)", "parameter omit");
      String shop = place(backUp("shop", "invalid-views"));
      assertThat(check()).isEqualTo("1 tables with 1 rows are intact");
      unit.run("SET GLOBAL wait_timeout = 1");
      assertThat(unit.value("SELECT @@SESSION.wait_timeout")).as("UPM's own").isEqualTo("28800");
      unit.run("SET GLOBAL wait_timeout = DEFAULT");
      unit.run("DROP DATABASE shop");

      new RestoreDatabase().run(new RestoreDatabase.Parameters(shop, null, null, null), context());
      assertThat(unit.value(LARGE)).isEqualTo("700000");
      assertThat(unit.value("SELECT @@GLOBAL.max_allowed_packet")).isEqualTo("1048576");
      assertThat(unit.value("SELECT @@GLOBAL.max_execution_time")).isEqualTo("1");

      unit.stop();
      assertThatThrownBy(() -> restore(all, "memory-rows")).hasMessageContaining("2 invalid views");
      restore(all, "invalid-views");
      unit.start();
      assertThat(unit.value(LARGE)).isEqualTo("700000");
      accountsWork();

      try (MysqlSession session = unit.admin()) {
        for (String sql :
            List.of("XA START 'x'", "DELETE FROM shop.t", "XA END 'x'", "XA PREPARE 'x'")) {
          session.run(sql);
        }
      }
      assertThatThrownBy(() -> backUp(null))
          .hasMessageContainingAll("1 prepared XA", "upm.io/omit=prepared-transactions");
      assertThat(backUp(null, "prepared-transactions").values())
          .containsEntry("preparedTransactions", "1");
    }
  }

  private void restore(ActionResult backup, String omit) {
    new MysqlRestore(InstantSource.system())
        .run(
            new MysqlRestore.Parameters(
                place(backup), null, null, "true", null, null, null, omit, null),
            context());
  }

  @ParameterizedTest
  @MethodSource("images")
  void doNotChangeTheTablesOfADump(String image) throws SQLException {
    try (MysqlUnit made = MysqlUnit.running(MysqlUnit.Plan.of(image, MysqlEngine.STANDALONE, 0))) {
      unit = made;
      store = new FolderStore(made.box());
      createTablesUnderDefaultRules();
      List<String> original = describeTables("shop", "legacy");
      List<String> originalShop = describeTables("shop");
      unit.run("SET GLOBAL show_gipk_in_create_table_and_information_schema = OFF");
      String all = place(backUp(null));
      String shop = place(backUp("shop"));
      unit.run("DROP DATABASE shop");
      unit.run("SET GLOBAL show_gipk_in_create_table_and_information_schema = ON");
      unit.reconfigure(LATER_RULES);
      unit.stop();
      unit.start();

      assertAll(
          () -> {
            new RestoreDatabase()
                .run(new RestoreDatabase.Parameters(shop, null, null, null), context());
            assertThat(describeTables("shop")).isEqualTo(originalShop);
          },
          () -> {
            unit.stop();
            new MysqlRestore(InstantSource.system())
                .run(new MysqlRestore.Parameters(all, null, null, "true", null), context());
            unit.start();
            assertThat(describeTables("shop", "legacy")).isEqualTo(original);
          });
    }
  }

  private void createTablesUnderDefaultRules() throws SQLException {
    try (MysqlSession session = unit.admin()) {
      for (String statement :
          List.of(
              "CREATE DATABASE shop",
              "CREATE TABLE shop.keyless (at TIMESTAMP NOT NULL)",
              "CREATE TABLE shop.measured (f FLOAT)",
              "INSERT INTO shop.measured VALUES (1.5)",
              "CREATE DATABASE legacy",
              "CREATE TABLE legacy.split (n INT) PARTITION BY HASH (n) PARTITIONS 2",
              "CREATE TABLE legacy.wide (name VARCHAR(255) PRIMARY KEY)",
              "CREATE TABLE legacy.search (n INT) ENGINE = MyISAM",
              "CREATE TABLE legacy.packed (n INT) ROW_FORMAT = COMPRESSED",
              "SET sql_generate_invisible_primary_key = ON",
              "CREATE TABLE shop.generated_key (n INT)",
              "CREATE TABLE shop.generated_exact (f FLOAT)")) {
        session.run(statement);
      }
    }
  }

  private List<String> describeTables(String... databases) {
    return unit
        .rows(
            "SELECT CONCAT(table_schema, '.', table_name) AS name, row_format FROM information_schema.tables WHERE table_schema IN ('%s') ORDER BY 1"
                .formatted(String.join("', '", databases)))
        .stream()
        .map(table ->
            "%s %s %s"
                .formatted(
                    unit.rows("SHOW CREATE TABLE " + table.get("name")),
                    unit.rows("TABLE " + table.get("name")),
                    "Compressed".equals(table.get("row_format"))))
        .toList();
  }

  private void fill() {
    unit.run("CREATE DATABASE shop");
    unit.run("CREATE TABLE shop.t (n INT PRIMARY KEY, b LONGBLOB)");
    unit.run("INSERT INTO shop.t VALUES (1, REPEAT('x', 700000))");
    unit.run("CREATE TABLE shop.gone (n INT PRIMARY KEY)");
    unit.run("CREATE VIEW shop.lost AS SELECT n FROM shop.gone");
    unit.run("CREATE VIEW shop.lost_too AS SELECT n FROM shop.lost");
    unit.run("CREATE VIEW shop.kept AS SELECT n FROM shop.t");
    unit.run("DROP TABLE shop.gone");
    // Servers before 8.0.30 had this primary key (mysql_system_tables_fix.sql), and dumps preserve
    // it.
    unit.run(
        "ALTER TABLE mysql.procs_priv DROP PRIMARY KEY,"
            + " ADD PRIMARY KEY (host, db, user, routine_name, routine_type)");
  }

  /** The passwords of the unit's own accounts never expire, and new accounts can be created. */
  private void accountsWork() {
    assertThat(
            unit.rows(
                "SELECT password_lifetime AS days FROM mysql.user WHERE user IN ('root',"
                    + " 'replication')"))
        .hasSize(3)
        .allMatch(row -> "0".equals(row.get("days")));
    assertThatCode(
            () -> {
              unit.run("CREATE USER later@'%' IDENTIFIED BY 'a password'");
              unit.run("CREATE ROLE reader");
            })
        .doesNotThrowAnyException();
    assertThat(
            unit.value(
                "SELECT GROUP_CONCAT(LOWER(column_name) ORDER BY ordinal_position)"
                    + " FROM information_schema.key_column_usage WHERE table_schema = 'mysql'"
                    + " AND table_name = 'procs_priv' AND constraint_name = 'PRIMARY'"))
        .startsWith("host,user,db");
  }

  private String check() {
    return new CheckData().run(new CheckData.Parameters(null), context()).message();
  }

  private ActionResult backUp(@Nullable String database, String... omit) {
    return new LogicalBackup(InstantSource.system())
        .run(
            new LogicalBackup.Parameters(
                "s3://backups/",
                null,
                null,
                "none",
                null,
                null,
                database,
                null,
                String.join(",", omit)),
            context());
  }

  private static String place(ActionResult backup) {
    return backup.values().get("backup");
  }

  private ActionContext context() {
    return new MysqlUnitContext(unit).withStore(store);
  }
}
