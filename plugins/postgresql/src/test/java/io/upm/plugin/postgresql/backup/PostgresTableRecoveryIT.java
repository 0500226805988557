package io.upm.plugin.postgresql.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.client.Quoted;
import io.upm.plugin.postgresql.it.PostgresAwkwardDatabase;
import io.upm.plugin.postgresql.it.PostgresUnit;
import io.upm.spi.PluginException;
import io.upm.spi.capability.RecoveredData;
import io.upm.spi.capability.TableName;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Recovers one table or database at a time. */
@Tag("side-by-side")
class PostgresTableRecoveryIT extends PostgresRecoveryFixture {
  /** A load of this table waits while another session has the advisory lock 1. */
  private static final String GATED =
      """
      CREATE FUNCTION gate(int) RETURNS int IMMUTABLE LANGUAGE plpgsql AS 'BEGIN PERFORM pg_advisory_xact_lock_shared(1); RETURN $1; END';
      CREATE TABLE items (id int PRIMARY KEY); CREATE INDEX ON items (gate(id)); INSERT INTO items VALUES (1), (2);
      CREATE TABLE orders (item int REFERENCES items)
      """;

  @Test
  void awkwardTablesAndTheirDatabaseReturnWithoutOwnersCodeAsSuperuser() throws Exception {
    database = "awkward";
    for (String script : List.of("create", "constants", "privileged")) {
      PostgresAwkwardDatabase.run(script, unit);
    }
    List<String> fingerprint = PostgresAwkwardDatabase.run("fingerprint", unit);
    PostgresRecoveryCalls whole = export(null);
    var tables =
        List.of(
            "\"all \"\"types\"\"?\"", "history", "sales", "keyless", "watched", "folded", "split");
    List<PostgresRecoveryCalls> recoveries = tables.stream().map(this::export).toList();
    asSuperuser(
        "DROP PUBLICATION some_rows; DROP TABLE closed.größe, closed.typed CASCADE; DROP CAST (vote AS int)");
    String before = dump();
    asSuperuser(
        "DROP TABLE %s CASCADE; DROP TYPE vote, pair, span; DROP COLLATION bytewise; DROP FUNCTION doubled, noting"
            .formatted(String.join(", ", tables)));

    List<String> notes =
        recoveries.stream().flatMap(one -> one.loadAndDiscard().notes().stream()).toList();

    asSuperuser("REFRESH MATERIALIZED VIEW monthly; REFRESH MATERIALIZED VIEW watching");
    assertDump(before, notes);
    assertThat(String.join("\n", notes))
        .contains(
            "monthly",
            "publication some_rows",
            "größe_name_fkey",
            "type \"Odd schema\".vote was missing");
    for (String child : List.of("heir", "early", "split_rest")) {
      assertReturnsUnchanged(child);
    }

    unit.sql("DROP DATABASE awkward");
    // An interrupted attempt leaves such a database.
    unit.sql("CREATE DATABASE " + whole.stagingName());
    RecoveredData data = whole.load();
    assertThat(whole.loadAndDiscard()).isEqualTo(data);
    assertThat(data.tables())
        .contains(new RecoveredData.Table(new TableName("Odd schema", "sales"), 2));
    assertThat(PostgresAwkwardDatabase.run("fingerprint", unit)).isEqualTo(fingerprint);
    PostgresAwkwardDatabase.assertNoCodeRanAsSuperuser(unit);
  }

  @Test
  void tablesAndPartitionsReturnWithTheirKeysInBothDirections() throws Exception {
    createRentals();
    asSuperuser(
        "ALTER DEFAULT PRIVILEGES FOR ROLE postgres, shopkeeper GRANT ALL ON TABLES TO PUBLIC");
    unit.sql(
        "ALTER DATABASE \"%1$s\" SET DateStyle = 'SQL, DMY'; ALTER DATABASE \"%1$s\" SET IntervalStyle = sql_standard"
            .formatted(database));
    for (String table : List.of("payment_old", "rental", "payment")) {
      assertReturnsUnchanged(table);
    }
  }

  @Test
  void viewsReturnWithTheirOwnersPrivilegesAndTriggers() throws Exception {
    createRentals();
    asOwner(
        """
        CREATE SCHEMA reports; CREATE VIEW reports."Top?" AS SELECT 1 AS id;
        CREATE VIEW mine WITH (security_invoker) AS SELECT * FROM rental WHERE clerk = current_user WITH CHECK OPTION;
        CREATE OR REPLACE VIEW reports."Top?" AS SELECT mine.id, title FROM mine JOIN film ON film.id = mine.film;
        ALTER VIEW mine ALTER film SET DEFAULT 1; GRANT SELECT, UPDATE (film) ON mine TO clerk;
        CREATE TRIGGER touch INSTEAD OF INSERT ON mine FOR EACH ROW EXECUTE FUNCTION touch(); CREATE RULE keep AS ON DELETE TO mine DO INSTEAD NOTHING;
        COMMENT ON VIEW mine IS 'A view.'; COMMENT ON COLUMN mine.id IS 'A column.'; COMMENT ON TRIGGER touch ON mine IS 'A trigger.'
        """);
    asSuperuser(
        "CREATE VIEW audit AS TABLE reports.\"Top?\"; ALTER DEFAULT PRIVILEGES FOR ROLE postgres, shopkeeper GRANT ALL ON TABLES TO PUBLIC");
    assertReturnsUnchanged("rental");
  }

  @Test
  void viewsOverwriteNothingAndWaitForAllTheirTables() throws Exception {
    asOwner(
        """
        CREATE TABLE a AS SELECT 1 AS id; CREATE TABLE b AS TABLE a; CREATE VIEW replaced AS TABLE a;
        CREATE MATERIALIZED VIEW joined AS SELECT * FROM a NATURAL JOIN b; CREATE UNIQUE INDEX ON joined (id)
        """);
    PostgresRecoveryCalls first = export("a");
    PostgresRecoveryCalls second = export("b");
    asOwner("CREATE OR REPLACE VIEW replaced AS SELECT 2 AS id");
    String before = dump();
    asOwner("DROP TABLE a, b CASCADE");

    assertThat(first.loadAndDiscard().notes())
        .filteredOn(note -> note.contains("view"))
        .containsExactly(
            "The materialized view public.joined was not restored: relation \"public.b\" does not exist.");
    List<String> notes = second.load().notes();
    assertThat(second.loadAndDiscard().notes()).hasSize(1).isEqualTo(notes);
    asOwner(notes.getFirst().substring(notes.getFirst().indexOf("REFRESH")));
    assertDump(before, notes);
  }

  @Test
  void viewWhoseIndexCallsAUsersFunctionIsOnlyNamed() throws Exception {
    asOwner(GATED);
    asSuperuser("CREATE MATERIALIZED VIEW kept AS TABLE items; CREATE INDEX ON kept (gate(id))");
    assertThat(recover("items", "DROP TABLE items CASCADE").notes())
        .contains("The materialized view public.kept is missing, and was not restored.");
  }

  @Test
  void ownerCanDumpTheDatabaseDuringALoad() throws Exception {
    asOwner(GATED);
    PostgresRecoveryCalls recovery = export("items");
    asOwner("DROP TABLE items CASCADE");
    try (PostgresSession holder = unit.session(database)) {
      holder.run("SELECT pg_advisory_lock(1)");
      CompletableFuture<RecoveredData> load = loadUntilGate(recovery);
      assertThat(dump("--role=shopkeeper")).containsOnlyOnce("CREATE TABLE");
      holder.run("SELECT pg_advisory_unlock(1)");
      assertThat(load).succeedsWithin(PostgresUnit.PATIENCE);
    } finally {
      recovery.discard();
    }
    assertThat(value("SELECT nspname FROM pg_namespace WHERE nspname ~ 'upm_recovery'")).isEmpty();
  }

  @Test
  void droppedSchemaReturnsTableByTable() throws Exception {
    createRentals();
    String before = dump();
    List<PostgresRecoveryCalls> recoveries =
        Stream.of("rental", "film", "refund", "payment").map(this::export).toList();
    asOwner("DROP SCHEMA public CASCADE");
    List<String> notes =
        recoveries.stream().flatMap(one -> one.loadAndDiscard().notes().stream()).toList();
    assertDump(before, notes);
    assertThat(notes).anyMatch(note -> note.startsWith("The schema public was missing"));
  }

  @Test
  void superusersTablesGetTheirKeysUnlessThatWouldRunAUsersCode() throws Exception {
    asOwner(GATED);
    asSuperuser(
        "CREATE TABLE a (id serial PRIMARY KEY CHECK (id > 0)); CREATE TABLE b (a int REFERENCES a); CREATE TABLE c (item int REFERENCES items)");
    assertReturnsUnchanged("a");
    assertThat(recover("c", "DROP TABLE c").notes())
        .singleElement()
        .asString()
        .contains("c_item_fkey", "as the superuser");
  }

  @Test
  void copyUnderATakenNameIsInert() throws Exception {
    createRentals();
    assertThat(recover("payment", "TRUNCATE payment CASCADE").tables())
        .containsExactly(table("payment_recovered", 2));
    assertThat(recover("rental", "DELETE FROM rental").notes())
        .satisfiesExactly(
            note -> assertThat(note).contains("public.rental_recovered", "no foreign keys"),
            note -> assertThat(note).contains("not repaired", "not compared"),
            note -> assertThat(note).contains("omits grants to clerk, trainee"));
    asOwner("DELETE FROM film");
    assertThat(
            value("SELECT count(*) FROM pg_trigger WHERE tgrelid::regclass::text ~ '_recovered'"))
        .isEqualTo("0");
    asOwner("DROP TABLE film, rental, payment, refund CASCADE");
    assertThat(
            value(
                "SELECT count(*) FROM public.payment_recovered p JOIN public.rental_recovered r ON r.id = rental"))
        .isEqualTo("2");
  }

  @Test
  void copyGivesNoMoreAccessThanTheLiveTable() throws Exception {
    asOwner(
        "CREATE TABLE pay AS SELECT 1 AS n; GRANT ALL ON pay TO clerk, trainee; GRANT SELECT (n) ON pay TO PUBLIC");
    String readers =
        "SELECT coalesce(string_agg(role, ',' ORDER BY role), '') FROM unnest('{clerk,shopkeeper,trainee}'::text[]) role WHERE has_any_column_privilege(role::name, '%s', 'SELECT')";

    RecoveredData revoked = recover("pay", "TRUNCATE pay; REVOKE ALL ON pay FROM trainee, PUBLIC");
    assertThat(value(readers.formatted(revoked.tables().getFirst().name())))
        .isEqualTo("clerk,shopkeeper");
    assertThat(revoked.notes()).anyMatch(note -> note.contains("omits grants to PUBLIC, trainee"));

    RecoveredData guarded = recover("pay", "ALTER TABLE pay ENABLE ROW LEVEL SECURITY");
    assertThat(value(readers.formatted(guarded.tables().getFirst().name())))
        .isEqualTo("shopkeeper");

    RecoveredData given = recover("pay", "ALTER TABLE pay OWNER TO trainee");
    assertThat(value(readers.formatted(given.tables().getFirst().name()))).isEqualTo("trainee");
  }

  @Test
  void copyOfADatabaseAdmitsOnlyItsOwnerUntilTheNoteIsFollowed() throws Exception {
    RecoveredData copy = export(null).loadAndDiscard();
    String clients =
        "SELECT string_agg(role, ',' ORDER BY role) FROM unnest('{clerk,shopkeeper}'::text[]) role WHERE has_database_privilege(role::name, '%s', 'CONNECT')"
            .formatted(copy.database());
    assertThat(value(clients)).isEqualTo("shopkeeper");

    String note =
        copy.notes().stream()
            .filter(one -> one.contains("GRANT CONNECT"))
            .findFirst()
            .orElseThrow();
    asSuperuser(note.substring(note.indexOf("GRANT CONNECT")));

    assertThat(value(clients)).isEqualTo("clerk,shopkeeper");
  }

  @Test
  void copyNamesWhatARecreatedTableLacksAndWarnsOfItsTriggers() throws Exception {
    createRentals();
    asOwner("CREATE VIEW titles AS SELECT title FROM film");
    List<String> notes =
        recover(
                "film",
                "DROP TABLE film CASCADE; CREATE TABLE film (id int PRIMARY KEY, changed date); CREATE TRIGGER stamp BEFORE INSERT ON film FOR EACH ROW EXECUTE FUNCTION touch()")
            .notes();
    assertThat(String.join("\n", notes))
        .contains(
            "view public.titles", "rental_film_fkey", "can change them or other tables: stamp.");

    String key =
        notes.stream().filter(note -> note.contains("film_fkey")).findFirst().orElseThrow();
    asSuperuser(
        "INSERT INTO film SELECT id FROM film_recovered; "
            + key.substring(key.indexOf("ALTER TABLE")));
    assertThat(
            value("SELECT convalidated::int FROM pg_constraint WHERE conname = 'rental_film_fkey'"))
        .isEqualTo("1");
  }

  @Test
  void namesStayTextAndCopiesFitIntoSixtyThreeBytes() throws Exception {
    String start = "a\"';\n\\q :x $$ %s ? --";
    String name = start + "ü".repeat(21);
    asOwner(
        "CREATE SCHEMA %1$s; CREATE TABLE %1$s.%1$s (%1$s serial CONSTRAINT short PRIMARY KEY CONSTRAINT %1$s REFERENCES %1$s.%1$s); INSERT INTO %1$s.%1$s DEFAULT VALUES"
            .formatted(Quoted.identifier(name)));
    String typed = new TableName(name, name).toString();
    assertReturnsUnchanged(typed);
    for (String end : List.of("ü_recovered", "_recovered_2")) {
      assertThat(export(typed).loadAndDiscard().tables())
          .containsExactly(
              new RecoveredData.Table(new TableName(name, start + "ü".repeat(15) + end), 1));
    }
  }

  @Test
  void violatedKeysKeepAllRowsAndTheNotesRepairThem() throws Exception {
    createRentals();
    RecoveredData data =
        recover(
            "rental",
            "DROP TABLE rental CASCADE; DELETE FROM film WHERE id = 2; UPDATE payment SET rental = 9 WHERE id = 1");
    assertThat(value("SELECT count(*) FROM public.rental")).isEqualTo("2");
    assertThat(data.notes()).hasSize(3);
    asOwner("UPDATE rental SET film = 1; UPDATE payment SET rental = 5");
    for (String note : data.notes()) {
      asOwner(note.substring(note.indexOf("ALTER TABLE")));
    }
    assertThat(
            value(
                "SELECT count(*) FROM pg_constraint WHERE contype = 'f' AND convalidated AND conparentid = 0"))
        .isEqualTo("3");
  }

  @Test
  void partitionStaysDetachedWhileTheDefaultPartitionHasRowsOfItsRange() throws Exception {
    createRentals();
    String note =
        recover(
                "payment_old",
                "DROP TABLE payment_old CASCADE; INSERT INTO payment (paid) VALUES ('2020-01-01')")
            .notes()
            .getFirst();
    asOwner(
        "DELETE FROM payment WHERE paid = '2020-01-01'; "
            + note.substring(note.indexOf("ALTER TABLE")));
    assertThat(value("SELECT count(*) FROM public.payment")).isEqualTo("2");
  }

  @Test
  void checkMayReadOtherTablesByShortNamesInAnotherEncoding() throws Exception {
    database = "latin";
    unit.sql(
        "CREATE DATABASE latin OWNER shopkeeper TEMPLATE template0 ENCODING LATIN1 LOCALE 'C' LOCALE_PROVIDER libc");
    // The tests read the log as UTF-8.
    unit.sql("ALTER DATABASE latin SET log_min_messages = panic");
    asOwner(
        """
        CREATE TABLE sizes AS SELECT 'groß'; CREATE FUNCTION known(text) RETURNS boolean LANGUAGE sql AS 'SELECT $1 IN (TABLE sizes)';
        CREATE DOMAIN size AS text CHECK (known(VALUE)); CREATE TABLE größe (s size CHECK (known(s)), n int); INSERT INTO größe VALUES ('groß')
        """);
    if (unit.instance().version().at(0) >= 18) {
      asOwner(
          "ALTER TABLE größe ADD twice int GENERATED ALWAYS AS (2 * n), ADD NOT NULL n NOT VALID, ADD CHECK (false) NOT ENFORCED");
    }
    assertReturnsUnchanged("größe");
  }

  @Test
  void missingRolesAndPoliciesNeverWidenAccess() throws Exception {
    asSuperuser(
        """
        CREATE ROLE author LOGIN; CREATE ROLE guest; CREATE TABLE allowed (id int); CREATE UNLOGGED TABLE t (id int);
        ALTER TABLE t OWNER TO author, ENABLE ROW LEVEL SECURITY; GRANT SELECT ON t TO guest, clerk;
        CREATE POLICY wide ON t USING (true); CREATE POLICY narrow ON t AS RESTRICTIVE USING (id IN (TABLE allowed))
        """);
    assertThat(
            String.join(
                "\n", recover("t", "DROP TABLE t, allowed; DROP ROLE author, guest").notes()))
        .contains(
            "Role author was missing",
            "grant to guest",
            "policy narrow",
            "policy wide",
            "is unlogged");
    assertThat(
            value(
                "SELECT (relrowsecurity, rolname, rolcanlogin, has_table_privilege('clerk', c.oid, 'SELECT'), (SELECT count(*) FROM pg_policy)) FROM pg_class c JOIN pg_roles r ON r.oid = relowner WHERE relname = 't'"))
        .isEqualTo("(t,author,f,t,0)");
  }

  @Test
  void failedLoadLeavesNothingAndItsAdviceWorks() throws Exception {
    asOwner(
        "CREATE TYPE mood AS ENUM ('sad'); CREATE TABLE t AS SELECT 'sad'::mood; CREATE MATERIALIZED VIEW stale AS SELECT 1 / (count(*) - 2) FROM t; INSERT INTO t TABLE t");
    PostgresRecoveryCalls recovery = export("t");
    PostgresRecoveryCalls whole = export(null);
    asOwner("DROP TABLE t CASCADE; ALTER TYPE mood RENAME VALUE 'sad' TO 'glad'");
    String before = dump();
    assertThat(recovery.refusalOfLoad()).contains("invalid input value for enum", "omit --table");
    recovery.discard();
    assertDump(before, List.of());
    RecoveredData copy = whole.loadAndDiscard();
    assertThat(copy.notes()).anyMatch(note -> note.contains("division by zero"));
    assertThat(copy.database()).isEqualTo(database + "_recovered");
    unit.sql(copy.notes().getFirst().split("run: ", -1)[1]);
    assertThat(value("SELECT count(*) FROM public.t")).isEqualTo("2");
  }

  @Test
  void refusesAUsersMarkerAndAMissingDatabase() throws Exception {
    asOwner("CREATE TABLE t ()");
    PostgresRecoveryCalls recovery = export("t");
    asOwner(
        "CREATE SCHEMA %1$s; COMMENT ON SCHEMA %1$s IS 'visible schema public name t as t'"
            .formatted(recovery.stagingName()));
    assertThat(recovery.refusalOfLoad()).contains("already exists");
    unit.sql("DROP DATABASE \"%s\"".formatted(database));
    assertThat(recovery.refusalOfLoad()).contains("no longer exists", "Omit --table");
    recovery.discard();
  }

  @Test
  void interruptedLoadsEndWithOneTableWhileClientsWrite() throws Exception {
    asOwner(GATED);
    String before = dump();
    PostgresRecoveryCalls recovery = export("items");
    asOwner("DROP TABLE items CASCADE");
    try (PostgresSession holder = unit.session(database)) {
      holder.run("SELECT pg_advisory_lock(1); BEGIN; LOCK public.orders IN ROW EXCLUSIVE MODE");
      CompletableFuture<RecoveredData> abandoned = loadUntilGate(recovery);
      assertThat(value("SELECT to_regclass('public.items')")).isEmpty();
      CompletableFuture<RecoveredData> second =
          CompletableFuture.supplyAsync(recovery::load, Thread::startVirtualThread);
      assertThat(abandoned).failsWithin(PostgresUnit.PATIENCE);
      holder.run("SELECT pg_advisory_unlock(1)");
      awaitLockWait("relation = 'public.orders'::regclass");
      // Without the load's lock timeout, this would queue until the holder commits.
      asOwner("INSERT INTO orders VALUES (1); DELETE FROM orders");
      unit.kill();
      assertThat(second)
          .failsWithin(PostgresUnit.PATIENCE)
          .withThrowableThat()
          .withCauseInstanceOf(PluginException.class);
    }
    unit.start();
    assertThat(recovery.loadAndDiscard())
        .isEqualTo(new RecoveredData(database, List.of(table("items", 2)), List.of()));
    assertDump(before, List.of());
  }

  @Test
  void nameThatIsTakenDuringTheLoadIsNotOverwritten() throws Exception {
    asOwner(GATED);
    PostgresRecoveryCalls recovery = export("items");
    asOwner("DROP TABLE items CASCADE");
    try (PostgresSession holder = unit.session(database)) {
      holder.run("SELECT pg_advisory_lock(1)");
      CompletableFuture<RecoveredData> first = loadUntilGate(recovery);
      holder.run("CREATE TABLE public.items ()");
      holder.run("SELECT pg_advisory_unlock(1)");
      assertThat(first)
          .failsWithin(PostgresUnit.PATIENCE)
          .withThrowableThat()
          .withCauseInstanceOf(PluginException.class);
    }
    assertThat(recovery.loadAndDiscard().tables()).containsExactly(table("items_recovered", 2));
  }

  @Test
  void logicalReplicationGetsNoRowOfTheLoad() throws Exception {
    asSuperuser(
        "CREATE TABLE t AS SELECT generate_series(1, 9); CREATE PUBLICATION everything FOR ALL TABLES");
    value("SELECT pg_create_logical_replication_slot('reader', 'pgoutput')");
    assertThat(String.join("\n", recover("t", "DROP TABLE t").notes()))
        .contains("new snapshot", "Publication everything");
    asSuperuser("INSERT INTO t VALUES (10)");
    assertThat(
            value(
                "SELECT string_agg(chr(get_byte(data, 0)), '') FROM pg_logical_slot_get_binary_changes('reader', NULL, NULL, 'proto_version', '1', 'publication_names', 'everything')"))
        .as("begin, relation, insert and commit")
        .isEqualTo("BRIC");
    value("SELECT pg_drop_replication_slot('reader')");
  }

  private CompletableFuture<RecoveredData> loadUntilGate(PostgresRecoveryCalls recovery) {
    CompletableFuture<RecoveredData> load =
        CompletableFuture.supplyAsync(recovery::load, Thread::startVirtualThread);
    awaitLockWait("locktype = 'advisory'");
    return load;
  }

  private void awaitLockWait(String condition) {
    await()
        .atMost(PostgresUnit.PATIENCE)
        .until(() -> !value("SELECT 1 FROM pg_locks WHERE NOT granted AND " + condition).isEmpty());
  }

  private void assertReturnsUnchanged(String table) throws SQLException {
    String before = dump();
    assertThat(recover(table, "DROP TABLE %s CASCADE".formatted(table)).notes())
        .as(table)
        .isEmpty();
    assertDump(before, List.of(table));
  }

  private RecoveredData recover(String table, String accident) throws SQLException {
    PostgresRecoveryCalls recovery = export(table);
    asSuperuser(accident);
    return recovery.loadAndDiscard();
  }
}
