package io.upm.plugin.mysql.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.action.CheckData;
import io.upm.plugin.mysql.backup.LogicalBackup;
import io.upm.plugin.mysql.backup.MysqlRestore;
import io.upm.plugin.mysql.backup.RestoreDatabase;
import io.upm.plugin.mysql.backup.pitr.ArchivedBackup;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.client.Sql;
import io.upm.spi.action.ActionContext;
import io.upm.spi.activity.EngineActivity;
import io.upm.spi.instance.ProcessSpec;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.Encoding;
import io.upm.spi.store.Feed;
import io.upm.testkit.engine.FolderStore;
import io.upm.testkit.engine.LocalImages;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the actions on the awkward database, whose owner's function fails if it runs as another
 * account.
 */
@Tag("side-by-side")
@ParameterizedClass(allowZeroInvocations = true)
@MethodSource("images")
@SuppressWarnings("NullAway.Init") // set before all tests
class MysqlOwnerCodeIT {
  private static MysqlUnit unit;
  private static FolderStore store;
  private static ActionContext context;

  @Parameter String image;
  private int earlierCalls;

  static List<String> images() {
    return new LocalImages("mysql").oldestUnlessLong();
  }

  @BeforeParameterizedClassInvocation
  static void start(String image) throws IOException {
    unit = MysqlUnit.running(MysqlUnit.Plan.of(image, MysqlEngine.STANDALONE, 0).withMemory(768));
    store = new FolderStore(unit.box());
    context = new MysqlUnitContext(unit).withStore(store);
    MysqlAwkwardDatabase.run("create", unit);
  }

  @AfterParameterizedClassInvocation
  static void stop() {
    unit.close();
  }

  @BeforeEach
  void reset() {
    earlierCalls = MysqlAwkwardDatabase.foreignCalls(unit);
    List.of("shop", "copy", "stray").forEach(name -> unit.run("DROP DATABASE IF EXISTS " + name));
    unit.run("CREATE DATABASE shop");
    unit.run("SET GLOBAL max_prepared_stmt_count = DEFAULT");
  }

  @Test
  void theOwnersFunctionRecordsAnotherCaller() {
    assertThatThrownBy(() -> unit.rows("TABLE awkward.watching"))
        .hasStackTraceContaining("note ran as root");

    assertThat(MysqlAwkwardDatabase.foreignCalls(unit)).isGreaterThan(earlierCalls);
  }

  @Test
  void checksMetricsAndARenamingRestoreRunNoOwnersCode() {
    new CheckData().run(new CheckData.Parameters(null), context);
    assertThat(
            unit.lifecycle()
                .metrics()
                .orElseThrow()
                .collect(unit.instance(), Duration.ofMinutes(1)))
        .isNotEmpty();
    assertThat(
            unit.lifecycle()
                .activity()
                .orElseThrow()
                .tables(unit.instance(), EngineActivity.Literals.SHOWN, Duration.ofMinutes(1)))
        .isNotEmpty();
    copy("awkward");

    assertThat(MysqlAwkwardDatabase.foreignCalls(unit)).isEqualTo(earlierCalls);
    assertThat(
            unit.rows(
                "SELECT definer FROM information_schema.events WHERE event_name = 'noting' UNION SELECT definer FROM information_schema.views WHERE table_name = 'watching'"))
        .containsExactly(Map.of("definer", "awkward_owner@%"));
  }

  @Test
  void checkDataReadsNoViewThatHasReplacedATable() {
    unit.run("CREATE TABLE shop.swapped (n INT PRIMARY KEY)");
    var swapping =
        new MysqlUnitContext(unit) {
          @Override
          public void progress(Progress progress) {
            if (progress.message().equals("checking shop.swapped")) {
              swap();
            }
          }
        };

    assertThatThrownBy(() -> new CheckData().run(new CheckData.Parameters(null), swapping))
        .hasMessageContaining("shop.swapped");

    assertThat(MysqlAwkwardDatabase.foreignCalls(unit)).isEqualTo(earlierCalls);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SET sql_mode = 'ANSI_QUOTES'|CREATE PROCEDURE p () SELECT 1 AS \"a\\\" -- \" ;; CREATE DATABASE stray ;; SELECT 1\n, 2",
        "SET sql_mode = 'NO_BACKSLASH_ESCAPES'|CREATE PROCEDURE p () SELECT 'a\\' -- ' ;; CREATE DATABASE stray ;; SELECT 1\n, 2",
        "CREATE PROCEDURE p () SELECT 1 AS `a\\` -- ` ;; CREATE DATABASE stray ;; SELECT 1\n, 2",
        "CREATE PROCEDURE p () SELECT 1 --\1 ;; CREATE DATABASE stray ;; SELECT 1\n, 2",
        "CREATE TABLE t (n INT)|CREATE TRIGGER g BEFORE INSERT ON t FOR EACH ROW DO 1 --\1 ;; CREATE DATABASE stray ;; DO 1\n, 2",
        "CREATE TABLE t (n FLOAT)|CREATE TRIGGER g BEFORE INSERT ON t FOR EACH ROW DO 1 --\1 ;; CREATE DATABASE stray ;; DO 1\n, 2",
        "CREATE EVENT e ON SCHEDULE AT '2037-01-01' DO DO 1 --\1 ;; CREATE DATABASE stray ;; DO 1\n, 2",
        "CREATE EVENT e ON SCHEDULE AT '2037-01-01' DO SELECT 'a\\'; CREATE DATABASE stray; SELECT 1 -- '|SET sql_mode = 'NO_BACKSLASH_ESCAPES'|ALTER EVENT e COMMENT 'x'"
      })
  void noPartOfAProgramsTextBecomesAStatementOfTheRestore(String statements) throws SQLException {
    runInShop(statements);

    copy("shop");

    assertThat(unit.rows("SHOW DATABASES LIKE 'stray'")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CREATE PROCEDURE p () SELECT 1 -/*!99999 */- '\n; CREATE DATABASE stray; SELECT 1 -- '",
        "CREATE EVENT p ON SCHEDULE AT '2037-01-01' DO DO 1 -/*!99999 */- '\n; CREATE DATABASE stray; DO 1 -- '",
        "SET GLOBAL max_prepared_stmt_count = 0|CREATE PROCEDURE p () SELECT 1 -/*!99999 */- '\n; CREATE DATABASE stray; SELECT 1 -- '"
      })
  void aProgramThatTheServerCannotParseIsNamedAndTheRestIsRestored(String statements)
      throws SQLException {
    unit.run(
        "CREATE FUNCTION shop.kept () RETURNS TEXT DETERMINISTIC BEGIN RETURN 'C:\\\\Code'; END");
    runInShop(statements);

    assertThatThrownBy(() -> backUp("shop")).hasMessageContaining("invalid-programs");
    String message = restoreCopy(backUp("shop", "invalid-programs"));

    assertThat(unit.rows("SHOW DATABASES LIKE 'stray'")).isEmpty();
    assertThat(message).contains("the server can't parse", "shop.p.");
    assertThat(unit.value("SELECT copy.kept()")).isEqualTo("C:\\Code");
  }

  @Test
  void programsThatTheClientWouldMisreadAreRestoredExactly() throws Exception {
    runInShop(
        """
        SET sql_mode = 'ANSI_QUOTES', time_zone = '+08:00'|CREATE TABLE t (n INT)|INSERT INTO t VALUES (1)
        |CREATE DEFINER = awkward_owner PROCEDURE p () SELECT 1 AS "a\\", '" \\C utf8mb4 ',
        '; CREATE DATABASE stray; SELECT 1 -- '
        |CREATE FUNCTION f () RETURNS TEXT DETERMINISTIC RETURN (SELECT 'チ表€' AS "a\\")|CREATE VIEW v AS SELECT f() AS f
        |CREATE TRIGGER z BEFORE INSERT ON t FOR EACH ROW SET NEW.n = (SELECT 2 AS "a\\")
        |CREATE TRIGGER a BEFORE INSERT ON t FOR EACH ROW SET NEW.n = 3
        |CREATE EVENT e ON SCHEDULE AT '2037-01-01' DO SELECT 1 AS "a\\"
        |ALTER DATABASE shop COLLATE utf8mb4_bin
        """);
    List<Map<String, String>> original = programsOf("shop");

    assertThat(copy("shop")).doesNotContain("lacks", "warning");
    assertThat(programsOf("copy")).isEqualTo(original);
    assertThat(restoreServer(backUp(""))).doesNotContain("lacks", "warning");
    assertThat(programsOf("shop")).isEqualTo(original);
    assertThat(unit.rows("SHOW DATABASES LIKE 'stray'")).isEmpty();
  }

  @Test
  void anHonestOldDumpIsRestoredExactly() throws Exception {
    runInShop(
        """
        CREATE TABLE t (n TEXT)|INSERT INTO t VALUES ('a;''b')|CREATE PROCEDURE p () BEGIN -- don't
        INSERT INTO `t` VALUES (';;');
        END|CREATE FUNCTION f () RETURNS TEXT DETERMINISTIC RETURN '
        DELIMITER ;;
        CREATE x ;;
        DELIMITER ;
        表'|CREATE VIEW v AS SELECT ';'|CREATE TRIGGER g BEFORE INSERT ON t FOR EACH ROW BEGIN DO 1; END
        |CREATE EVENT e ON SCHEDULE AT '2037-01-01' DO BEGIN DO 1; END|CREATE EVENT e2 ON SCHEDULE AT '2037-01-01' DO DO ';'
        """);
    List<Map<String, String>> original = programsOf("shop");

    assertThat(restoreCopy(backUpAsOldRelease("shop"))).contains("warning", "0.3.0");
    assertThat(programsOf("copy")).isEqualTo(original);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CREATE PROCEDURE p () SELECT 1 -/*!99999 */- '\n; CREATE DATABASE stray; SELECT 1 -- '",
        "CREATE EVENT p ON SCHEDULE AT '2037-01-01' DO DO 1 -/*!99999 */- '\n; CREATE DATABASE stray; DO 1 -- '",
        "SET sql_mode = 'ANSI_QUOTES'|CREATE PROCEDURE p () SELECT 1 AS \"a\\\", '\" \\C utf8mb4 ',\n'; CREATE DATABASE stray; SELECT 1 -- '",
        "CREATE PROCEDURE p () SELECT 1 -/*!99999 */- '\n ;;\nDELIMITER ;\n/*!50003 SET sql_mode = @saved_sql_mode */ ;\nCREATE DATABASE stray;\n-- '"
      })
  void aTamperedOldDumpIsRefusedBeforeItsLoad(String statements) throws Exception {
    runInShop(statements);
    String backup = backUpAsOldRelease("shop");

    assertThatThrownBy(() -> restoreCopy(backup))
        .hasMessageContainingAll("nothing was restored", "trustOwners");

    assertThat(unit.rows("SHOW DATABASES WHERE `Database` IN ('stray', 'copy')")).isEmpty();
  }

  @Test
  void aTamperedOldDumpReplacesNoServerUnlessItsOwnersAreTrusted() throws Exception {
    runInShop(
        "CREATE TABLE t AS SELECT 7|CREATE PROCEDURE p () SELECT 1 -/*!99999 */- '\n; CREATE DATABASE IF NOT EXISTS stray; SELECT 1 -- '\n, 2");
    String whole = backUpAsOldRelease("");

    assertThatThrownBy(() -> restoreServer(whole))
        .hasMessageContainingAll("PROCEDURE `p`", "trustOwners: true");
    assertThat(unit.rows("SHOW DATABASES LIKE 'stray'")).isEmpty();

    new RestoreDatabase()
        .run(
            new RestoreDatabase.Parameters(backUpAsOldRelease("shop"), null, null, "copy", true),
            context);
    assertThat(unit.value("TABLE copy.t")).isEqualTo("7");
    assertThat(unit.rows("SHOW DATABASES LIKE 'stray'")).hasSize(1);
  }

  /** Replaces a backup's dump with mysqldump's own programs, as in 0.3.0. */
  private static String backUpAsOldRelease(String database) {
    String backup = backUp(database);
    String prefix = backup.substring("s3://backups/".length());
    BackupManifest old = store.manifest(prefix).orElseThrow();
    var position = new HashMap<>(old.position());
    position.remove("checkedPrograms");
    List<String> mysqldump =
        List.of(
            "mysqldump",
            "--defaults-file=" + unit.box().root().resolve("awkward.cnf"),
            "--single-transaction",
            "--hex-blob",
            "--set-gtid-purged=OFF",
            "--routines",
            "--events",
            database.isEmpty() ? "--all-databases" : database);
    Feed writer = Feed.of(new ProcessSpec(mysqldump, Map.of(), unit.box().root()));
    var data =
        store
            .put(
                prefix + ArchivedBackup.DUMP_OBJECT,
                new Encoding(old.compression(), Optional.empty(), ArchivedBackup.DUMP_OBJECT),
                writer,
                _ -> {})
            .object()
            .at(ArchivedBackup.DUMP_OBJECT);
    store.publish(
        prefix,
        new BackupManifest(
            old.format(),
            old.engine(),
            old.version(),
            old.method(),
            old.namespace(),
            old.set(),
            old.unit(),
            old.began(),
            old.ended(),
            position,
            old.compression(),
            old.keyId(),
            List.of(data)));

    return backup;
  }

  private static List<Map<String, String>> programsOf(String database) {
    return Stream.of(
            "SELECT * FROM %1$s.t, %1$s.v",
            "SHOW CREATE PROCEDURE %s.p",
            "SHOW CREATE FUNCTION %s.f",
            "SELECT trigger_name, action_order, action_statement, sql_mode, definer FROM information_schema.triggers WHERE trigger_schema = '%s' ORDER BY 1",
            "SELECT event_definition, execute_at, time_zone, sql_mode, definer FROM information_schema.events WHERE event_schema = '%s'")
        .flatMap(query -> unit.rows(query.formatted(database)).stream())
        .toList();
  }

  private static String restoreServer(String backup) throws Exception {
    unit.stop();
    try {
      return new MysqlRestore(InstantSource.system())
          .run(new MysqlRestore.Parameters(backup, null, null, "true", null), context)
          .message();
    } finally {
      unit.lifecycle().initialize(unit.instance());
      unit.start();
    }
  }

  @Test
  void aNameThatLooksLikeAProgramIsKept() throws SQLException {
    runInShop("CREATE TABLE `t``'?\\` (`\nDELIMITER ;;\nCREATE x ;;\nDELIMITER ;\nx` INT)");

    copy("shop");

    assertThat(unit.rows("SHOW CREATE TABLE copy.`t``'?\\`"))
        .isEqualTo(unit.rows("SHOW CREATE TABLE shop.`t``'?\\`"));
    new CheckData().run(new CheckData.Parameters(null), context);
  }

  /** A grant on a prefix lets its user choose the rest of a database's name. */
  @Test
  void noPartOfADatabasesNameBecomesAStatementOfTheRestore() throws Exception {
    String name = Sql.quoted("shop_.'\"\\`;\nCREATE DATABASE stray;\n-- */");
    unit.run("CREATE DATABASE " + name);
    try {
      runInShop(
          "USE %s|CREATE TABLE t AS SELECT 1.5e0 AS f|CREATE TABLE u AS SELECT 2 AS n|CREATE VIEW v AS SELECT n FROM u"
                  .formatted(name)
              + "|CREATE TRIGGER g BEFORE INSERT ON t FOR EACH ROW DO 1|CREATE PROCEDURE p () DO 1|CREATE EVENT e ON SCHEDULE AT '2037-01-01' DO DO 1");

      restoreServer(backUp(""));

      assertThat(unit.rows("SHOW DATABASES LIKE 'stray'")).isEmpty();
      assertThat(unit.value("SELECT f + n FROM %1$s.t, %1$s.v".formatted(name))).isEqualTo("3.5");
    } finally {
      unit.run("DROP DATABASE IF EXISTS " + name);
    }
  }

  /** In Shift JIS, the second byte of the first column's name is a backtick. */
  @Test
  void aViewIsReadInItsOwnCharacterSet() throws SQLException {
    runInShop(
        "SET @view = 'CREATE VIEW v AS SELECT 1 AS `チ`, '';'' AS b'|SET NAMES sjis|PREPARE s FROM @view|EXECUTE s|SET NAMES utf8mb4|CREATE VIEW w AS SELECT '表'");

    copy("shop");

    assertThat(unit.rows("SELECT * FROM copy.v, copy.w"))
        .isEqualTo(unit.rows("SELECT * FROM shop.v, shop.w"));
  }

  @Test
  void aRoutineThatQuotesADumpKeepsItsText() {
    unit.run(
        "CREATE FUNCTION shop.script () RETURNS TEXT DETERMINISTIC RETURN '\nDELIMITER ;;\nCREATE x ;;\nDELIMITER ;\n'");

    copy("shop");

    assertThat(unit.value("SELECT copy.script()")).isEqualTo(unit.value("SELECT shop.script()"));
  }

  private static void runInShop(String statements) throws SQLException {
    try (MysqlSession session = unit.admin()) {
      session.run("USE shop");
      for (String statement : statements.split("\\|", -1)) {
        session.run(statement);
      }
    }
  }

  private static void swap() {
    unit.run("DROP TABLE shop.swapped");
    unit.run("CREATE SQL SECURITY INVOKER VIEW shop.swapped AS SELECT n FROM awkward.watching");
  }

  private static String backUp(String database, String... omit) {
    return new LogicalBackup(InstantSource.system())
        .run(
            new LogicalBackup.Parameters(
                "s3://backups/",
                null,
                null,
                null,
                null,
                null,
                database,
                List.of(),
                String.join(",", omit)),
            context)
        .values()
        .getOrDefault("backup", "");
  }

  private static String copy(String database) {
    return restoreCopy(backUp(database));
  }

  private static String restoreCopy(String backup) {
    return new RestoreDatabase()
        .run(new RestoreDatabase.Parameters(backup, null, null, "copy"), context)
        .message();
  }
}
