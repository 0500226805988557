package io.upm.plugin.postgresql.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.upm.plugin.postgresql.activity.PostgresActivity;
import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.client.PostgresPrograms;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.client.Quoted;
import io.upm.plugin.postgresql.it.PostgresAwkwardDatabase;
import io.upm.plugin.postgresql.it.PostgresUnit;
import io.upm.plugin.postgresql.metric.PostgresMetrics;
import io.upm.plugin.postgresql.provision.ApplyPostgresDatabase;
import io.upm.plugin.postgresql.provision.ApplyPostgresUser;
import io.upm.plugin.postgresql.provision.DatabasePrivilege;
import io.upm.plugin.postgresql.provision.DropPostgresUser;
import io.upm.plugin.postgresql.upgrade.PrepareUpgrade;
import io.upm.plugin.postgresql.upgrade.RebuildIndexes;
import io.upm.spi.activity.EngineActivity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the actions on the awkward database, whose owner's functions fail if they can act as the
 * superuser.
 */
@Tag("side-by-side")
@ParameterizedClass(allowZeroInvocations = true)
@MethodSource("images")
@SuppressWarnings("NullAway.Init") // set before all tests
class PostgresOwnerCodeIT {
  private static ObjectStoreFixture bench;
  private static PostgresUnit unit;

  @Parameter String image;

  static List<String> images() {
    return PostgresUnit.IMAGES.oldestUnlessLong();
  }

  @BeforeParameterizedClassInvocation
  static void start(String image, @TempDir Path directory) throws IOException {
    bench = new ObjectStoreFixture(image, directory);
    unit = bench.unit().start();
    for (String script : List.of("create", "constants", "privileged")) {
      PostgresAwkwardDatabase.run(script, unit);
    }
  }

  @AfterParameterizedClassInvocation
  static void stop() {
    try {
      PostgresAwkwardDatabase.assertNoCodeRanAsSuperuser(unit);
    } finally {
      bench.close();
    }
  }

  @Test
  void aRestoredDatabaseHasTheSameDumpAsItsOriginal() throws Exception {
    copy("awkward");

    assertThat(plainDump("awkward_copy")).containsExactlyElementsOf(plainDump("awkward"));
    unit.sql("DROP DATABASE awkward_copy WITH (FORCE)");
    assertNothingIsLeft();
  }

  @Test
  void aCheckThatWritesSeesNoSuperuserAsItsRoleOrLogin() throws SQLException {
    createWithCheck(
        "recording",
        "INSERT INTO public.seen SELECT rolsuper FROM pg_roles WHERE rolname IN (current_user, session_user)");

    copy("recording");

    try (PostgresSession session = unit.session("recording_copy")) {
      assertThat(session.value("SELECT bool_or(is_superuser) FROM public.seen")).isEqualTo("f");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "altering | ALTER TABLE public.seen ADD more int | may not run ALTER TABLE",
        "creating | PERFORM lo_create(0) | has created large object",
        "entering | ALTER ROLE SESSION_USER PASSWORD NULL | has changed the password",
        "calling | PERFORM public.reserved() | permission denied for function reserved",
        "switching | SET ROLE awkward_lead | permission denied to set role"
      })
  void aCheckThatOverstepsStopsTheRestore(String database, String statement, String message)
      throws SQLException {
    createWithCheck(database, statement);

    assertThatThrownBy(() -> copy(database)).hasMessageContaining(message);

    assertNothingIsLeft();
    unit.sql("DROP DATABASE %s WITH (FORCE)".formatted(database));
  }

  @Test
  void theSuperuserCreatesNoForeignTableWithAFileOption() throws Exception {
    createWithCheck(
        "wrapping", "IF current_setting('is_superuser')::bool THEN RAISE 'too privileged'; END IF");
    try (PostgresSession session = unit.session("wrapping")) {
      session.run(
          """
          SET role = none;
          CREATE EXTENSION file_fdw SCHEMA public;
          CREATE SERVER files FOREIGN DATA WRAPPER file_fdw;
          CREATE FOREIGN TABLE public.given () SERVER files OPTIONS (filename '/dev/null');
          ALTER TABLE public.given OWNER TO awkward_owner;
          CREATE FOREIGN DATA WRAPPER lenient;
          CREATE SERVER anywhere FOREIGN DATA WRAPPER lenient;
          GRANT USAGE ON FOREIGN SERVER anywhere TO awkward_owner;
          SET ROLE awkward_owner;
          CREATE DOMAIN public.noted AS text CHECK (public.note());
          CREATE FOREIGN TABLE public.own (a public.noted[] DEFAULT '{a}') SERVER anywhere OPTIONS (program 'true');
          ALTER TABLE public.given ADD a public.noted[] DEFAULT '{a}'
          """);
    }

    copy("wrapping");

    assertThat(plainDump("wrapping_copy")).containsExactlyElementsOf(plainDump("wrapping"));
    try (PostgresSession session = unit.session("wrapping_copy")) {
      assertThat(
              session.value(
                  "SELECT fdwvalidator::regproc FROM pg_foreign_data_wrapper WHERE fdwname = 'file_fdw'"))
          .endsWith("file_fdw_validator");
    }
  }

  @Test
  void aCheckThatChangesItsSessionChangesNoLaterDefinition() throws Exception {
    createWithCheck(
        "setting", "SET search_path = public, pg_catalog; SET standard_conforming_strings = off");
    try (PostgresSession session = unit.session("setting")) {
      session.run(
          "CREATE FUNCTION public.lower(text) RETURNS text IMMUTABLE RETURN $1; CREATE INDEX a ON public.items (lower(name)); CREATE INDEX b ON public.items (name) WHERE name <> '\\'");
    }

    copy("setting");

    assertThat(plainDump("setting_copy")).containsExactlyElementsOf(plainDump("setting"));
  }

  @Test
  void restoresLongDefinitionsAndManyRowsInAnotherEncoding() throws SQLException {
    unit.sql(
        "CREATE DATABASE big TEMPLATE template0 ENCODING LATIN1 LOCALE_PROVIDER libc LOCALE 'C'");
    try (PostgresSession session = unit.session("big")) {
      session.run(
          """
          CREATE TABLE public."é" AS SELECT repeat('x', 1000000) FROM generate_series(1, 60);
          ALTER TABLE public."é" OWNER TO "awkward reader";
          DO $$BEGIN FOR n IN 1..20 LOOP EXECUTE format('CREATE VIEW public.v%s AS SELECT %L', n, repeat('x', 1000000)); END LOOP; END$$
          """);
    }

    copy("big");

    try (PostgresSession session = unit.session("big_copy")) {
      session.run("SET ROLE \"awkward reader\"");
      assertThat(session.value("SELECT count(*) FROM public.\"é\"")).isEqualTo("60");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          column c of table public.t | ALTER TABLE t ADD c int GENERATED ALWAYS AS (f(1)) STORED
          index public.i | CREATE INDEX i ON t (f(coalesce(1, n)))
          index public.i | CREATE INDEX i ON t (f(n + NULL))
          index public.i | CREATE FUNCTION g(int) RETURNS int IMMUTABLE RETURN 1; CREATE INDEX i ON t (f(g(n)))
          index public.i | CREATE FUNCTION g(int) RETURNS int IMMUTABLE LANGUAGE sql AS 'SELECT $1 + public.f(1)'; CREATE INDEX i ON t (g(n))
          index public.i | CREATE FUNCTION g(int, int = f(1)) RETURNS int IMMUTABLE RETURN $1; CREATE INDEX i ON t (g(n))
          view public.v | CREATE VIEW v AS SELECT '{1}'::d[]
          view public.v | CREATE DOMAIN q AS text CHECK (query_to_xml(VALUE, true, true, '') IS NOT NULL); CREATE VIEW v AS SELECT '{SELECT 1}'::q[]
          table public.one | CREATE TABLE p (n d) PARTITION BY LIST (n); CREATE TABLE one PARTITION OF p FOR VALUES IN (1)
          column c of table public.t | ALTER TABLE t ADD c d[] DEFAULT '{1}'; ALTER TABLE t ALTER c DROP DEFAULT
          function public.a( | CREATE AGGREGATE a (d) (sfunc = array_append, stype = d[], initcond = '{1}')
          | CREATE INDEX ON t (f(abs(n) + 1)); ALTER TABLE t ADD CHECK (f(n) > 0), ADD c int DEFAULT f(1); CREATE VIEW v AS SELECT f(1)
          | CREATE DOMAIN e AS text CHECK (VALUE <> ''); CREATE TABLE u (a d DEFAULT 1, b d[] DEFAULT '{}', c e[] DEFAULT '{x}')
          | CREATE EXTENSION unaccent; CREATE FUNCTION plain(text) RETURNS text IMMUTABLE LANGUAGE sql AS 'SELECT public.unaccent($1)'; CREATE INDEX ON t (plain(n::text))
          """)
  void anUpgradeNamesOnlyTheDefinitionsThatRunCode(@Nullable String object, String definition)
      throws SQLException {
    assumeTrue(unit.instance().version().at(0) < 18);

    // The awkward database has enough findings to fill the message.
    unit.sql(
        "ALTER ROLE awkward_owner SUPERUSER",
        "CREATE ROLE author",
        "CREATE DATABASE upgraded OWNER author");
    try (PostgresSession session = unit.session("upgraded")) {
      session.run(
          "SET ROLE author; SET search_path = public; CREATE FUNCTION f(int) RETURNS int IMMUTABLE LANGUAGE plpgsql AS 'BEGIN RETURN $1; END'; CREATE DOMAIN d AS int CHECK (f(VALUE) > 0); CREATE TABLE t (n int); "
              + definition);
      Runnable prepare =
          () -> unit.run("prepare-upgrade", new PrepareUpgrade.Parameters("18.1", null, null));

      if (object == null) {
        prepare.run();
      } else {
        assertThatThrownBy(prepare::run)
            .hasMessageContainingAll(object, "in upgraded", "trustOwners");
      }
    } finally {
      unit.sql(
          "ALTER ROLE awkward_owner NOSUPERUSER",
          "DROP DATABASE upgraded WITH (FORCE)",
          "DROP ROLE author");
    }
  }

  @ParameterizedTest
  @CsvSource({"ALWAYS", "REPLICA"})
  void anOwnersEventTriggerFiresForNoAction(String mode) throws Exception {
    createWithCheck("firing", "NULL");
    try (PostgresSession session = unit.session("firing")) {
      session.run(
          """
          CREATE MATERIALIZED VIEW public.counted AS SELECT count(*) FROM public.items;
          CREATE FUNCTION public.fire() RETURNS event_trigger LANGUAGE plpgsql AS $$BEGIN RAISE 'event trigger ran as superuser %', current_user; END$$;
          SET role = none; CREATE EVENT TRIGGER fire ON ddl_command_start EXECUTE FUNCTION public.fire(); ALTER EVENT TRIGGER fire ENABLE
          """
              + mode);
      var schema =
          new ApplyPostgresDatabase.Parameters(
              "firing",
              new ApplyPostgresDatabase.Options(
                  null, "more", null, null, null, null, null, null, null));

      copy("firing");

      assertThat(plainDump("firing_copy")).containsExactlyElementsOf(plainDump("firing"));
      if (unit.instance().version().at(0) < 17) {
        String advice = "ALTER EVENT TRIGGER fire ENABLE";
        assertThatThrownBy(() -> unit.run("apply-database", schema)).hasMessageContaining(advice);
        session.run(advice);
      }
      unit.run("apply-database", schema);
    } finally {
      unit.sql(
          "DROP DATABASE firing WITH (FORCE)", "DROP DATABASE IF EXISTS firing_copy WITH (FORCE)");
    }
  }

  @Test
  void refusesADumpWhosePropertiesHaveAnotherStatement() throws SQLException {
    unit.sql("CREATE DATABASE forged");
    try (PostgresSession session = unit.session("forged")) {
      // 0.3.0 also found such a function in the owner's schema.
      session.run(
          "CREATE FUNCTION pg_catalog.format(text, text) RETURNS text RETURN 'CREATE ROLE stray;'");

      assertThatThrownBy(() -> copy("forged"))
          .hasMessageContainingAll("a statement that UPM doesn't write", "skipSettings");

      session.run("CREATE TABLE public.kept AS SELECT 7");
      unit.run(
          "restore-database",
          new DumpRestore.Parameters(
              backUp("forged"), bench.endpoint(unit), null, "rescued", null, true),
          bench.context(unit));
      try (PostgresSession rescued = unit.session("rescued")) {
        assertThat(rescued.value("TABLE public.kept")).isEqualTo("7");
      }
      assertThat(unit.value("SELECT to_regrole('stray') IS NULL")).isEqualTo("t");
      assertNothingIsLeft();
    } finally {
      unit.sql("DROP DATABASE forged WITH (FORCE)");
    }
  }

  /** pg_dumpall puts a role's name into a comment, and keeps this kind of line break. */
  @Test
  void aRolesNameAddsNoStatementToTheRestore() {
    String role = Quoted.identifier("x\u2028CREATE ROLE intruder SUPERUSER;\u2028--");
    unit.sql("CREATE ROLE " + role, "ALTER ROLE %s SET work_mem = '5MB'".formatted(role));
    String location = backUp("");
    unit.sql("DROP ROLE " + role);

    unit.run(
        "restore-database",
        new DumpRestore.Parameters(location, bench.endpoint(unit), null, "with_roles", "postgres"),
        bench.context(unit));

    assertThat(unit.value("SELECT to_regrole('intruder') IS NULL")).isEqualTo("t");
    assertThat(unit.value("SELECT rolconfig FROM pg_roles WHERE rolname ~ 'intruder'"))
        .contains("5MB");
    unit.sql("DROP DATABASE with_roles WITH (FORCE)");
  }

  @Test
  void restoresNamesAndPropertiesThatLookLikeCode() throws Exception {
    String text = "a'\"\\'; $$ ? %s {d} $(b) `c` :d --\n\\q é";
    unit.sql("CREATE DATABASE named");
    try (PostgresSession session = unit.session("named")) {
      session.run(
          """
          CREATE ROLE %1$s; GRANT ALL ON DATABASE named TO %1$s WITH GRANT OPTION; COMMENT ON DATABASE named IS %2$s;
          ALTER DATABASE named SET app.note = %2$s; ALTER ROLE %1$s IN DATABASE named SET search_path = %1$s;
          SET ROLE %1$s; CREATE SCHEMA %1$s; CREATE TABLE %1$s.%1$s (%1$s serial PRIMARY KEY); INSERT INTO %1$s.%1$s DEFAULT VALUES;
          CREATE FUNCTION %1$s.%1$s(%1$s text = %2$s) RETURNS int RETURN 1
          """
              .formatted(Quoted.identifier(text), Quoted.literal(text)));
    }

    copy("named");

    assertThat(plainDump("named_copy")).containsExactlyInAnyOrderElementsOf(plainDump("named"));
  }

  @Test
  void rebuildsAndChecksIndexes() {
    assertThat(unit.run("rebuild-indexes", new RebuildIndexes.Parameters()).values())
        .doesNotContainEntry("indexes", "0");
    assertThat(unit.run("check-data", new CheckRelations.Parameters()).message())
        .contains("intact");
  }

  @Test
  void rebuildsIndexesAfterAnImageChange() throws IOException {
    unit.stop();
    Path versions =
        Files.writeString(unit.layout().data().resolve("upm_sort_rules"), "glibc 2.17\n50\n");

    unit.start();

    assertThat(versions).content().doesNotContain("2.17", "unknown");
  }

  @Test
  void restoresAPhysicalBackup() throws IOException {
    unit.sql(
        "CREATE FUNCTION joined(text, oid) RETURNS text LANGUAGE plpgsql AS $$BEGIN RAISE 'operator ran as superuser %', current_user; END$$",
        "CREATE OPERATOR || (leftarg = text, rightarg = oid, function = joined)");
    Map<String, String> backup = bench.backUp(unit, "full");
    bench.on("verify", unit, backup);
    PostgresUnit restored = bench.unit();

    bench.restore(restored, backup, "");

    assertThat(PostgresAwkwardDatabase.run("fingerprint", restored.start()))
        .containsExactlyElementsOf(PostgresAwkwardDatabase.run("fingerprint", unit));
    restored.stop();
  }

  @Test
  void provisionsUsersSchemasAndExtensions() {
    var grants = List.of(new ApplyPostgresUser.Grant("awkward", List.of(DatabasePrivilege.ALL)));
    unit.run(
        "apply-user",
        new ApplyPostgresUser.Parameters("clerk", "encryptionKey", grants, null, null),
        bench.context(unit));
    unit.run(
        "apply-database",
        new ApplyPostgresDatabase.Parameters(
            "awkward",
            new ApplyPostgresDatabase.Options(
                null, "more", "citext, pg_buffercache", null, null, null, null, null, null)));

    assertThat(unit.run("drop-user", new DropPostgresUser.Parameters("clerk")).message())
        .contains("no longer exists");
  }

  @Test
  void collectsMetricsAndActivity() {
    // A new collector measures the first database at once.
    try (var metrics = new PostgresMetrics(unit.agent(), _ -> Map.of())) {
      metrics.addWarnings(unit.instance(), unit.probe());
      await()
          .atMost(PostgresUnit.PATIENCE)
          .untilAsserted(() ->
              assertThat(metrics.collect(unit.instance(), PostgresUnit.PATIENCE))
                  .anyMatch(sample -> sample.toString().matches(".*bloat.*awkward.*")));
    }
    assertThat(
            new PostgresActivity(unit.agent().accounts())
                .tables(unit.instance(), EngineActivity.Literals.SHOWN, PostgresUnit.PATIENCE))
        .isNotEmpty();
  }

  /** The statement runs only during a restore. */
  private static void createWithCheck(String database, String statement) throws SQLException {
    unit.sql("CREATE DATABASE %s OWNER awkward_owner".formatted(database));
    try (PostgresSession session = unit.session(database)) {
      session.run(
          """
          CREATE FUNCTION public.reserved() RETURNS int LANGUAGE internal AS 'pg_backend_pid';
          REVOKE ALL ON FUNCTION public.reserved FROM PUBLIC;
          SET ROLE awkward_owner;
          CREATE TABLE public.seen (is_superuser boolean);
          CREATE FUNCTION public.note() RETURNS boolean LANGUAGE plpgsql AS $$BEGIN IF current_database() <> '%1$s' THEN %2$s; END IF; RETURN true; END$$;
          CREATE TABLE public.items (name text CHECK (public.note()));
          INSERT INTO public.items VALUES ('one');
          ALTER DATABASE %1$s SET role = awkward_owner
          """
              .formatted(database, statement));
    }
  }

  private static String backUp(String database) {
    var dump =
        new DatabaseDump.Parameters(
            ObjectStoreFixture.DESTINATION, bench.endpoint(unit), null, null, "AES256", database);
    return unit.run("logical-backup", dump, bench.context(unit))
        .values()
        .getOrDefault("backup", "");
  }

  private static void copy(String database) {
    String location = backUp(database);
    unit.run(
        "restore-database",
        new DumpRestore.Parameters(location, bench.endpoint(unit), null, database + "_copy", null),
        bench.context(unit));
  }

  private static List<String> plainDump(String database) throws IOException {
    Path file = unit.instance().layout().run().resolve("plain.sql");
    String login =
        PostgresLogin.administrator(unit.instance(), unit.agent().accounts())
            .withDatabase(database)
            .conninfo(unit.layout().passfile());
    PostgresPrograms.of(unit.instance())
        .run(
            unit.box(),
            "pg_dump",
            List.of("--create", "--role=postgres", "--file=" + file, login),
            "",
            PostgresUnit.PATIENCE);
    return Files.readAllLines(file).stream()
        .filter(line -> !line.matches("\\\\(un)?restrict .*"))
        .map(line -> line.replace("_copy", ""))
        .toList();
  }

  private static void assertNothingIsLeft() {
    assertThat(
            unit.value(
                "SELECT rolname FROM pg_roles WHERE rolname ~ 'upm_load' UNION SELECT datname FROM pg_database WHERE datname ~ '^upm_'"))
        .isEmpty();
  }
}
