package io.upm.plugin.postgresql.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.host.capability.CapabilityActions;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.it.PostgresAwkwardDatabase;
import io.upm.plugin.postgresql.it.PostgresUnit;
import io.upm.spi.action.RecoveryActions;
import io.upm.spi.capability.RecoveredData;
import io.upm.spi.capability.TableName;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Recovers several tables and whole schemas with one export and one load. */
@Tag("side-by-side")
class PostgresAccidentRecoveryIT extends PostgresRecoveryFixture {
  private static final String TENANT = "\"Ten ant\"";

  @Test
  void tablesReturnTogetherWithTheirKeysAlsoIfAPartitionIsNamedToo() throws Exception {
    createRentals();
    String before = dump();
    PostgresRecoveryCalls recovery =
        exportTables("refund", "payment_all", "payment", "rental", "film");
    asOwner("DROP TABLE film, rental, payment, refund CASCADE");

    RecoveredData data = recovery.loadAndDiscard();

    assertDump(before, data.notes());
    assertThat(data.tables())
        .containsExactly(
            table("film", 2), table("payment", 2), table("refund", 1), table("rental", 2));
    assertThat(data.notes())
        .containsExactly("The function public.label(public.film) was missing, and was recreated.");
  }

  @Test
  void migrationIsUndoneWithATableAndCopiesThatNothingRefersTo() throws Exception {
    asOwner(
        """
        CREATE TABLE "b's" (id serial PRIMARY KEY, email varchar(20) COLLATE "C", size int GENERATED ALWAYS AS (length(email)) STORED, name text);
        CREATE TABLE c (id int PRIMARY KEY, cents int, note text);
        CREATE FUNCTION price(int) RETURNS int RETURN (SELECT cents FROM c WHERE id = $1);
        CREATE TABLE a (id int PRIMARY KEY DEFAULT nextval('"b''s_id_seq"'), c int REFERENCES c, paid int DEFAULT price(1));
        CREATE POLICY known ON a USING (EXISTS (SELECT FROM "b's" WHERE "b's".id = a.id));
        CREATE TABLE keyless (a int REFERENCES a, gone date);
        CREATE VIEW bill AS SELECT a.id, cents FROM a JOIN c ON c.id = a.c;
        INSERT INTO "b's" (email) VALUES ('x@y'), ('z'); INSERT INTO c VALUES (1, 5); INSERT INTO a (c) VALUES (1)
        """);
    String before = dump("--schema-only", "--table=public.a", "--table=public.bill");
    PostgresRecoveryCalls recovery = exportTables("a", "b's", "c", "keyless");
    asOwner(
        "DROP TABLE a CASCADE; DROP FUNCTION price; ALTER TABLE \"b's\" DROP size, DROP email; ALTER TABLE keyless DROP gone; UPDATE c SET cents = 0");

    RecoveredData data = recovery.load();

    assertThat(recovery.loadAndDiscard()).as("a repeated load").isEqualTo(data);
    assertThat(data.tables())
        .containsExactly(
            table("a", 1),
            table("b's_recovered", 2),
            table("c_recovered", 1),
            table("keyless_recovered", 0));
    assertThat(data.notes())
        .satisfiesExactly(
            note -> assertThat(note).contains("3 tables", "public.c_recovered"),
            note -> assertThat(note).contains("email (character varying(20)), size (integer)"),
            note -> assertThat(note).contains("other values in 1 of its rows, in: cents."),
            note -> assertThat(note).contains("gone (date)", "no primary key"),
            note -> assertThat(note).contains("function public.price(integer) was missing"));
    asOwner(data.notes().get(1).split("run: ", -1)[1]);
    assertThat(value("SELECT string_agg(email || size, ',' ORDER BY id) FROM public.\"b's\""))
        .isEqualTo("x@y3,z1");
    // Without CASCADE, this fails if anything refers to a copy.
    asOwner("DROP TABLE \"b's_recovered\", c_recovered, keyless_recovered");
    assertThat(dump("--schema-only", "--table=public.a", "--table=public.bill")).isEqualTo(before);
    assertThat(
            value(
                "SELECT string_agg(conname, ',' ORDER BY conname) FROM pg_constraint WHERE contype = 'f' AND convalidated"))
        .isEqualTo("a_c_fkey,keyless_a_fkey");
  }

  @Test
  void notesSqlRepairsLostRowsValuesTypesAndColumnsInTheirOrder() throws Exception {
    asOwner(
        """
        CREATE TABLE tracks (id int GENERATED ALWAYS AS IDENTITY PRIMARY KEY, price numeric(9, 2), tags json, code text NOT NULL DEFAULT 'x' UNIQUE CHECK (code <> ''));
        CREATE INDEX by_code ON tracks (lower(code)); CREATE TABLE lines (id int PRIMARY KEY, track int REFERENCES tracks);
        INSERT INTO tracks (price, tags, code) VALUES (0.99, '{}', 'a'), (1.49, NULL, 'b'), (2, '[]', 'c'); INSERT INTO lines VALUES (1, 1), (2, 3)
        """);
    asSuperuser("CREATE TABLE fine (id int PRIMARY KEY, n int); INSERT INTO fine VALUES (1, NULL)");
    String before = dump();
    PostgresRecoveryCalls recovery = exportTables("fine", "lines", "tracks");
    asOwner("DELETE FROM lines WHERE id = 2; DELETE FROM tracks WHERE id = 3");
    asOwner(
        "ALTER TABLE tracks ALTER price TYPE int, DROP code; UPDATE tracks SET tags = '1' WHERE id = 2");

    List<String> notes = recovery.loadAndDiscard().notes();

    assertThat(notes)
        .hasSize(4)
        .endsWith("These live tables have all rows and values of their copies: public.fine.");
    assertThat(notes.get(1))
        .contains(
            "code (text)",
            "price (integer, was numeric(9,2))",
            "lacks 1 of",
            "2 of its rows, in: price, tags.",
            "also reverts");
    asOwner(notes.get(1).split("run: ", -1)[1]);
    asOwner(notes.get(2).split("run: ", -1)[1]);
    asSuperuser(
        "DROP TABLE fine_recovered, lines_recovered, tracks_recovered; CLUSTER tracks USING tracks_pkey; ALTER TABLE tracks SET WITHOUT CLUSTER");
    assertDump(before, notes);
  }

  @Test
  void copyOfAPartitionedTableNamesTheLostPartitionAndReturnsALostColumn() throws Exception {
    createRentals();
    PostgresRecoveryCalls recovery = exportTables("payment_old", "payment");
    asOwner("DROP TABLE payment_old CASCADE; ALTER TABLE payment DROP rental");

    RecoveredData data = recovery.loadAndDiscard();

    assertThat(data.tables()).containsExactly(table("payment_recovered", 2));
    assertThat(String.join("\n", data.notes()))
        .contains("table public.payment_old is missing", "refund_payment_paid_fkey");
    asOwner(data.notes().get(1).split("run: ", -1)[1]);
    assertThat(value("SELECT rental FROM public.payment")).isEqualTo("6");
  }

  @Test
  void ownersCodeReachesNeitherTheRowsNorThePrivilegesOfAnotherOwner() throws Exception {
    asSuperuser(
        """
        GRANT CREATE ON SCHEMA public TO clerk, trainee; SET ROLE clerk;
        CREATE TABLE limits AS SELECT 9 AS n; CREATE FUNCTION allowed(int) RETURNS boolean LANGUAGE sql AS 'SELECT $1 < n FROM public.limits';
        CREATE DOMAIN small AS int CHECK (allowed(VALUE)); CREATE TABLE pay (n small PRIMARY KEY); INSERT INTO pay VALUES (1); GRANT REFERENCES ON pay TO trainee;
        SET ROLE trainee;
        CREATE FUNCTION readable() RETURNS bigint IMMUTABLE LANGUAGE sql AS
          $$SELECT count(*) FROM pg_class WHERE relkind = 'r' AND oid >= 16384 AND has_table_privilege(session_user, oid, 'SELECT')$$;
        CREATE TABLE seen (n int REFERENCES pay, tables bigint GENERATED ALWAYS AS (readable()) STORED); INSERT INTO seen VALUES (1)
        """);
    PostgresRecoveryCalls recovery = exportTables("pay", "seen");
    asSuperuser("DROP TABLE pay, seen");

    assertThat(recovery.loadAndDiscard().notes()).isEmpty();

    assertThat(value("SELECT tables FROM public.seen")).as("only its own table").isEqualTo("1");
  }

  @Test
  void droppedSchemaReturnsWithEverything() throws Exception {
    runScript("tenant");
    asSuperuser(
        """
        CREATE EXTENSION citext SCHEMA "Ten ant"; CREATE FUNCTION "Ten ant".absolute(int) RETURNS int LANGUAGE internal AS 'int4abs';
        CREATE FUNCTION "Ten ant".quiet() RETURNS int SET log_statement = none SET app.tenant = 'a' RETURN 1;
        CREATE AGGREGATE "Ten ant".mean (numeric) (sfunc = numeric_avg_accum, stype = internal, finalfunc = numeric_avg)
        """);
    String before = dump();
    PostgresRecoveryCalls recovery = exportSchemas(TENANT);
    asSuperuser("DROP SCHEMA %s CASCADE".formatted(TENANT));

    RecoveredData data = recovery.load();

    assertThat(recovery.loadAndDiscard()).as("a repeated load").isEqualTo(data);
    assertDump(before, data.notes());
    assertThat(data.notes())
        .containsExactly(
            "The schema Ten ant was missing, and was recreated.",
            "The function public.cheer(\"Ten ant\".mood) was missing, and was recreated.",
            "The view public.report was missing, and was recreated.");
    assertThat(value("SELECT label || total FROM public.report")).isEqualTo("glad1");
  }

  @Test
  void schemasReturnWithoutTablesAndWithPartitions() throws Exception {
    createRentals();
    asOwner(
        "CREATE SCHEMA empty; CREATE SCHEMA code; CREATE FUNCTION code.one() RETURNS int RETURN 1");
    String before = dump();
    PostgresRecoveryCalls withoutTables = exportSchemas("empty", "code");
    PostgresRecoveryCalls withTables = exportSchemas("public");
    asOwner("DROP SCHEMA empty, code, public CASCADE");

    assertThat(withoutTables.loadAndDiscard().tables()).isEmpty();
    List<String> notes = withTables.loadAndDiscard().notes();

    assertDump(before, notes);
    assertThat(notes).containsExactly("The schema public was missing, and was recreated.");
  }

  @Test
  void existingSchemaKeepsWhatItHasAndTheNotesNameAllThatIsMissing() throws Exception {
    runScript("tenant");
    asOwner(
        """
        CREATE OPERATOR "Ten ant".<+> (function = int4pl, leftarg = int, rightarg = int);
        CREATE TABLE diary (day date, m "Ten ant".mood, ticket int DEFAULT nextval('"Ten ant".tickets'))
        """);
    PostgresRecoveryCalls recovery = exportSchemas(TENANT);
    asOwner(
        "DROP SCHEMA %1$s CASCADE; CREATE SCHEMA %1$s; CREATE SEQUENCE %1$s.tickets START 100"
            .formatted(TENANT));

    String notes = String.join("\n", recovery.loadAndDiscard().notes());

    assertThat(notes)
        .contains(
            "column m of table public.diary is missing",
            "default value for column ticket of table public.diary",
            "operator \"Ten ant\".<+>",
            "default privileges on new relations",
            "access list of schema")
        .doesNotContain("tickets");
    assertThat(value("SELECT nextval('\"Ten ant\".tickets')")).isEqualTo("100");
    assertThat(value("SELECT has_schema_privilege('clerk', 'Ten ant', 'USAGE')")).isEqualTo("f");
    assertThat(value("SELECT label || total FROM public.report")).isEqualTo("glad1");
  }

  @Test
  void awkwardSchemasReturnWithoutOwnersCodeAsSuperuser() throws Exception {
    database = "awkward";
    for (String script : List.of("create", "constants", "privileged")) {
      PostgresAwkwardDatabase.run(script, unit);
    }
    PostgresRecoveryCalls recovery = exportSchemas("Odd schema", "closed", "public");
    asSuperuser("DROP SCHEMA \"Odd schema\", closed, public CASCADE");

    RecoveredData data = recovery.loadAndDiscard();
    assertThat(data.tables())
        .contains(new RecoveredData.Table(new TableName("Odd schema", "sales"), 2));
    assertThat(String.join("\n", data.notes()))
        .contains(
            "foreign table closed.remote", "event trigger noting_ddl", "text search configuration");
    assertThat(exportTables("watched", "folded").loadAndDiscard().notes())
        .anyMatch(note -> note.contains("have all rows"));
    PostgresAwkwardDatabase.assertNoCodeRanAsSuperuser(unit);
  }

  /** {@code -Dupm.recovery.tables=2000} shows whether the time is linear. */
  @Test
  void manyTablesReturnAndTheirCopiesGetFewNotes() throws Exception {
    int count = Integer.getInteger("upm.recovery.tables", 40);
    asSuperuser("CREATE SCHEMA many; CREATE TABLE many.t0 (id int PRIMARY KEY)");
    forEach(
        count,
        "CREATE TABLE many.t%1$d (id int PRIMARY KEY, name text, other int REFERENCES many.t%2$d); INSERT INTO many.t%1$d VALUES (1); GRANT SELECT ON many.t%1$d TO clerk; CREATE VIEW many.v%1$d AS TABLE many.t%1$d");
    PostgresRecoveryCalls dropped = exportSchemas("many");
    PostgresRecoveryCalls copied = exportSchemas("many");
    forEach(count, "DROP TABLE many.t%1$d CASCADE");
    asSuperuser("DROP SCHEMA many CASCADE");

    assertThat(dropped.loadAndDiscard().notes()).hasSize(1);
    assertThat(value("SELECT count(*) FROM pg_constraint WHERE contype = 'f' AND convalidated"))
        .isEqualTo(Integer.toString(count));

    forEach(count, "REVOKE ALL ON many.t%1$d FROM clerk");
    RecoveredData copies = copied.loadAndDiscard();
    assertThat(copies.tableCount()).isEqualTo(count + 1);
    assertThat(copies.notes()).hasSize(5).allMatch(note -> note.length() < 11_000);
  }

  @Test
  void loadThatNeedsMoreLocksNamesAValueThatWorks() throws Exception {
    PostgresUnit primary = bench.unit();
    primary
        .parameters()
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
    primary.start().sql("CREATE ROLE shopkeeper", "CREATE DATABASE \"%s\"".formatted(database));
    asOwner("CREATE SCHEMA many");
    forEach(50, "CREATE TABLE many.t%1$d (id serial PRIMARY KEY, name text UNIQUE)");
    PostgresRecoveryCalls recovery =
        new PostgresRecoveryCalls(bench, primary, database, null)
            .withSchemas(List.of("many"))
            .exportFrom(unit);

    String refusal = recovery.refusalOfLoad();

    assertThat(refusal).contains("needs 200 locks");
    primary.stop();
    primary
        .parameters()
        .put(
            "max_locks_per_transaction",
            refusal.replaceFirst(".*max_locks_per_transaction to (\\d+).*", "$1"));
    primary.start();
    assertThat(recovery.loadAndDiscard().tables()).hasSize(50);
  }

  @Test
  void restorePointIsOnDiskWhenItsActionReturns() throws Exception {
    asSuperuser("CREATE EXTENSION pg_walinspect");
    String start = value("SELECT pg_current_wal_flush_lsn()");

    unit.run(
        RecoveryActions.CREATE_RESTORE_POINT,
        new CapabilityActions.RestorePointName("before-migration"));

    assertThat(
            value(
                "SELECT description FROM public.pg_get_wal_records_info('%s', pg_current_wal_flush_lsn()) WHERE record_type = 'RESTORE_POINT'"
                    .formatted(start)))
        .contains("before-migration");
  }

  /** Runs statements with each number and half of it, in transactions that need few locks. */
  private void forEach(int count, String statements) throws SQLException {
    try (PostgresSession session = unit.session(database)) {
      session.within(Duration.ofMinutes(10));
      session.run("SET synchronous_commit = off");
      for (int number = 1; number <= count; number++) {
        session.rowsOfEach(statements.formatted(number, number / 2));
      }
    }
  }

  private PostgresRecoveryCalls exportTables(String... tables) {
    return new PostgresRecoveryCalls(bench, unit, database, null)
        .withTables(List.of(tables))
        .exportFrom(unit);
  }

  private PostgresRecoveryCalls exportSchemas(String... schemas) {
    return new PostgresRecoveryCalls(bench, unit, database, null)
        .withSchemas(List.of(schemas))
        .exportFrom(unit);
  }
}
