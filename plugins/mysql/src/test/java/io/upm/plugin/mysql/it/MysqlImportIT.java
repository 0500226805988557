package io.upm.plugin.mysql.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.upm.host.capability.CapabilityActions;
import io.upm.plugin.kit.importing.ImportActions;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.event.EnableEvents;
import io.upm.plugin.mysql.event.EventRefresh;
import io.upm.plugin.mysql.importing.MysqlImporter;
import io.upm.plugin.mysql.recovery.RecoveredEvents;
import io.upm.spi.Password;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.capability.ImportParameters;
import io.upm.testkit.engine.LocalImages;
import io.upm.testkit.engine.TestCertificate;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Imports from the oldest series into the newest, with an account that has neither SUPER nor
 * RELOAD.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // set before all tests
class MysqlImportIT {
  private static final String PASSWORD = "s3cr'et\\ \"?#ü";

  private MysqlUnit source;
  private MysqlUnit target;
  private MysqlLoop loop;
  private String ca;
  private boolean trustOwners = true;
  private String lastCreated = "awkward";

  @BeforeAll
  void startServers() throws Exception {
    List<String> images = new LocalImages("mysql").all();
    source =
        MysqlUnit.running(
            MysqlUnit.Plan.of(images.getFirst(), MysqlEngine.STANDALONE, 7).withMemory(768));
    target =
        MysqlUnit.running(
            MysqlUnit.Plan.of(images.getLast(), MysqlEngine.ASYNC, 0).withMemory(768));
    loop = new MysqlLoop(MysqlLoop.spec(MysqlEngine.ASYNC, List.of(target)), "repl secret");
    loop.settle();
    Path folder = source.box().root().resolve("tls");
    TestCertificate.makeFor(source.box().root(), List.of("ip:" + source.box().address()))
        .write(folder);
    source.box().own();
    ca = Files.readString(folder.resolve("tls.crt"));
    source.run(
        "SET GLOBAL ssl_ca = '%1$s/tls.crt', GLOBAL ssl_cert = '%1$s/tls.crt', GLOBAL ssl_key = '%1$s/tls.key'"
            .formatted(folder));
    source.run("ALTER INSTANCE RELOAD TLS");
    try (MysqlSession session = source.admin()) {
      session.run("CREATE USER mover IDENTIFIED BY ?", PASSWORD);
      session.run("GRANT REPLICATION SLAVE, REPLICATION CLIENT, SHOW_ROUTINE ON *.* TO mover");
    }
  }

  @AfterAll
  void stopServers() {
    Stream.of(source, target).filter(Objects::nonNull).forEach(MysqlUnit::close);
  }

  @Test
  void losesNoRowUnderWritesAndARestart() throws Exception {
    create("shop");
    vouchForRoot();
    source.run("CREATE DATABASE other");
    target.run("CREATE DATABASE shop CHARACTER SET latin1");
    assertThat(run("check", "shop").get("omissions")).contains("Accounts", "shop.tick");
    MysqlWriter writer = MysqlWriter.to(List.of(source, target), 10_000);
    try (writer) {
      assertThat(run("start", "shop")).containsEntry("state", "following");
      assertThatThrownBy(() -> target.run("DELETE FROM shop.orders"))
          .rootCause()
          .hasMessageContaining("read only");
      target.kill();
      target.start();
      source.run("CREATE USER stranger");
      source.run("ALTER USER root IDENTIFIED BY 'changed' RETAIN CURRENT PASSWORD");
      source.run("CREATE TABLE other.t (id INT PRIMARY KEY)");
      source.run("CREATE TABLE shop.later (id INT PRIMARY KEY)");
      loop.settle();
      awaitFollowing("shop");
      loop.settle();

      Map<String, String> result = run("cutover", "shop");

      int before = writer.count();
      await().until(() -> writer.count() > before + 10);
      System.out.printf("cutover: %s; longest gap between commits: %s%n", result, writer.gap());
      assertThat(writer.gap()).isLessThan(Duration.ofSeconds(5));
      assertThatThrownBy(() -> source.run("DELETE FROM shop.orders"))
          .rootCause()
          .hasMessageContaining("read only");
      writer.close();
      source.run(result.getOrDefault("unfence", ""));
      source.run("DELETE FROM shop.orders");
    }
    assertThat(
            target.rows("SELECT id FROM shop.orders").stream()
                .map(row -> Integer.valueOf(row.get("id")))
                .collect(Collectors.toSet())
                .containsAll(writer.acknowledged()))
        .isTrue();
    assertThat(target.value("SELECT COUNT(*) FROM shop.audit"))
        .isEqualTo(target.value("SELECT n FROM shop.total"));
    assertThat(target.value("SELECT shop.twice(2)")).isEqualTo("4");
    assertThat(
            target.value(
                "SELECT GROUP_CONCAT(status ORDER BY event_name) FROM information_schema.events WHERE event_schema = 'shop'"))
        .isEqualTo("DISABLED,ENABLED");
    assertThat(target.rows("SELECT 1 FROM mysql.user WHERE user = 'stranger'")).isEmpty();
    assertThatThrownBy(() -> target.session("root", "changed")).isInstanceOf(SQLException.class);
    assertNoTrace("other");
    assertThat(target.box().log()).doesNotContain("s3cr");
  }

  @Test
  void verifiesTheSourceByDefaultAndMissesNoDatabaseOfAWholeServer() throws Exception {
    create("whole");
    vouchForRoot();
    MysqlUnitContext withoutCa = context("");
    assertThatThrownBy(() -> run("check", wholeServer("", null, null), withoutCa))
        .hasMessageContainingAll("TLS handshake", "--ca-file", "--tls require");
    assertThat(run("check", wholeServer("", "require", null), withoutCa).values().get("blockers"))
        .contains("SHOW DATABASES", "--omit other-databases");

    // Other tests have left databases on the source, so the start names this one.
    run("start", wholeServer("whole", "require", null), withoutCa);
    awaitFollowing(wholeServer("", null, null), withoutCa);
    source.run("CREATE DATABASE newcomer");
    source.run("GRANT SHOW DATABASES ON *.* TO mover");
    try {
      assertThatThrownBy(() -> run("cutover", wholeServer("", null, null), withoutCa))
          .hasMessageContainingAll("since the start", "--omit other-databases");
      assertThat(run("compare", wholeServer("", null, "other-databases"), withoutCa).message())
          .contains("checksums match", "omits the databases");
    } finally {
      source.run("REVOKE SHOW DATABASES ON *.* FROM mover");
      run("abort", wholeServer("", null, null), withoutCa);
    }
  }

  private ImportParameters wholeServer(
      String databases, @Nullable String tls, @Nullable String omit) {
    return new ImportParameters(
        "whole",
        source.box().address(),
        source.box().port(),
        "mover",
        databases,
        null,
        tls,
        null,
        null,
        true,
        omit);
  }

  @Test
  void importsTheAwkwardDatabaseExactly() throws Exception {
    lastCreated = "awkward";
    MysqlAwkwardDatabase.run("create", source);
    target.run("CREATE USER awkward_owner");
    source.run(
        "GRANT SELECT, SHOW VIEW, TRIGGER, EVENT, LOCK TABLES, ALTER, EXECUTE ON awkward.* TO mover");
    Map<String, String> findings = run("check", "awkward");
    source.run("GRANT CREATE TEMPORARY TABLES ON awkward.* TO mover");

    vouchForRoot();
    run("start", "awkward");
    MysqlAwkwardDatabase.run("change", source);
    List<String> original = MysqlAwkwardDatabase.fingerprintOfDatabase(source);
    changeRoutinesOfAnotherDatabase("awkward");
    run("cutover", "awkward");

    assertThat(MysqlAwkwardDatabase.fingerprintOfDatabase(target))
        .containsExactlyElementsOf(original);
    assertThat(Stream.of(source, target).map(MysqlAwkwardDatabase::foreignCalls)).containsOnly(0);
    assertThat(findings.get("omissions")).contains("awkward.greet (root@%)");
    assertThat(findings.get("blockers")).contains("awkward.votes.vote", "CREATE TEMPORARY TABLES");
  }

  @Test
  void refusesTheCutoverForAnUnloggedChange() throws Exception {
    create("drift");
    source.run("SET GLOBAL log_bin_trust_function_creators = ON");
    source.run("CREATE FUNCTION drift.untrusted () RETURNS INT RETURN 1");
    String blockers = run("check", "drift").get("blockers");
    target.run("SET GLOBAL log_bin_trust_function_creators = ON");
    source.run("CREATE TABLESPACE general");
    source.run("CREATE TABLE drift.placed (id INT PRIMARY KEY) TABLESPACE general");
    source.run("CREATE PROCEDURE drift.spaced () SELECT 'a b'");
    source.run("CREATE PROCEDURE drift.typed (a INT) DO 1");
    run("start", "drift");
    try (MysqlSession session = source.admin()) {
      session.within(Duration.ofMinutes(3));
      session.run("SET sql_log_bin = 0");
      session.run("CREATE UNIQUE INDEX unlogged ON drift.orders (note(9))");
      assertThatThrownBy(() -> run("cutover", "drift"))
          .hasMessageContaining("drift.orders.unlogged");
      session.run("DROP INDEX unlogged ON drift.orders");
      session.run("UPDATE drift.kinds SET j = JSON_SET(j, '$.a', 2)");
      assertThatThrownBy(() -> run("cutover", "drift")).hasMessageContaining("`drift`.`kinds`");

      session.run("DROP PROCEDURE drift.spaced");
      session.run("DROP PROCEDURE drift.typed");
      session.run("CREATE PROCEDURE drift.spaced () SELECT 'ab'");
      session.run("CREATE PROCEDURE drift.typed (a TEXT) DO 1");
      assertThatThrownBy(() -> run("cutover", "drift"))
          .hasMessageContainingAll("drift.spaced", "drift.typed");
    } finally {
      run("abort", "drift");
    }
    assertThat(blockers).contains("drift.untrusted", "log_bin_trust_function_creators");
  }

  private void changeRoutinesOfAnotherDatabase(String imported) {
    source.run("CREATE DATABASE elsewhere");
    source.run("CREATE PROCEDURE elsewhere.p () DO 1");
    source.run("DROP PROCEDURE elsewhere.p");
    source.run("DROP DATABASE elsewhere");
    awaitFollowing(imported);
  }

  @Test
  void importsFromASourceWithoutGtids() throws Exception {
    create("plain_db");
    vouchForRoot();
    setGtidModes("ON_PERMISSIVE", "OFF_PERMISSIVE", "OFF");
    try {
      run("start", "plain_db");
      changeRoutinesOfAnotherDatabase("plain_db");
      source.run("DROP TRIGGER plain_db.audited");
      source.run("ALTER VIEW plain_db.total AS SELECT plain_db.twice(1)");
      source.run("ALTER EVENT plain_db.idle DO DO 1");
      source.run("FLUSH PRIVILEGES");
      source.run("INSERT INTO plain_db.orders VALUES (9001, 'late')");
      run("cutover", "plain_db");
    } finally {
      setGtidModes("OFF_PERMISSIVE", "ON_PERMISSIVE", "ON");
    }
    assertThat(target.value("SELECT note FROM plain_db.orders WHERE id = 9001")).isEqualTo("late");
  }

  @Test
  void copiesTablesThatTheTargetsRulesWouldChange() throws Exception {
    createWithoutPrograms("ruled");
    trustOwners = false;
    source.run("CREATE TABLE ruled.large (at TIMESTAMP NOT NULL, b LONGBLOB)");
    source.run("INSERT INTO ruled.large VALUES (NOW(), REPEAT('x', 700000))");
    Map<String, Integer> rules =
        Map.of(
            "sql_generate_invisible_primary_key",
            1,
            "sql_require_primary_key",
            1,
            "explicit_defaults_for_timestamp",
            0,
            "autocommit",
            0,
            "max_allowed_packet",
            1 << 20);
    rules.forEach((name, value) -> target.run("SET GLOBAL %s = %d".formatted(name, value)));
    try {
      run("start", "ruled");
      source.run("CREATE TABLESPACE later");
      source.run("CREATE TABLE ruled.later (at TIMESTAMP NOT NULL) TABLESPACE later");
      source.run("INSERT INTO ruled.later VALUES (NOW())");
      // It compares all definitions and rows.
      run("cutover", "ruled");
    } finally {
      rules.keySet().forEach(name -> target.run("SET GLOBAL %s = DEFAULT".formatted(name)));
    }
    assertThat(target.rows("TABLE ruled.kinds")).isNotEmpty();
  }

  @Test
  void refusesGeneratedKeysThatTheSourceHides() throws Exception {
    createWithoutPrograms("hidden");
    try (MysqlSession session = source.admin()) {
      session.run("SET sql_generate_invisible_primary_key = ON");
      session.run("CREATE TABLE hidden.keyless (n INT)");
      session.run("SET GLOBAL show_gipk_in_create_table_and_information_schema = OFF");
      assertThat(run("check", "hidden").get("blockers")).contains("hidden.keyless", "show_gipk");
    } finally {
      source.run("SET GLOBAL show_gipk_in_create_table_and_information_schema = ON");
    }
    assertThat(run("check", "hidden").get("blockers")).isEmpty();
  }

  @Test
  void admitsARefusedDefinerOnceOwnersAreTrusted() throws Exception {
    createWithoutPrograms("trusted");
    trustOwners = false;
    run("start", "trusted");
    source.run("CREATE PROCEDURE trusted.p () DO 1");
    assertThat(run("status", "trusted")).containsEntry("state", "stalled");

    trustOwners = true;

    assertThat(run("status", "trusted")).containsEntry("state", "following");
    assertThat(programsIn("trusted")).isEqualTo("p");
  }

  @Test
  void refusesAnUnsafeCutoverAndAbortsWithoutATrace() throws Exception {
    create("risky");
    run("start", "risky");
    try (MysqlSession open = source.admin()) {
      open.run("BEGIN");
      open.rows("SELECT * FROM risky.kinds");
      assertThatThrownBy(() -> run("cutover", "risky"))
          .hasMessageContainingAll("open transactions", "accepts writes again");
    }
    source.run("INSERT INTO risky.orders VALUES (9001, 'late')");
    target.run("ALTER DATABASE risky READ ONLY = 0");
    target.run("UPDATE risky.orders SET note = 'other' WHERE id = 1");
    assertThatThrownBy(() -> run("cutover", "risky"))
        .hasMessageContaining("`risky`.`orders` (901 rows on both, with different values)");

    run("abort", "risky");
    run("abort", "risky");

    assertNoTrace("risky");
    source.run("DELETE FROM risky.orders");
  }

  @Test
  void namesWhatPreventsAnImportAndChangesNothing() throws Exception {
    create("bad");
    source.run("CREATE TABLE bad.old (a INT) ENGINE = MyISAM");
    source.run("CREATE DEFINER = mover VIEW bad.v AS SELECT 1");
    source.run("REVOKE TRIGGER ON bad.* FROM mover");
    target.run("CREATE DATABASE bad");
    target.run("CREATE TABLE bad.mine (a INT)");

    assertThat(run("check", "bad").get("blockers"))
        .contains("`bad`.`old`", "lacks: mover@%", "Grant it TRIGGER ON `bad`.*", "not empty: bad");
    assertThatThrownBy(() -> run("start", "bad")).hasMessageContaining("can't start");
    assertThatThrownBy(() -> run("check", "typo")).hasMessageContaining("no database \"typo\"");
    run("abort", "bad");

    assertThat(target.value("SELECT COUNT(*) FROM bad.mine")).isEqualTo("0");
  }

  @Test
  void refusesCodeThatWouldGainPrivileges() throws Exception {
    create("coded");
    trustOwners = false;
    try {
      assertThat(run("check", "coded").get("blockers"))
          .contains("coded.tick (root@%)", "--trust-owners");
      source.run("GRANT SELECT ON mysql.* TO mover");
      assertThat(run("check", "coded").get("blockers"))
          .as("root is known to be the source's administrator")
          .isEmpty();
      source.run("REVOKE SELECT ON mysql.* FROM mover");
    } finally {
      trustOwners = true;
    }
    source.run("CREATE PROCEDURE coded.p () SELECT 1 --\1 \\C utf8mb4\n, 2");

    assertThatThrownBy(() -> run("start", "coded")).hasMessageContaining("procedure coded.p");
  }

  @Test
  void holdsBackAPrivilegedDefinerUntilTheSourceVouchesForIt() throws Exception {
    createWithoutPrograms("late");
    Stream.of(source, target).forEach(server -> server.run("CREATE DATABASE neighbour"));
    target.run("CREATE USER clerk");
    trustOwners = false;
    run("start", "late");
    source.run("CREATE PROCEDURE neighbour.p () DO 1");
    source.run("CREATE EVENT neighbour.e ON SCHEDULE EVERY 1 DAY DO DO 1");
    try (MysqlSession client = source.admin()) {
      // An applier ignores the grants on a default database.
      for (String sql :
          List.of(
              "USE neighbour",
              "CREATE DEFINER = clerk PROCEDURE q () DO 1",
              "USE late",
              "CREATE INDEX again ON orders (id)",
              "CREATE USER reporter",
              "GRANT SELECT ON late.* TO reporter",
              "/* audit */ revoke SELECT ON late.* FROM reporter",
              "GRANT SELECT ON orders TO reporter",
              "DROP USER reporter",
              "ANALYZE TABLE orders",
              "CREATE DEFINER = clerk PROCEDURE honest () DO 1",
              "CREATE DEFINER = clerk PROCEDURE gone () DO 1",
              "DROP PROCEDURE gone",
              "CREATE EVENT moved ON SCHEDULE EVERY 1 DAY DO DO 1",
              "ALTER EVENT moved RENAME TO neighbour.moved")) {
        client.run(sql);
      }
    }
    source.run("CREATE PROCEDURE late.p () DO 1");

    Map<String, String> status = run("status", "late");

    assertThat(programsIn("late", "neighbour")).isEqualTo("honest");
    assertThat(status).containsEntry("state", "stalled");
    assertThatThrownBy(() -> run("cutover", "late"))
        .hasMessageContainingAll("root@%", "SELECT ON mysql.*");
    source.run("DELETE FROM late.orders WHERE id = 1");
    vouchForRoot();
    run("cutover", "late");
    assertThat(programsIn("late", "neighbour")).isEqualTo("honest,p");
    target.run("DELETE FROM late.orders");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          byrole | monitor | VIEW byrole.v AS SELECT 1
          dynamic | BACKUP_ADMIN ON *.* | FUNCTION dynamic.f () RETURNS INT NO SQL RETURN 1
          bytable | UPDATE ON mysql.user | TRIGGER bytable.g BEFORE INSERT ON bytable.orders FOR EACH ROW DO 1
          dropper | DROP ON *.* | PROCEDURE dropper.p () DO 1
          """)
  void holdsBackEachKindOfPrivilegeAndObject(String name, String grant, String object)
      throws Exception {
    createWithoutPrograms(name);
    Stream.of(source, target).forEach(server -> server.run("CREATE USER `%s`".formatted(name)));
    target.run("GRANT %s TO `%s`".formatted(grant, name));
    trustOwners = false;
    run("start", name);
    source.run("CREATE DEFINER = `%s` %s".formatted(name, object));

    run("status", name);

    assertThat(programsIn(name)).isEmpty();
    assertThatThrownBy(() -> run("cutover", name)).hasMessageContaining(name + "@%");
    run("abort", name);
    assertThat(run("check", name).get("blockers")).contains("(" + name + "@%)");
    assertNoTrace(name);
  }

  @ParameterizedTest
  @CsvSource({"viewed, VIEW viewed.v AS SELECT 1", "called, PROCEDURE called.p () DO 1"})
  void holdsBackADefinerThatArrivesBetweenTheCheckAndTheCopy(String name, String object)
      throws Exception {
    createWithoutPrograms(name);
    trustOwners = false;
    source.run("CREATE " + object);

    assertThatThrownBy(new MysqlImporter(parameters(name), context())::start)
        .hasMessageContaining("--trust-owners");

    assertThat(
            target.rows(
                "SELECT 1 FROM information_schema.routines WHERE routine_schema = '%s'"
                    .formatted(name)))
        .isEmpty();
  }

  @Test
  void holdsBackEventsUntilTheCutover() throws Exception {
    createWithoutPrograms("timed");
    source.run(
        "CREATE EVENT timed.`ON COMPLETION PRESERVE ENABLE x` ON SCHEDULE EVERY 1 DAY DO DO 1");
    run("start", "timed");
    source.run("CREATE EVENT timed.later ON SCHEDULE EVERY 1 DAY DO DO 1");
    awaitFollowing("timed");
    // The database's owner can replicate this.
    target.run("ALTER DATABASE timed READ ONLY = 0");

    new EnableEvents(new EventRefresh(), RecoveredEvents::findReplicated)
        .run(new EnableEvents.Parameters(null, null, null), context());

    String enabled =
        "SELECT event_name FROM information_schema.events WHERE event_schema = 'timed' AND status = 'ENABLED'";
    assertThat(target.rows(enabled)).isEmpty();
    run("cutover", "timed");
    assertThat(target.rows(enabled)).hasSize(2);
  }

  @AfterEach
  void reset() {
    trustOwners = true;
    source.run("REVOKE IF EXISTS SELECT ON mysql.* FROM mover");
    run("abort", lastCreated);
  }

  /** Lets root's objects pass without --trust-owners, so that the applier is restricted. */
  private void vouchForRoot() {
    trustOwners = false;
    source.run("GRANT SELECT ON mysql.* TO mover");
  }

  private void createWithoutPrograms(String database) throws SQLException {
    create(database);
    Stream.of(
            "TRIGGER %s.audited",
            "VIEW %s.total", "FUNCTION %s.twice", "EVENT %s.tick", "EVENT %s.idle")
        .forEach(object -> source.run("DROP " + object.formatted(database)));
  }

  private String programsIn(String... databases) {
    return target.value(
        """
        SELECT COALESCE(GROUP_CONCAT(name ORDER BY name), '') FROM (
          SELECT routine_schema, routine_name FROM information_schema.routines
          UNION SELECT table_schema, table_name FROM information_schema.views
          UNION SELECT event_schema, event_name FROM information_schema.events
          UNION SELECT trigger_schema, trigger_name FROM information_schema.triggers) o (db, name) WHERE db IN ('%s')
        """
            .formatted(String.join("', '", databases)));
  }

  private void setGtidModes(String... modes) {
    Stream.of(modes).forEach(mode -> source.run("SET GLOBAL gtid_mode = " + mode));
  }

  private void assertNoTrace(String database) {
    assertThat(target.rows("SELECT user FROM mysql.user WHERE user LIKE 'upm.import%'")).isEmpty();
    assertThat(target.rows("SHOW REPLICA STATUS")).isEmpty();
    assertThat(
            target.rows(
                "SHOW DATABASES WHERE `Database` RLIKE 'upm_import|%s'".formatted(database)))
        .isEmpty();
  }

  private void create(String database) throws SQLException {
    lastCreated = database;
    try (MysqlSession session = source.admin()) {
      for (String statement :
          List.of(
              "CREATE DATABASE " + database,
              "USE " + database,
              "GRANT SELECT, SHOW VIEW, TRIGGER, EVENT, LOCK TABLES, ALTER ON %s.* TO mover"
                  .formatted(database),
              "CREATE TABLE orders (id INT PRIMARY KEY, note TEXT)",
              "CREATE TABLE audit (id INT AUTO_INCREMENT PRIMARY KEY, at TIMESTAMP(6) DEFAULT NOW(6))",
              "CREATE TRIGGER audited AFTER INSERT ON orders FOR EACH ROW INSERT INTO audit () VALUES ()",
              "CREATE TABLE kinds (f FLOAT, d DOUBLE, j JSON, b BLOB, t BIT(3), g POINT, l VARCHAR(9) CHARSET latin1, e ENUM('a'))",
              "INSERT INTO kinds VALUES (1.2345678, 0.1, JSON_OBJECT('a', 1.50), x'00ff', 5, POINT(1, 2), 'ü', 'a')",
              "INSERT INTO orders WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 900) SELECT i, i FROM n",
              "CREATE VIEW total AS SELECT COUNT(*) AS n FROM orders",
              "CREATE FUNCTION twice (n INT) RETURNS INT DETERMINISTIC RETURN 2 * n",
              "CREATE EVENT tick ON SCHEDULE EVERY 1 SECOND DO INSERT INTO kinds () VALUES ()",
              "CREATE EVENT idle ON SCHEDULE EVERY 1 SECOND DISABLE DO DELETE FROM orders")) {
        session.run(statement);
      }
    }
  }

  private void awaitFollowing(String database) {
    awaitFollowing(parameters(database), context());
  }

  private void awaitFollowing(ImportParameters parameters, MysqlUnitContext context) {
    await()
        .atMost(Duration.ofMinutes(1))
        .pollInterval(Duration.ofSeconds(1))
        .untilAsserted(() ->
            assertThat(run("status", parameters, context).values())
                .containsEntry("state", "following"));
  }

  private Map<String, String> run(String step, String database) {
    return run(step, parameters(database), context()).values();
  }

  private ActionResult run(String step, ImportParameters parameters, MysqlUnitContext context) {
    @SuppressWarnings("unchecked")
    var action =
        (AgentAction<ImportParameters>)
            CapabilityActions.of(new ImportActions(MysqlImporter::new), MysqlEngine.DESCRIPTOR)
                .stream()
                .filter(one -> one.descriptor().name().equals("import-" + step))
                .findFirst()
                .orElseThrow();
    return action.run(parameters, context);
  }

  private MysqlUnitContext context() {
    return context(ca);
  }

  private MysqlUnitContext context(String ca) {
    return new MysqlUnitContext(target) {
      @Override
      public Optional<Password> secret(String key) {
        return Optional.of(Password.of(key.equals("password") ? PASSWORD : ca));
      }
    };
  }

  private ImportParameters parameters(String database) {
    return new ImportParameters(
        database.replace("_", ""),
        source.box().address(),
        source.box().port(),
        "mover",
        database,
        null,
        null,
        null,
        null,
        trustOwners,
        null);
  }
}
