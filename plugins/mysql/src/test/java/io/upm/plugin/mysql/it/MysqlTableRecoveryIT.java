package io.upm.plugin.mysql.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.client.Sql;
import io.upm.spi.PluginException;
import io.upm.spi.capability.RecoveredData;
import io.upm.spi.capability.TableName;
import io.upm.testkit.engine.LocalImages;
import io.upm.testkit.engine.S3Server;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Recovers tables and databases into one server. */
@Tag("side-by-side")
@ParameterizedClass
@MethodSource("units")
class MysqlTableRecoveryIT {
  private final MysqlUnit unit;
  private final MysqlRentalsDatabase rentals;
  private static S3Server store;

  MysqlTableRecoveryIT(MysqlUnit unit) {
    this.unit = unit;
    this.rentals = new MysqlRentalsDatabase(unit);
  }

  static Stream<MysqlUnit> units() {
    return new LocalImages("mysql")
        .newestUnlessLong().stream()
            .map(image ->
                MysqlUnit.running(
                    MysqlUnit.Plan.of(image, MysqlEngine.STANDALONE, 0).withMemory(768)));
  }

  @BeforeAll
  static void startStore(@TempDir Path directory) {
    store = new S3Server(directory);
  }

  @AfterAll
  static void stopStore() {
    store.close();
  }

  @BeforeEach
  void createRentals() {
    rentals.create();
  }

  @Test
  void awkwardTablesAndTheirDatabaseReturnWithTheSameFingerprint() throws IOException {
    MysqlAwkwardDatabase.run("create", unit);
    MysqlAwkwardDatabase.run("change", unit);
    List<String> original = MysqlAwkwardDatabase.run("fingerprint", unit);
    for (String table :
        List.of("odd `name`. 表?", "keyless", "votes", "history", "expressions", "watched")) {
      dropAndRecover("awkward", table);
    }
    assertThat(MysqlAwkwardDatabase.run("fingerprint", unit)).containsExactlyElementsOf(original);

    MysqlRecoveryCalls whole = export("awkward");
    unit.run("DROP DATABASE awkward");
    RecoveredData data = whole.recover(unit);
    assertThat(unit.rows("SHOW EVENTS FROM awkward WHERE status = 'DISABLED'")).hasSize(2);
    followAdvice(data);
    assertThat(MysqlAwkwardDatabase.run("fingerprint", unit)).containsExactlyElementsOf(original);
    assertThat(unit.value("SELECT CAST(DEFAULT(later) AS DOUBLE) FROM awkward.history"))
        .startsWith("1234567");
    assertThat(dropAndRecover("awkward", "parts").notes())
        .singleElement()
        .asString()
        .contains("trigger older", "latin1_bin");
    assertThat(MysqlAwkwardDatabase.foreignCalls(unit)).isZero();
  }

  @Test
  void keysWorkInBothDirectionsAndOrphansAreKept() {
    MysqlRecoveryCalls recovery = export("rentals", "rental");
    rentals.dropRental();
    rentals.run(
        "DELETE FROM rentals.customer WHERE id = 3", "REVOKE SELECT ON rentals.rental FROM clerk");

    RecoveredData data = recovery.recover(unit);

    assertThat(data.tables()).containsExactly(table("rental", 3));
    assertThat(data.notes())
        .satisfiesExactly(
            note ->
                assertThat(note).contains("rental_ibfk_1", "1 row without a parent in customer"),
            note -> assertThat(note).contains("revoked", "SELECT on rental for 'clerk'@'%"));
    assertThatThrownBy(() -> unit.run("INSERT INTO rentals.rental (customer) VALUES (9)"))
        .rootCause()
        .hasMessageContaining("rental_ibfk_1");
    assertThatThrownBy(() -> unit.run("DELETE FROM rentals.rental WHERE id = 1"))
        .rootCause()
        .hasMessageContaining("renewal");
    rentals.run(
        "DELETE FROM rentals.customer WHERE id = 2", "INSERT INTO rentals.payment VALUES (3, 3)");
    assertThat(unit.value("SELECT GROUP_CONCAT(id ORDER BY id) FROM rentals.rental"))
        .isEqualTo("1,3");
    assertThat(unit.value("SELECT GROUP_CONCAT(rental) FROM rentals.payment")).isEqualTo("3");
  }

  @Test
  void tablesThatWereDroppedTogetherGetTheirKeysWhenBothAreBack() throws IOException {
    var original = rentals.fingerprint();
    MysqlRecoveryCalls child = export("rentals", "payment");
    MysqlRecoveryCalls parent = export("rentals", "rental");
    unit.run("DROP TABLE rentals.rental, rentals.payment");

    RecoveredData first = child.recover(unit);
    assertThat(first.notes())
        .singleElement()
        .asString()
        .contains("paid", "rentals.rental doesn't exist");
    assertThat(parent.recover(unit).notes()).isEmpty();
    assertThat(rentals.fingerprint()).isEqualTo(original);

    unit.run("ALTER TABLE rentals.payment DROP FOREIGN KEY paid");
    followAdvice(first);
    assertThat(rentals.fingerprint()).isEqualTo(original);
  }

  @Test
  void oneRecoveryReturnsSeveralTablesWithTheKeysBetweenThem() {
    var original = rentals.fingerprint();
    MysqlRecoveryCalls recovery = export("rentals", "payment", "rental", "audit");
    unit.run("DROP TABLE rentals.rental, rentals.payment, rentals.audit");

    assertThat(recovery.recover(unit))
        .isEqualTo(
            new RecoveredData(
                "rentals",
                List.of(table("audit", 3), table("payment", 2), table("rental", 3)),
                List.of()));
    assertThat(rentals.fingerprint()).isEqualTo(original);
  }

  @Test
  void aMigrationIsUndoneAtOnceWhereverItsLoadStops() throws IOException {
    var original = rentals.fingerprint();
    MysqlRecoveryCalls recovery = export("rentals", "rental", "payment", "customer");
    rentals.run(
        "ALTER TABLE rentals.payment DROP FOREIGN KEY paid, DROP COLUMN rental",
        "DROP TABLE rentals.rental",
        "UPDATE rentals.customer SET id = id + 10 WHERE id = 3");
    for (int statements = 1; !rentals.has("rental"); statements += 3) {
      assertThat(rentals.has("%recovered%")).isFalse();
      var remaining = new AtomicInteger(statements);
      assertThatThrownBy(() ->
              recovery.load(unit, () -> remaining.getAndDecrement() <= 0 || rentals.has("rental")))
          .hasMessageContaining("cancelled");
    }
    assertThat(unit.rows("SHOW TABLES FROM rentals LIKE '%recovered%'")).hasSize(2);

    RecoveredData data = recovery.recover(unit);

    assertThat(data.tables())
        .containsExactly(
            table("customer_recovered", 3), table("payment_recovered", 2), table("rental", 3));
    assertThat(data.notes())
        .satisfiesExactly(
            note -> assertThat(note).contains("2 tables", "customer_recovered, payment_recovered"),
            note ->
                assertThat(note)
                    .startsWith("Table payment lacks these columns of its copy: rental."),
            note ->
                assertThat(note)
                    .startsWith("Table customer is not repaired yet")
                    .contains("lacks 1 row"),
            note ->
                assertThat(note)
                    .isEqualTo(
                        "The copies don't have these foreign keys: paid of rentals.payment."),
            note -> assertThat(note).contains("key paid", "To add it later"),
            note ->
                assertThat(note).contains("rental_ibfk_1", "1 row without a parent in customer"));
    followAdvice(data);
    assertThat(unit.value("SELECT GROUP_CONCAT(rental) FROM rentals.payment")).isEqualTo("2");
    rentals.run(
        "DELETE FROM rentals.customer WHERE id = 13",
        "DROP TABLE rentals.customer_recovered, rentals.payment_recovered");
    assertThat(rentals.fingerprint()).isEqualTo(original);
  }

  @Test
  void theSqlInANotePutsDroppedColumnsBack() throws IOException {
    rentals.run(
        "USE rentals",
        """
        CREATE TABLE people (title VARCHAR(9) NOT NULL DEFAULT 'a'', NULL' COMMENT 'é', shop INT, id INT, `e``mail` VARCHAR(40), born DATE NOT NULL,
          mood ENUM('👍', ' NOT ') CHARSET utf8mb4, token CHAR(36) DEFAULT (UUID()), size INT AS (LENGTH(`e``mail`)), home POINT NOT NULL SRID 0,
          changed TIMESTAMP DEFAULT '2020-01-01' ON UPDATE CURRENT_TIMESTAMP, PRIMARY KEY (shop, id)) COLLATE utf8mb4_bin
        """,
        "INSERT INTO people (title, shop, id, `e``mail`, born, mood, home) VALUES ('Dr', 1, 1, 'ä@b', '2000-01-01', '👍', POINT(1, 2)), ('', 2, 1, NULL, '2001-01-01', NULL, POINT(3, 4))",
        "CREATE TABLE keyless (a INT, b INT)");
    String all = "SELECT *, ST_AsText(home) AS home FROM rentals.people WHERE id = 1 ORDER BY shop";
    var original = unit.rows(all);
    MysqlRecoveryCalls recovery = export("rentals", "people", "keyless");
    rentals.run(
        "USE rentals",
        "ALTER TABLE people DROP title, DROP size, DROP `e``mail`, DROP born, DROP mood, DROP token, DROP home, DEFAULT CHARSET latin1",
        "INSERT INTO people (shop, id) VALUES (1, 2)",
        "ALTER TABLE keyless DROP b");

    RecoveredData data = recovery.recover(unit);
    followAdvice(data);

    assertThat(String.join("\n", data.notes()))
        .contains("keyless lacks these columns of its copy: b. The two tables share no primary key")
        .contains("Newer rows have no value for born, token, home");
    assertThat(unit.rows(all).toString()).isEqualTo(original.toString());
    assertThat(unit.value("SELECT title FROM rentals.people WHERE id = 2")).isEqualTo("a', NULL");
    assertThat(unit.value("SELECT COLLATION(`e``mail`) FROM rentals.people"))
        .isEqualTo("utf8mb4_bin");
  }

  @Test
  void theSqlInANoteRepairsTheLiveTable() throws IOException {
    rentals.run(
        "USE rentals",
        "CREATE TABLE prices (id INT PRIMARY KEY, name VARCHAR(9), amount DECIMAL(8, 2) NOT NULL, code INT UNIQUE, tags JSON, twice INT AS (id * 2), changed TIMESTAMP DEFAULT '2020-01-01' ON UPDATE CURRENT_TIMESTAMP)",
        "INSERT INTO prices (id, name, amount, code, tags) VALUES (1, 'tea', 1.25, 1, '[1]'), (2, NULL, 2.5, 2, NULL), (3, 'jam', 3, 3, '{}')");
    String all = "SELECT * FROM rentals.prices WHERE id < 9 ORDER BY id";
    var original = unit.rows(all);
    MysqlRecoveryCalls recovery = export("rentals", "prices");
    rentals.run(
        "USE rentals",
        "UPDATE prices SET name = UPPER(name)",
        "ALTER TABLE prices MODIFY amount INT NOT NULL, DROP code",
        "DELETE FROM prices WHERE id = 3",
        "INSERT INTO prices (id, amount) VALUES (9, 9)");

    RecoveredData data = recovery.recover(unit);
    followAdvice(data);

    assertThat(String.join("\n", data.notes()))
        .contains("code (unique)", "another type for amount", "in 2 rows", "lacks 1 row");
    assertThat(unit.rows(all)).isEqualTo(original);
    assertThat(unit.value("SELECT amount FROM rentals.prices WHERE id = 9")).isEqualTo("9.00");
  }

  @Test
  void theSqlInTheNotesPutsParentsBackBeforeTheirChildren() throws IOException {
    rentals.run(
        "USE rentals",
        "CREATE TABLE parent (id INT PRIMARY KEY) SELECT 1 AS id",
        "CREATE TABLE child (id INT PRIMARY KEY, FOREIGN KEY (id) REFERENCES parent (id) ON DELETE CASCADE)",
        "INSERT INTO child VALUES (1)");
    MysqlRecoveryCalls recovery = export("rentals", "child", "parent");
    rentals.run("DELETE FROM rentals.parent");

    followAdvice(recovery.recover(unit));

    assertThat(unit.rows("TABLE rentals.child")).hasSize(1);
  }

  @Test
  void manyTablesGetDistinctNamesAndFewNotes() {
    List<String> names =
        Stream.concat(Stream.of("t1_recovered"), IntStream.range(0, 30).mapToObj(n -> "t" + n))
            .toList();
    rentals.run(
        names.stream()
            .map(
                "CREATE TABLE rentals.%s (id INT PRIMARY KEY, CHECK (id > 0), FOREIGN KEY (id) REFERENCES rentals.customer (id))"
                    ::formatted)
            .toArray(String[]::new));
    MysqlRecoveryCalls recovery = export("rentals", names.toArray(String[]::new));
    unit.run("DROP TABLE rentals.t1_recovered");

    RecoveredData data = recovery.recover(unit);

    assertThat(data.tables())
        .hasSize(31)
        .contains(table("t1_recovered", 0), table("t1_recovered_2", 0));
    assertThat(String.join("\n", data.notes()))
        .contains("30 tables", "and 20 more")
        .hasSizeLessThan(2500);
  }

  @Test
  void aTablesCopyIsInert() {
    MysqlRecoveryCalls recovery = export("rentals", "rental");
    unit.run("CREATE VIEW rentals.rental_recovered AS SELECT 1");

    RecoveredData data = recovery.recover(unit);

    assertThat(data.tables()).containsExactly(table("rental_recovered_2", 3));
    assertThat(String.join("\n", data.notes()))
        .contains("audited", "paid", "renewal", "rental_ibfk_1", "rental_chk_1_recovered")
        .contains("into rental, these triggers can change them or other tables: audited.");
    rentals.run(
        "DELETE FROM rentals.customer WHERE id = 3",
        "INSERT INTO rentals.rental_recovered_2 (customer) VALUES (9)");
    assertThat(unit.rows("TABLE rentals.rental_recovered_2")).hasSize(4);
    assertThat(unit.rows("TABLE rentals.audit")).hasSize(3);
  }

  @Test
  void aDatabasesCopyUsesItsOwnTablesAndRunsNoEvent() {
    rentals.run(
        "USE rentals",
        "CREATE EVENT cleanup ON SCHEDULE EVERY 1 DAY STARTS '2037-01-01' DO DELETE FROM rentals.audit",
        "CREATE TABLE gone (id INT)",
        "CREATE VIEW broken AS SELECT id FROM gone",
        "DROP TABLE gone");

    RecoveredData data = export("rentals").recover(unit);

    assertThat(data.database()).isEqualTo("rentals_recovered");
    assertThat(data.tables())
        .containsExactly(
            table("audit", 3), table("customer", 3), table("payment", 2), table("rental", 3));
    assertThat(String.join("\n", data.notes()))
        .contains("audited", "view broken is not restored", "refer to database rentals: cleanup");
    assertThat(unit.rows("SHOW EVENTS FROM rentals_recovered WHERE status = 'DISABLED'"))
        .hasSize(1);
    rentals.run("DROP DATABASE rentals", "DELETE FROM rentals_recovered.customer WHERE id = 3");
    assertThat(unit.value("SELECT GROUP_CONCAT(n) FROM rentals_recovered.listing"))
        .isEqualTo("2,2");
    unit.run("DROP DATABASE rentals_recovered");
  }

  @Test
  void namesAndTextsStayText() {
    String database = "-d`b'; {d ü} %s";
    String name = "t\"?`;\n\\! x $1 {fn y}" + "n".repeat(43) + "\\";
    String table = Sql.quoted(database, name);
    String column = Sql.quoted(",\n  CONSTRAINT `a` FOREIGN KEY ' %d\\");
    rentals.run(
        "CREATE DATABASE " + Sql.quoted(database),
        "CREATE TABLE %s (%s INT PRIMARY KEY COMMENT '`', CONSTRAINT `k,\n'` FOREIGN KEY (%2$s) REFERENCES rentals.customer (id), CONSTRAINT `c``é` CHECK (1 > 0))"
            .formatted(table, column),
        "INSERT INTO %s VALUES (1)".formatted(table),
        "CREATE TRIGGER %s BEFORE INSERT ON %s FOR EACH ROW SET @x = ';\nDELIMITER ;'"
            .formatted(Sql.quoted(database, "é ON `x` FOR EACH ROW"), table));
    var original = unit.rows("SHOW CREATE TABLE " + table);

    assertThat(dropAndRecover(database, name).notes()).isEmpty();

    assertThat(unit.rows("SHOW CREATE TABLE " + table)).isEqualTo(original);
    assertThat(unit.value("SHOW TRIGGERS FROM " + Sql.quoted(database)))
        .isEqualTo("é ON `x` FOR EACH ROW");
    assertThat(export(database, name).recover(unit).tables())
        .containsExactly(table(name.substring(0, 54) + "_recovered", 1));
    unit.run("DROP DATABASE " + Sql.quoted(database));
  }

  @Test
  void addingKeysChangesNoDefinitionAndOlderEnginesAndCharacterSetsReturn() {
    rentals.run(
        "USE rentals",
        """
        CREATE TABLE address (id INT PRIMARY KEY, place POINT NOT NULL SRID 0, mood ENUM('👍', '👎') DEFAULT '👎', since DATE DEFAULT '0000-00-00',
          sign VARCHAR(9) DEFAULT (CONCAT('é', '🙂')), marked VARCHAR(20) AS (CONCAT(sign, '🎉')), CHECK (sign <> 'ü'), KEY ((id + 1)), SPATIAL KEY (place),
          FOREIGN KEY (id) REFERENCES customer (id))
        """,
        "CREATE TABLE texts (id INT) ENGINE = MyISAM",
        "INSERT INTO texts VALUES (1)",
        "CREATE TABLE merged (id INT) ENGINE = MERGE UNION = (texts)",
        "SET NAMES latin1",
        "CREATE TRIGGER `é` BEFORE INSERT ON texts FOR EACH ROW SET NEW.id = LENGTH('é')",
        "CREATE VIEW `ü` AS SELECT 'é' AS `ö` FROM texts LIMIT 1");
    var original = unit.rows("SHOW CREATE TABLE rentals.address");
    var view = unit.rows("TABLE rentals.`Ã¼`");
    MysqlRecoveryCalls recovery = export("rentals");
    unit.run("DROP DATABASE rentals");

    assertThat(recovery.recover(unit).notes())
        .singleElement()
        .asString()
        .contains("Table merged is not restored");

    rentals.run(
        "INSERT INTO rentals.address (id, place) VALUES (1, POINT(1, 1))",
        "INSERT INTO rentals.texts VALUES (0)");
    assertThat(unit.value("SELECT CONCAT(mood, marked) FROM rentals.address")).isEqualTo("👎é🙂🎉");
    assertThat(unit.value("SELECT GROUP_CONCAT(id) FROM rentals.texts")).isEqualTo("1,2");
    assertThat(unit.rows("TABLE rentals.`Ã¼`")).isEqualTo(view);
    assertThat(unit.rows("SHOW CREATE TABLE rentals.address")).isEqualTo(original);
  }

  @Test
  void vectorsReturn() {
    assumeTrue(unit.instance().version().at(0) >= 9, "VECTOR needs MySQL 9");
    rentals.run(
        "CREATE TABLE rentals.embedding (id INT PRIMARY KEY, v VECTOR(2))",
        "INSERT INTO rentals.embedding VALUES (1, STRING_TO_VECTOR('[0.1, -2]')), (2, NULL)");
    String all = "SELECT id, HEX(v) FROM rentals.embedding ORDER BY id";
    var original = unit.rows(all);

    dropAndRecover("rentals", "embedding");

    assertThat(unit.rows(all)).isEqualTo(original);
  }

  @Test
  void aRenamedTableKeepsItsTriggerAndKeys() {
    MysqlRecoveryCalls recovery = export("rentals", "rental");
    unit.run("RENAME TABLE rentals.rental TO rentals.old");

    assertThat(String.join("\n", recovery.recover(unit).notes()))
        .contains("audited_recovered", "renewal_recovered", "now refer to table old");
    assertThat(unit.rows("SHOW TRIGGERS FROM rentals")).hasSize(2);
  }

  @Test
  void aMissingDatabaseTablespaceOrDefinerIsNamed() {
    rentals.run(
        "CREATE TABLESPACE shared",
        "ALTER TABLE rentals.audit TABLESPACE shared",
        "CREATE DEFINER = clerk TRIGGER rentals.signed BEFORE INSERT ON rentals.audit FOR EACH ROW DO 1");
    MysqlRecoveryCalls recovery = export("rentals", "audit");
    rentals.run("DROP DATABASE rentals", "DROP TABLESPACE shared", "DROP USER clerk");

    assertThatThrownBy(() -> recovery.recover(unit))
        .hasMessageStartingWith("Refused: Database rentals no longer exists")
        .hasMessageEndingWith("CREATE DATABASE `rentals`");
    unit.run("CREATE DATABASE `rentals`");
    assertThat(String.join("\n", recovery.recover(unit).notes()))
        .contains("tablespace shared", "definer clerk@%");
  }

  @Test
  void aTableIsAbsentOrCompleteWhereverItsLoadStops() {
    var original = rentals.fingerprint();
    MysqlRecoveryCalls recovery = export("rentals", "rental");
    rentals.dropRental();
    for (int statements = 1; !rentals.has("rental"); statements++) {
      var remaining = new AtomicInteger(statements);
      assertThatThrownBy(() -> recovery.load(unit, () -> remaining.getAndDecrement() <= 0))
          .hasMessageContaining("cancelled");
    }

    assertThat(rentals.fingerprint()).isEqualTo(original);
    assertThat(recovery.recover(unit))
        .isEqualTo(new RecoveredData("rentals", List.of(table("rental", 3)), List.of()));
    assertThat(rentals.fingerprint()).isEqualTo(original);
  }

  @Test
  void discardEndsLeftoverSessionsAndUndoesAnUnpublishedLoad() throws SQLException {
    MysqlRecoveryCalls recovery = export("rentals");
    assertThatThrownBy(() ->
            recovery.load(
                unit,
                () -> !unit.rows("SHOW FUNCTION STATUS WHERE db = 'rentals_recovered'").isEmpty()))
        .hasMessageContaining("cancelled");
    try (MysqlSession leftover = unit.admin()) {
      leftover.run("DO GET_LOCK(?, 0)", recovery.staging() + ".rows1");
      leftover.run("LOCK TABLES %s.pending WRITE".formatted(recovery.staging()));
      recovery.discard(unit);
    }
    assertThat(unit.rows("SHOW DATABASES LIKE 'rentals%'")).hasSize(1);
  }

  @Test
  void aDatabaseThatNeedsSeveralRenamesIsFinishedByTheNextAttemptOrTheCleanup() {
    String tables =
        "SELECT GROUP_CONCAT(table_name ORDER BY table_name) FROM information_schema.tables WHERE table_schema = 'large'";
    unit.run("CREATE DATABASE large");
    for (String name : List.of("a", "b", "c", "d", "e")) {
      unit.run("CREATE TABLE large.%s (id INT PRIMARY KEY) SELECT 1 AS id".formatted(name));
    }
    MysqlRecoveryCalls repeated = export("large").withTablesPerStatement(2);
    MysqlRecoveryCalls cancelled = export("large").withTablesPerStatement(2);

    unit.run("DROP DATABASE large");
    assertThatThrownBy(() -> repeated.load(unit, () -> unit.value(tables).startsWith("a,b,u")))
        .hasMessageContaining("cancelled");
    unit.run("CREATE TABLE large.d (id INT)");
    RecoveredData data = repeated.recover(unit);
    assertThat(data.notes())
        .singleElement()
        .asString()
        .startsWith("The table d is now called d_recovered");
    assertThat(data.tables().toString()).contains("d_recovered");
    assertThat(unit.value(tables)).isEqualTo("a,b,c,d,d_recovered,e");

    unit.run("DROP DATABASE large");
    assertThatThrownBy(() -> cancelled.load(unit, () -> unit.value(tables).startsWith("a,b,u")))
        .hasMessageContaining("cancelled");
    cancelled.discard(unit);
    assertThat(unit.value(tables)).isEqualTo("a,b,c,d,e");
    unit.run("DROP DATABASE large");
  }

  @Test
  void aNameThatIsTakenDuringTheLoadIsNotOverwritten() {
    MysqlRecoveryCalls recovery = export("rentals", "audit");
    unit.run("DROP TABLE rentals.audit");
    assertThatThrownBy(() ->
            recovery.load(
                unit,
                () -> {
                  if (rentals.has("upm%")) {
                    unit.run("CREATE TABLE IF NOT EXISTS rentals.audit (id INT)");
                  }
                  return false;
                }))
        .isInstanceOf(PluginException.class)
        .hasMessageContaining("must start again");

    assertThat(recovery.recover(unit).tables()).containsExactly(table("audit_recovered", 3));
    assertThat(unit.rows("TABLE rentals.audit")).isEmpty();
  }

  @Test
  void clientsWriteWhileALongTransactionDelaysTheLoad() throws Exception {
    MysqlRecoveryCalls recovery = export("rentals", "rental");
    rentals.dropRental();
    try (MysqlSession report = unit.admin()) {
      report.within(MysqlUnit.PATIENCE);
      report.run("BEGIN");
      report.rows("TABLE rentals.customer");
      var load = CompletableFuture.supplyAsync(() -> recovery.recover(unit));
      await().until(() -> unit.rows("SHOW PROCESSLIST").toString().contains("metadata lock"));
      unit.run("INSERT INTO rentals.customer VALUES (4)");
      assertThat(rentals.has("rental")).isFalse();
      report.run("COMMIT");
      await()
          .pollInterval(Duration.ofMillis(1))
          .ignoreExceptions()
          .untilAsserted(() -> report.run("INSERT INTO rentals.rental (customer) VALUES (4)"));
      assertThat(load.get(2, TimeUnit.MINUTES).notes()).isEmpty();
    }
    assertThat(unit.value("SELECT GROUP_CONCAT(rental ORDER BY id) FROM rentals.audit"))
        .isEqualTo("1,2,3,50");
  }

  @Test
  void aTemporaryServerExportsEventsButNeverRunsThem() {
    rentals.run(
        "SET PERSIST event_scheduler = ON",
        "CREATE EVENT rentals.cleanup ON SCHEDULE EVERY 1 SECOND DO DO 1");
    unit.stop();
    unit.box().start(unit.lifecycle().start(MysqlRecoveryCalls.asTemporary(unit)));
    await().until(() -> unit.probe().alive());
    assertThat(unit.value("SELECT @@event_scheduler")).isEqualTo("DISABLED");
    unit.run("SET GLOBAL super_read_only = ON");
    MysqlRecoveryCalls recovery = export("rentals");
    unit.stop();
    unit.start();
    rentals.run("DROP DATABASE rentals", "CREATE DATABASE rentals");

    assertThat(recovery.recover(unit).notes())
        .singleElement()
        .asString()
        .contains("event cleanup is disabled");
    assertThat(
            unit.value(
                "SELECT last_executed FROM information_schema.events WHERE event_schema = 'rentals'"))
        .isEmpty();
  }

  private MysqlRecoveryCalls export(String database, String... tables) {
    return MysqlRecoveryCalls.export(unit, store, database, tables);
  }

  private RecoveredData dropAndRecover(String database, String table) {
    MysqlRecoveryCalls recovery = export(database, table);
    rentals.run("SET foreign_key_checks = 0", "DROP TABLE " + Sql.quoted(database, table));
    return recovery.recover(unit);
  }

  private void followAdvice(RecoveredData data) throws IOException {
    String statements =
        data.notes().stream()
            .filter(note -> note.contains("run: "))
            .map(note -> note.split("run: ", 2)[1] + ";\n")
            .collect(Collectors.joining());
    MysqlAwkwardDatabase.runText(
        statements.replace(";;", ";").getBytes(StandardCharsets.UTF_8), unit);
  }

  private static RecoveredData.Table table(String name, long rows) {
    return new RecoveredData.Table(new TableName("", name), rows);
  }
}
