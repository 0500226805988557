package io.upm.plugin.postgresql.importing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.client.Quoted;
import io.upm.plugin.postgresql.it.PostgresAwkwardDatabase;
import io.upm.plugin.postgresql.it.PostgresLoop;
import io.upm.plugin.postgresql.it.PostgresUnit;
import io.upm.spi.Password;
import io.upm.spi.action.ActionResult;
import io.upm.spi.capability.ImportParameters;
import io.upm.testkit.engine.BenchContext;
import io.upm.testkit.engine.TestCertificate;
import java.io.ByteArrayInputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Imports from the oldest series into the newest, with an account that is not a superuser. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // set before all tests
class PostgresImportIT {
  private static final String PASSWORD = "s3cr'et\\ \"?ü:";
  private static final String SHOP =
      """
      SET ROLE owner; SET search_path = public; CREATE EXTENSION pg_trgm; CREATE SCHEMA sales;
      CREATE TYPE mood AS ENUM ('ok', 'bad');
      CREATE TABLE orders (id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY, note text, size int GENERATED ALWAYS AS (length(note)) STORED);
      CREATE INDEX ON orders USING gin (note gin_trgm_ops);
      CREATE TABLE totals (orders bigint); ALTER TABLE totals REPLICA IDENTITY FULL;
      CREATE TABLE sales.events (id bigint PRIMARY KEY REFERENCES orders, at timestamptz) PARTITION BY HASH (id);
      CREATE TABLE sales.even PARTITION OF sales.events FOR VALUES WITH (MODULUS 2, REMAINDER 0);
      CREATE TABLE sales.odd PARTITION OF sales.events FOR VALUES WITH (MODULUS 2, REMAINDER 1);
      CREATE TABLE "Odd 'name'?%s" (id serial PRIMARY KEY, m mood, f float8, j jsonb, b bytea);
      INSERT INTO "Odd 'name'?%s" (m, f, j, b) VALUES ('ok', 0.1, '{"a": 1.50}', '\\x00ff'), (NULL, NULL, NULL, NULL);
      CREATE UNLOGGED TABLE cache (k text);
      INSERT INTO orders (note) SELECT g::text FROM generate_series(1, 5000) g; INSERT INTO totals VALUES (5000);
      CREATE MATERIALIZED VIEW report AS SELECT count(*) FROM orders;
      GRANT USAGE ON SCHEMA sales TO app; GRANT ALL ON ALL TABLES IN SCHEMA public, sales TO app
      """;

  private static final String MORE_OBJECTS =
      """
      ; CREATE SEQUENCE tickets; CREATE TYPE pair AS (a int, b int); CREATE DOMAIN amount AS int;
      CREATE TYPE span AS RANGE (subtype = float8);
      CREATE FUNCTION twice(n bigint) RETURNS bigint LANGUAGE sql AS 'SELECT 2 * n'
      """;

  private static final String JOBS =
      "SET ROLE owner; CREATE TABLE public.jobs (id int GENERATED ALWAYS AS IDENTITY PRIMARY KEY); INSERT INTO public.jobs DEFAULT VALUES";

  private PostgresUnit source;
  private PostgresUnit target;
  private String ca;

  @BeforeAll
  void startServers() throws Exception {
    source = new PostgresUnit(PostgresUnit.IMAGES.all().getFirst());
    target = new PostgresUnit(PostgresUnit.IMAGES.all().getLast());
    source.parameters().put("wal_level", "logical");
    TestCertificate.makeFor(source.box().root(), List.of("ip:" + source.box().address()))
        .write(source.certificate());
    ca = Files.readString(source.certificate().resolve("tls.crt"));
    Stream.of(source, target).parallel().forEach(PostgresUnit::start);
    source.sql(
        "CREATE ROLE owner",
        "CREATE ROLE app LOGIN PASSWORD 'app'",
        "CREATE ROLE admin LOGIN REPLICATION IN ROLE owner PASSWORD " + Quoted.literal(PASSWORD));
    target.sql("CREATE ROLE app LOGIN PASSWORD 'app'");
  }

  @AfterAll
  void stopServers() {
    Stream.of(source, target).filter(Objects::nonNull).forEach(PostgresUnit::close);
  }

  @Test
  void losesNoRowUnderWritesAndARestart() throws Exception {
    createShop("shop");
    source.sql("ALTER DATABASE shop SET search_path = sales, public");
    target.sql("CREATE DATABASE shop OWNER app");
    assertThat(run("check", "shop").get("omissions"))
        .contains("tables of these roles: owner.", "public.cache", "public.report");
    var writer = new PostgresImportWriter(app(source, "shop"), () -> app(target, "shop"));
    try (writer) {
      run("start", "shop");
      awaitFollowing(target, "shop");
      assertThatThrownBy(() -> PostgresSession.open(app(target, "shop"), PostgresUnit.PATIENCE))
          .hasMessageContaining("too many connections");
      target.kill();
      target.start();
      awaitFollowing(target, "shop");

      Map<String, String> result = run("cutover", "shop");

      await().atMost(PostgresUnit.PATIENCE).until(() -> writer.onTarget() > 10);
      Duration gap = writer.takeGap();
      System.out.printf("cutover: %s; longest gap between commits: %s%n", result, gap);
      assertThat(gap).isLessThan(Duration.ofSeconds(5));
      assertThat(result).containsEntry("tables", "5");
    }
    assertHasAllRows(target, "shop", writer);
    assertThat(query(target, "shop", "SELECT count >= 5000 FROM public.report")).isEqualTo("t");
    assertThat(
            query(
                target, "shop", "SELECT relowner::regrole FROM pg_class WHERE relname = 'orders'"))
        .isEqualTo("owner");
    assertThat(
            target.value(
                "SELECT setconfig[1] FROM pg_db_role_setting JOIN pg_database d ON d.oid = setdatabase WHERE datname = 'shop' AND setrole = 0"))
        .isEqualTo("search_path=sales, public");
    assertThat(
            query(target, "shop", "SELECT count(*) FROM pg_namespace WHERE nspname ~ 'upm_import'"))
        .isEqualTo("0");
    assertThat(source.value("SELECT count(*) FROM pg_replication_slots WHERE database = 'shop'"))
        .isEqualTo("0");
    assertThat(target.box().log()).doesNotContain("s3cr");
    assertThatThrownBy(() ->
            sql(source, "shop", "SET session_replication_role = replica; DELETE FROM sales.odd"))
        .hasMessageContaining("read-only");
    assertThatThrownBy(() -> run("abort", "shop")).hasMessageContaining("the cutover is done");
    sql(source, "shop", run("cutover", "shop").getOrDefault("unfence", ""));
    sql(source, "shop", "DELETE FROM sales.odd");
  }

  @Test
  void leavesOutOnlyTheDataThatTheUserNames() throws Exception {
    createShop("partial");
    sql(source, "partial", "SELECT lo_from_bytea(0, 'contract')");
    assertThatThrownBy(() -> run("start", "partial"))
        .hasMessageContainingAll("can't start", "large objects (1)", "--omit large-objects");
    assertThatThrownBy(() -> runOmitting("unlogged-rows", "start", "partial"))
        .hasMessageContaining("--omit large-objects");
    runOmitting("large-objects", "start", "partial");
    awaitFollowing(target, "partial");

    sql(source, "partial", "INSERT INTO public.cache VALUES ('late')");
    assertThatThrownBy(() -> runOmitting("large-objects", "cutover", "partial"))
        .hasMessageContainingAll("public.cache", "--omit unlogged-rows");
    // The row may also arrive after the comparison.
    var importer =
        new PostgresImporter(
            parameters("partial", null, "large-objects"), context(target, PASSWORD));
    assertThatThrownBy(importer::cutOver)
        .hasMessageContainingAll("--omit unlogged-rows", "accepts writes again");

    assertThat(runOmitting("large-objects,unlogged-rows", "cutover", "partial").message())
        .contains("checksums match", "omits the source's large objects (1)", "public.cache");
  }

  @Test
  void refusesRowsThatUsersHaveAddedToAnExtensionsTable() throws Exception {
    createShop("extended");
    sql(
        source,
        "extended",
        """
        CREATE TABLE public.units (id int); INSERT INTO public.units VALUES (1); GRANT SELECT ON public.units TO PUBLIC;
        ALTER EXTENSION pg_trgm ADD TABLE public.units;
        UPDATE pg_extension SET extconfig = ARRAY['public.units'::regclass::oid], extcondition = '{WHERE id > 1}' WHERE extname = 'pg_trgm'
        """);
    assertThat(run("check", "extended").get("blockers")).isEmpty();

    sql(source, "extended", "INSERT INTO public.units VALUES (2)");

    assertThat(run("check", "extended").get("blockers"))
        .contains("public.units", "--omit extension-rows");
  }

  @Test
  void verifiesTheSourceByDefaultUnlessTheImportRunsWithoutThat() throws Exception {
    createShop("unverified");
    BenchContext withoutCa = context(target, PASSWORD, "");
    assertThatThrownBy(() -> target.run("import-check", parameters("unverified"), withoutCa))
        .hasMessageContainingAll(
            "can't log in", "certification path", "--ca-file", "--tls require");

    target.run("import-start", parameters("unverified", "require", null), withoutCa);

    assertThat(
            target.run("import-status", parameters("unverified"), withoutCa).values().get("state"))
        .isIn("copying", "following");
    target.run("import-abort", parameters("unverified"), withoutCa);
    assertNoTrace("unverified");
  }

  @Test
  void continuesAfterAFailoverOfTheTarget() throws Exception {
    createShop("moved");
    List<PostgresUnit> units = startReplicatedUnits();
    try (var loop = new PostgresLoop(units)) {
      loop.settle();
      PostgresUnit first = loop.primary();
      first.sql("CREATE ROLE app LOGIN PASSWORD 'app'");
      var primary = new AtomicReference<>(first);
      var writer =
          new PostgresImportWriter(
              app(source, "moved"), () -> app(Objects.requireNonNull(primary.get()), "moved"));
      try (writer) {
        run(first, "start", "moved", PASSWORD);
        awaitFollowing(first, "moved");
        // All processes stop at once, as on a lost node. An apply worker without its postmaster
        // would confirm changes that no standby has, and the cutover would be refused.
        first.box().signal("STOP");
        first.kill();
        loop.until(_ -> !loop.primary().equals(first));
        first.start();
        loop.settle();
        primary.set(loop.primary());
        awaitFollowing(loop.primary(), "moved");
        assertThat(loop.standbys())
            .extracting(standby -> standby.value("SHOW wal_receiver_timeout"))
            .containsOnly("2s");
        run(loop.primary(), "cutover", "moved", PASSWORD);
        await().atMost(PostgresUnit.PATIENCE).until(() -> writer.onTarget() > 10);
      }
      assertHasAllRows(loop.primary(), "moved", writer);
      for (PostgresUnit unit : units) {
        Path log = unit.box().root().resolve("run/log");
        assertThat(Files.readString(log, StandardCharsets.ISO_8859_1)).doesNotContain("s3cr");
      }
    }
  }

  @Test
  void withThePublicCasContinuesAfterAFailoverWithoutAnAction(@TempDir Path home) throws Exception {
    createShop("unattended");
    writeCacerts(home);
    String javaHome = System.setProperty("java.home", home.toString());
    try (var loop = new PostgresLoop(startReplicatedUnits())) {
      loop.settle();
      PostgresUnit first = loop.primary();
      first.sql("CREATE ROLE app LOGIN PASSWORD 'app'");
      BenchContext withoutCa = context(first, PASSWORD, "");
      first.run("import-start", parameters("unattended"), withoutCa);
      await()
          .atMost(PostgresUnit.PATIENCE)
          .untilAsserted(() ->
              assertThat(first.run("import-status", parameters("unattended"), withoutCa).values())
                  .containsEntry("state", "following"));
      first.box().signal("STOP");
      first.kill();
      loop.until(_ -> !loop.primary().equals(first));
      first.start();
      loop.settle();

      sql(source, "unattended", "INSERT INTO public.orders (note) VALUES ('later')");

      await()
          .atMost(PostgresUnit.PATIENCE)
          .until(() ->
              query(
                      loop.primary(),
                      "unattended",
                      "SELECT count(*) FROM public.orders WHERE note = 'later'")
                  .equals("1"));
      loop.primary()
          .run("import-abort", parameters("unattended"), context(loop.primary(), PASSWORD, ""));
    } finally {
      System.setProperty("java.home", javaHome);
    }
  }

  /**
   * No public CA signs a test's certificate, so this Java runtime counts the source's as public.
   */
  private void writeCacerts(Path javaHome) throws Exception {
    KeyStore roots = KeyStore.getInstance("JKS");
    roots.load(null, null);
    roots.setCertificateEntry(
        "source",
        CertificateFactory.getInstance("X.509")
            .generateCertificate(new ByteArrayInputStream(ca.getBytes(StandardCharsets.US_ASCII))));
    Path folder = Files.createDirectories(javaHome.resolve("lib/security"));
    try (OutputStream file = Files.newOutputStream(folder.resolve("cacerts"))) {
      roots.store(file, "changeit".toCharArray());
    }
  }

  private List<PostgresUnit> startReplicatedUnits() {
    return IntStream.range(0, 3)
        .parallel()
        .mapToObj(ordinal ->
            new PostgresUnit(target.box().image(), PostgresEngine.SYNC, ordinal, 0).start())
        .toList();
  }

  /**
   * A source sends nothing while it decodes the refresh of a large materialized view. Nothing
   * writes here, because a backlog would hide the silence.
   */
  @Test
  void outlastsASilentSource() throws Exception {
    createShop("silent");
    var unit = new PostgresUnit(target.box().image(), PostgresEngine.ASYNC, 0, 0);
    try (var loop = new PostgresLoop(List.of(unit))) {
      unit.start();
      loop.settle();
      run(unit, "start", "silent", PASSWORD);
      awaitFollowing(unit, "silent");
      String sender =
          "SELECT active_pid FROM pg_replication_slots WHERE slot_name = 'upm_import_silent'";
      String pid = source.value(sender);

      source.sql(
          "COPY (SELECT WHERE false) TO PROGRAM 'kill -STOP %1$s; sleep 5; kill -CONT %1$s'"
              .formatted(pid));
      awaitFollowing(unit, "silent");

      assertThat(source.value(sender)).as("the subscription stays connected").isEqualTo(pid);
      run(unit, "abort", "silent", PASSWORD);
    }
  }

  @Test
  void refusesAnUnsafeCutoverAndAbortsWithoutATrace() throws Exception {
    createShop("risky");

    run("start", "risky");
    awaitFollowing(target, "risky");

    try (PostgresSession open = source.session("risky")) {
      open.run("BEGIN; UPDATE public.totals SET orders = orders");
      assertThatThrownBy(() -> run("cutover", "risky"))
          .hasMessageContaining("public.totals can't be locked");
    }
    reopensTheSourceIfATransactionOutlastsThePause();
    sql(
        target,
        "risky",
        "UPDATE public.orders SET note = 'x' WHERE id = 1; DELETE FROM public.totals");
    assertThatThrownBy(() -> run("cutover", "risky"))
        .hasMessageContainingAll(
            "public.orders (5000 rows on both, with different values)",
            "public.totals (1 rows on the source, 0 on the target)");
    sql(source, "risky", "SELECT lo_from_bytea(4711, 'abc')");
    assertThatThrownBy(() -> run("cutover", "risky")).hasMessageContaining("--omit large-objects");
    sql(source, "risky", "SELECT lo_unlink(4711)");
    assertThat(run("status", "risky")).containsEntry("state", "following");
    sql(source, "risky", "ALTER DATABASE risky SET lock_timeout = '77s'");
    assertThat(run("status", "risky")).containsEntry("state", "broken");
    sql(source, "risky", "ALTER DATABASE risky RESET lock_timeout");
    assertThat(run("status", "risky")).containsEntry("state", "following");
    sql(source, "risky", "ALTER TABLE public.totals ALTER orders TYPE bigint USING orders + 1");
    assertThat(run("status", "risky")).containsEntry("state", "broken");
    assertThatThrownBy(() -> run("cutover", "risky")).hasMessageContaining("schema has changed");

    run("abort", "risky");
    run("abort", "risky");

    assertNoTrace("risky");
  }

  private void reopensTheSourceIfATransactionOutlastsThePause() throws SQLException {
    try (PostgresSession open = source.session("risky")) {
      open.run("SET ROLE admin");
      new SourceWriteFence(open, "upm_import_risky").install();
      open.run("BEGIN; UPDATE public.totals SET orders = orders");
      var importer = new PostgresImporter(parameters("risky"), context(target, PASSWORD));
      assertThatThrownBy(importer::cutOver)
          .hasMessageContainingAll("open transactions", "accepts writes again");
    }
    sql(source, "risky", "UPDATE public.orders SET note = note WHERE id = 2");
  }

  @Test
  void givesTheObjectsOfPostgresToTheDeclaredOwner() throws Exception {
    source.sql("CREATE DATABASE managed");
    sql(source, "managed", SHOP.replace("SET ROLE owner;", "") + MORE_OBJECTS);
    target.sql("CREATE ROLE heir", "CREATE DATABASE managed OWNER heir");
    source.sql("GRANT postgres TO admin");
    try {
      assertThat(run("check", "managed").get("omissions")).contains("Its objects go to heir");
      run("start", "managed");
      awaitFollowing(target, "managed");
      run("cutover", "managed");
    } finally {
      source.sql("REVOKE postgres FROM admin");
    }

    sql(
        target,
        "managed",
        """
        SET ROLE heir; SET search_path = public;
        INSERT INTO orders (note) VALUES (twice(nextval('tickets')));
        DROP SCHEMA sales CASCADE; DROP MATERIALIZED VIEW report; DROP TABLE orders, "Odd 'name'?%s";
        DROP FUNCTION twice; DROP SEQUENCE tickets; DROP TYPE mood, pair, span; DROP DOMAIN amount
        """);
  }

  @Test
  void importsTheAwkwardDatabaseExactly() throws Exception {
    PostgresAwkwardDatabase.run("create", source);
    PostgresAwkwardDatabase.run("constants", source);
    source.sql("GRANT awkward_owner TO admin", "GRANT pg_signal_backend TO awkward_lead");
    String omissions = run("check", "awkward").get("omissions");
    run("start", "awkward");
    awaitFollowing(target, "awkward");
    PostgresAwkwardDatabase.run("change", source);
    List<String> original = PostgresAwkwardDatabase.run("fingerprint", source);

    run("cutover", "awkward");

    assertThat(PostgresAwkwardDatabase.run("fingerprint", target))
        .containsExactlyElementsOf(original);
    assertThat(omissions).contains("awkward_lead in pg_signal_backend");
    PostgresAwkwardDatabase.assertNoCodeRanAsSuperuser(target);
  }

  @Test
  void copiesValuesThatTheDatabasesSettingsWouldChange() throws Exception {
    createShop("ruled");
    try (var session = source.session("ruled")) {
      session.run(
          "CREATE TABLE public.odd AS SELECT 1 AS id, ARRAY[NULL, 'NULL'] AS a, 'text'::xml AS x; ALTER TABLE public.odd ADD PRIMARY KEY (id), OWNER TO owner");
    }
    source.sql(
        "ALTER DATABASE ruled SET array_nulls = off",
        "ALTER DATABASE ruled SET xmloption = document");

    run("start", "ruled");
    awaitFollowing(target, "ruled");
    run("cutover", "ruled");

    try (var session = target.session("ruled")) {
      assertThat(session.value("SELECT concat(a, x) FROM public.odd"))
          .isEqualTo("{NULL,\"NULL\"}text");
      assertThat(session.value("SHOW xmloption")).isEqualTo("document");
    }
  }

  /** PostgreSQL 15 applies changes as the subscription's owner. */
  @Test
  void runsNoOwnersCodeAsTheSuperuserOfEitherServerInTheOldestVersion() throws Exception {
    try (var from = new PostgresUnit(source.box().image());
        var to = new PostgresUnit(source.box().image())) {
      from.parameters().put("wal_level", "logical");
      Stream.of(from, to).parallel().forEach(PostgresUnit::start);
      PostgresAwkwardDatabase.run("create", from);
      PostgresAwkwardDatabase.run("constants", from);
      var parameters =
          new ImportParameters(
              "awkward",
              from.box().address(),
              from.box().port(),
              "postgres",
              "awkward",
              null,
              "disable",
              null,
              null,
              null,
              null);
      Function<String, Map<String, String>> step =
          name ->
              to.run("import-" + name, parameters, context(to, PostgresUnit.ADMIN_PASSWORD))
                  .values();

      assertThat(step.apply("start")).isNotEmpty();
      PostgresAwkwardDatabase.assertNoCodeRanAsSuperuser(from);
      await()
          .atMost(PostgresUnit.PATIENCE)
          .untilAsserted(() ->
              assertThat(step.apply("status")).as(to::log).containsEntry("state", "following"));
      PostgresAwkwardDatabase.run("change", from);
      List<String> original = PostgresAwkwardDatabase.run("fingerprint", from);
      assertThat(step.apply("cutover")).containsEntry("state", "complete");

      assertThat(PostgresAwkwardDatabase.run("fingerprint", to))
          .containsExactlyElementsOf(original);
      assertThat(to.value("SELECT rolname FROM pg_roles WHERE rolname ~ '^upm:'")).isEmpty();
      Stream.of(from, to).forEach(PostgresAwkwardDatabase::assertNoCodeRanAsSuperuser);
    }
  }

  @Test
  void namesTheGrantThatATablesOwnerLacks() throws Exception {
    createShop("strict");
    source.sql("REVOKE TEMPORARY ON DATABASE strict FROM PUBLIC, owner");
    assertThat(run("check", "strict").get("blockers"))
        .contains("GRANT TEMPORARY ON DATABASE strict TO owner");

    source.sql("GRANT TEMPORARY ON DATABASE strict TO owner");
    run("start", "strict");
    awaitFollowing(target, "strict");
    assertThat(run("cutover", "strict")).containsEntry("state", "complete");
  }

  @Test
  void addsAnUnvalidatedEnumCheckThatTheTablesOwnerCouldNotAdd() throws Exception {
    createShop("enums");
    sql(
        source,
        "enums",
        """
        CREATE SCHEMA hidden; CREATE TYPE hidden.color AS ENUM ('red', 'blue'); ALTER TABLE sales.events ADD color hidden.color;
        ALTER TABLE sales.events ADD CONSTRAINT colored CHECK (color <> 'red' AND color = ANY ('{blue}')) NOT VALID;
        ALTER TABLE sales.odd OWNER TO admin
        """);
    run("start", "enums");
    awaitFollowing(target, "enums");
    run("cutover", "enums");

    assertThat(
            query(
                target,
                "enums",
                "SELECT count(*) FROM pg_constraint WHERE conname = 'colored' AND NOT convalidated"))
        .isEqualTo("3");
  }

  @Test
  void refusesToStartIfTheCutoverCouldNotAddAnUnvalidatedCheck() throws Exception {
    createShop("rehearsed");
    sql(
        source,
        "rehearsed",
        """
        CREATE SCHEMA hidden; CREATE DOMAIN hidden.mood AS public.mood; ALTER TABLE public.orders ADD moods hidden.mood[] DEFAULT '{bad}';
        ALTER TABLE public.orders ADD CHECK (moods <> '{bad}') NOT VALID
        """);
    assertThatThrownBy(() -> run("start", "rehearsed"))
        .hasMessageContainingAll("NOT VALID", "schema hidden", "USAGE");
    assertNoTrace("rehearsed");

    sql(source, "rehearsed", "GRANT USAGE ON SCHEMA hidden TO owner");
    run("start", "rehearsed");
    awaitFollowing(target, "rehearsed");
    assertThat(run("cutover", "rehearsed")).containsEntry("state", "complete");
  }

  @Test
  void comparesATableWhoseOwnerIsASuperuserOnlyOnTheSource() throws Exception {
    assumeTrue(source.value("SHOW server_version_num").startsWith("15"));
    createShop("demoted");
    sql(
        source,
        "demoted",
        "CREATE ROLE chief SUPERUSER ROLE admin; ALTER TABLE sales.odd OWNER TO chief");
    try (var to = new PostgresUnit(source.box().image()).start()) {
      run(to, "start", "demoted", PASSWORD);
      awaitFollowing(to, "demoted");
      run(to, "cutover", "demoted", PASSWORD);

      assertThat(query(to, "demoted", "SELECT has_schema_privilege('chief', 'sales', 'USAGE')"))
          .isEqualTo("f");
    } finally {
      source.sql("REVOKE chief FROM admin");
    }
  }

  @Test
  void namesTheSchemaThatAnOwnerCanUseOnlyOnTheSource() throws Exception {
    assumeTrue(target.instance().version().at(0) >= 16);
    createShop("barred");
    sql(
        source,
        "barred",
        "CREATE ROLE reader IN ROLE pg_read_all_data ROLE admin; ALTER TABLE sales.odd OWNER TO reader");
    String grant = "GRANT USAGE ON SCHEMA sales TO reader";
    try {
      assertThatThrownBy(
              () -> {
                run("start", "barred");
                awaitFollowing(target, "barred");
              })
          .hasMessageContaining(grant);
      assertNoTrace("barred");

      sql(source, "barred", grant);
      run("start", "barred");
      awaitFollowing(target, "barred");
    } finally {
      run("abort", "barred");
      source.sql("REVOKE reader FROM admin");
    }
  }

  @Test
  void explainsATruncateThatCascadesToAPartitionedTable() throws Exception {
    createShop("cascaded");
    String omissions = run("check", "cascaded").get("omissions");
    run("start", "cascaded");
    awaitFollowing(target, "cascaded");

    sql(source, "cascaded", "TRUNCATE public.orders CASCADE");

    await()
        .atMost(PostgresUnit.PATIENCE)
        .until(() -> target.log().contains("cannot truncate a table"));
    assertThat(omissions).contains("a partitioned table refers to them: public.orders.");
    assertThat(
            target
                .run("import-status", parameters("cascaded"), context(target, PASSWORD))
                .message())
        .contains("cannot truncate a table", "Abort the import");
    run("abort", "cascaded");
    run("start", "cascaded");
    awaitFollowing(target, "cascaded");
    assertThat(run("cutover", "cascaded")).containsEntry("state", "complete");
  }

  @Test
  void namesTheOwnersCodeThatWouldGainPrivileges() throws Exception {
    createShop("coded");
    try (PostgresSession session = source.session("coded");
        var to = new PostgresUnit(source.box().image()).start()) {
      assertThat(ImportCatalog.column(session, SubscriptionOwner.ROW_CODE)).isEmpty();
      session.run(
          """
          SET ROLE owner; CREATE FUNCTION public.ok() RETURNS boolean RETURN true; ALTER TABLE public.totals ADD CONSTRAINT ok CHECK (public.ok());
          CREATE FUNCTION public.fire() RETURNS event_trigger LANGUAGE plpgsql AS $$BEGIN RAISE LOG 'fired for %', current_user; END$$;
          RESET ROLE; CREATE EVENT TRIGGER fire ON ddl_command_end EXECUTE FUNCTION public.fire(); ALTER EVENT TRIGGER fire ENABLE ALWAYS
          """);

      String blockers = run(to, "check", "coded", PASSWORD).getOrDefault("blockers", "");

      assertThat(source.log()).doesNotContain("fired for admin");
      assertThat(blockers).contains("on the source: fire.", "--trust-owners");
      assertThat(blockers.contains("superuser: fire."))
          .isEqualTo(to.instance().version().at(0) < 17);
      assertThat(blockers.contains("constraint ok"))
          .isEqualTo(!to.instance().version().atLeast("15.11"));
      assertThat(ImportCatalog.column(session, SubscriptionOwner.ROW_CODE))
          .containsExactly("constraint ok on table public.totals");
    }
  }

  @Test
  void followsRestartIdentityInTheOldestVersionIfTheTablesHaveOneOwner() throws Exception {
    createShop("emptied");
    sql(source, "emptied", JOBS);
    try (var to = new PostgresUnit(source.box().image()).start()) {
      assertThat(run(to, "check", "emptied", PASSWORD).get("omissions"))
          .doesNotContain("RESTART IDENTITY");
      run(to, "start", "emptied", PASSWORD);
      awaitFollowing(to, "emptied");
      sql(source, "emptied", "TRUNCATE public.jobs RESTART IDENTITY");
      run(to, "cutover", "emptied", PASSWORD);

      assertThat(query(to, "emptied", "INSERT INTO public.jobs DEFAULT VALUES RETURNING id"))
          .isEqualTo("1");
      assertThat(to.value("SELECT rolname FROM pg_roles WHERE rolname ~ '^upm:'")).isEmpty();
    }
  }

  @Test
  void explainsRestartIdentityInTheOldestVersionIfOwnersDifferOrArePrivileged() throws Exception {
    assumeTrue(source.value("SHOW server_version_num").startsWith("15"));
    createShop("mixed");
    sql(source, "mixed", JOBS);
    try (var to = new PostgresUnit(source.box().image()).start()) {
      to.sql("CREATE ROLE owner IN ROLE postgres");
      assertThat(run(to, "check", "mixed", PASSWORD).get("omissions")).contains("RESTART IDENTITY");
      to.sql("DROP ROLE owner");
      sql(source, "mixed", "ALTER TABLE public.totals OWNER TO admin");
      assertThat(run(to, "check", "mixed", PASSWORD).get("omissions"))
          .contains("RESTART IDENTITY", "public.jobs");
      run(to, "start", "mixed", PASSWORD);
      awaitFollowing(to, "mixed");
      sql(source, "mixed", "TRUNCATE public.jobs RESTART IDENTITY");
      await()
          .atMost(PostgresUnit.PATIENCE)
          .untilAsserted(() ->
              assertThat(
                      to.run("import-status", parameters("mixed"), context(to, PASSWORD)).message())
                  .contains("must be owner of sequence", "Abort the import"));
      assertThat(to.log()).contains("must be owner of sequence");

      run(to, "abort", "mixed", PASSWORD);
      run(to, "start", "mixed", PASSWORD);
      awaitFollowing(to, "mixed");
      assertThat(run(to, "cutover", "mixed", PASSWORD)).containsEntry("state", "complete");
    }
  }

  @Test
  void namesAMembershipThatLacksTheSetOption() throws Exception {
    try (var from = new PostgresUnit(target.box().image())) {
      from.parameters().put("wal_level", "logical");
      from.start();
      assumeTrue(Integer.parseInt(from.value("SHOW server_version_num")) >= 160_000);
      from.sql(
          "CREATE ROLE keeper",
          "CREATE ROLE mover LOGIN REPLICATION PASSWORD 'mover'",
          "GRANT keeper TO mover WITH SET FALSE",
          "CREATE DATABASE unset OWNER keeper");
      sql(from, "unset", "SET ROLE keeper; CREATE TABLE public.items (id int PRIMARY KEY)");
      var parameters =
          new ImportParameters(
              "unset",
              from.box().address(),
              from.box().port(),
              "mover",
              "unset",
              null,
              "disable",
              null,
              null,
              null,
              null);
      Function<String, Map<String, String>> step =
          name -> target.run("import-" + name, parameters, context(target, "mover")).values();
      String grant = "GRANT keeper TO mover WITH SET TRUE";
      assertThat(step.apply("check").get("blockers")).contains(grant);

      from.sql(grant);
      assertThat(step.apply("start")).isNotEmpty();
      await()
          .atMost(PostgresUnit.PATIENCE)
          .until(() -> "following".equals(step.apply("status").get("state")));
      assertThat(step.apply("cutover")).containsEntry("state", "complete");
    }
  }

  @Test
  void importsADatabaseWhoseEventTriggersLogAllDdl() throws Exception {
    createShop("audited");
    sql(
        source,
        "audited",
        """
        CREATE TABLE public.ddl (id serial PRIMARY KEY, tag text);
        CREATE FUNCTION public.log_ddl() RETURNS event_trigger SECURITY DEFINER LANGUAGE plpgsql AS 'BEGIN INSERT INTO public.ddl (tag) VALUES (tg_tag); END';
        CREATE EVENT TRIGGER log_ddl ON ddl_command_end EXECUTE FUNCTION public.log_ddl();
        ALTER TABLE public.ddl OWNER TO owner
        """);

    run("start", "audited");
    awaitFollowing(target, "audited");
    run("cutover", "audited");

    assertThat(source.value("SELECT count(*) FROM pg_replication_slots WHERE database = 'audited'"))
        .isEqualTo("0");
    assertThatThrownBy(() -> sql(source, "audited", "DELETE FROM public.ddl"))
        .isInstanceOf(SQLException.class);
  }

  @Test
  void namesReorderedColumnsAndOmittedProperties() throws Exception {
    createShop("inherited");
    sql(
        source,
        "inherited",
        "SET ROLE owner; SET search_path = public; CREATE TABLE base (a int); CREATE TABLE derived (b int) INHERITS (base); ALTER TABLE base ADD c int;"
            + " CREATE TABLE swapped (c int, a int); ALTER TABLE swapped INHERIT base; CREATE TABLE under () INHERITS (swapped);"
            + " CREATE TABLE other (z int, a int); CREATE TABLE same (y int) INHERITS (other, base);"
            + " CREATE TABLE whole (a int, b int) PARTITION BY LIST (a); CREATE TABLE part (b int, a int); ALTER TABLE whole ATTACH PARTITION part DEFAULT");

    assertThat(run("check", "inherited").get("omissions"))
        .contains("SELECT *: public.derived, public.swapped, public.under.", "connection limit");
  }

  @Test
  void refusesTheCutoverUntilEachSchemaChangeIsReverted() throws Exception {
    createShop("drift");
    String change =
        "SET ROLE owner; SET search_path = public; ALTER TABLE totals DROP CONSTRAINT IF EXISTS known, ADD CONSTRAINT known FOREIGN KEY (orders) REFERENCES orders ON DELETE %s; DROP INDEX IF EXISTS notes; CREATE %s notes ON orders (note);";
    sql(source, "drift", change.formatted("CASCADE", "INDEX") + "CREATE VIEW v AS SELECT 1");
    run("start", "drift");
    awaitFollowing(target, "drift");
    sql(
        source,
        "drift",
        change.formatted("RESTRICT", "UNIQUE INDEX")
            + "ALTER VIEW v SET (security_invoker); CREATE SCHEMA later; ALTER DEFAULT PRIVILEGES GRANT SELECT ON TABLES TO app");
    source.sql("GRANT owner TO app");
    try {
      assertThatThrownBy(() -> run("cutover", "drift"))
          .hasMessageContainingAll(
              "totals known",
              "INDEX notes",
              "VIEW v",
              "SCHEMA later",
              "DEFAULT PRIVILEGES",
              "app in owner");
    } finally {
      source.sql("REVOKE owner FROM app");
    }
    sql(
        source,
        "drift",
        change.formatted("CASCADE", "INDEX")
            + "ALTER VIEW v RESET (security_invoker); DROP SCHEMA later; ALTER DEFAULT PRIVILEGES REVOKE SELECT ON TABLES FROM app");
    assertThat(run("cutover", "drift")).containsEntry("state", "complete");
  }

  @Test
  void publishesNothingToTheSourcesSubscribersAndReportsFailingChanges() throws Exception {
    createShop("upstream");
    sql(source, "upstream", "CREATE PUBLICATION everything FOR ALL TABLES");
    String published =
        "SELECT string_agg(tablename, ',' ORDER BY tablename) FROM pg_publication_tables WHERE pubname = 'everything'";
    String before = query(source, "upstream", published);
    run("start", "upstream");
    try {
      awaitFollowing(target, "upstream");
      assertThat(query(source, "upstream", published)).isEqualTo(before);
      sql(target, "upstream", "ALTER TABLE public.totals ADD CHECK (orders > 0)");
      sql(source, "upstream", "UPDATE public.totals SET orders = 0");
      await()
          .atMost(PostgresUnit.PATIENCE)
          .until(() -> "stalled".equals(run("status", "upstream").get("state")));
    } finally {
      run("abort", "upstream");
    }
  }

  @Test
  void namesTablesThatReplicationWouldFailOn() throws Exception {
    createShop("stuck");
    sql(
        source,
        "stuck",
        """
        SET ROLE owner; SET search_path = public;
        CREATE TABLE documents (id int, j json); ALTER TABLE documents REPLICA IDENTITY FULL;
        CREATE FUNCTION inner_one(int) RETURNS int IMMUTABLE LANGUAGE sql AS 'SELECT $1';
        CREATE FUNCTION outer_one(int) RETURNS int IMMUTABLE LANGUAGE plpgsql AS 'BEGIN RETURN inner_one($1); END';
        CREATE TABLE computed (id int PRIMARY KEY, n int GENERATED ALWAYS AS (outer_one(id)) STORED); INSERT INTO computed VALUES (1)
        """);
    assertThat(run("check", "stuck").get("blockers"))
        .contains("public.documents (", "type json", "public.computed (", "inner_one");

    sql(
        source,
        "stuck",
        "ALTER TABLE public.documents ADD PRIMARY KEY (id); ALTER FUNCTION public.outer_one SET search_path = public");
    run("start", "stuck");
    awaitFollowing(target, "stuck");
    sql(
        source,
        "stuck",
        "INSERT INTO public.documents VALUES (1, '{}'); DELETE FROM public.documents");
    assertThat(run("cutover", "stuck")).containsEntry("state", "complete");
  }

  @Test
  void abortsDuringTheCopy() throws Exception {
    createShop("early");
    run("start", "early");
    run("abort", "early");
    assertNoTrace("early");
  }

  @Test
  void namesWhatPreventsAnImportAndChangesNothing() throws Exception {
    createShop("bad");
    sql(
        source,
        "bad",
        "CREATE TABLE public.keyless (a int); CREATE TABLE public.late (a int PRIMARY KEY DEFERRABLE);"
            + " ALTER TABLE public.orders ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY");
    target.sql("CREATE DATABASE bad");
    sql(target, "bad", "CREATE TABLE public.mine (a int)");

    assertThat(run("check", "bad").get("blockers"))
        .contains(
            "on the source: public.keyless, public.late.",
            "user on the source: postgres.",
            "hide rows from the import: public.orders",
            "not empty: it has table public.mine");
    assertThatThrownBy(() -> run("start", "bad")).hasMessageContaining("can't start");
    assertThatThrownBy(() -> run(target, "check", "bad", "wrong"))
        .hasMessageContainingAll("can't log in", "password authentication failed");
    run("abort", "bad");

    assertThat(query(target, "bad", "SELECT count(*) FROM public.mine")).isEqualTo("0");
    sql(source, "bad", "UPDATE public.keyless SET a = 1");
  }

  private void assertHasAllRows(PostgresUnit unit, String database, PostgresImportWriter writer)
      throws SQLException {
    try (PostgresSession session = unit.session(database)) {
      List<String> ids = ImportCatalog.column(session, "SELECT id FROM sales.events");
      assertThat(new HashSet<>(ids)).isEqualTo(writer.acknowledged());
      assertThat(session.value("SELECT orders FROM public.totals"))
          .isEqualTo(Integer.toString(5000 + ids.size()));
    }
  }

  private void assertNoTrace(String database) throws SQLException {
    assertThat(
            query(
                source,
                database,
                "SELECT (SELECT count(*) FROM pg_replication_slots WHERE database = current_database()) + (SELECT count(*) FROM pg_publication)"
                    + " + (SELECT count(*) FROM pg_namespace WHERE nspname ~ 'upm') + (SELECT count(*) FROM pg_trigger WHERE NOT tgisinternal)"))
        .isEqualTo("0");
    assertThat(
            target.value(
                "SELECT count(*) FROM pg_database WHERE datname ~ '%s'".formatted(database)))
        .isEqualTo("0");
  }

  private void createShop(String database) throws SQLException {
    source.sql("CREATE DATABASE %s OWNER owner".formatted(database));
    sql(source, database, SHOP);
  }

  private void awaitFollowing(PostgresUnit unit, String database) {
    await()
        .atMost(PostgresUnit.PATIENCE)
        .pollInterval(Duration.ofSeconds(1))
        .untilAsserted(() ->
            assertThat(run(unit, "status", database, PASSWORD))
                .containsEntry("state", "following"));
  }

  private Map<String, String> run(String step, String database) {
    return run(target, step, database, PASSWORD);
  }

  private Map<String, String> run(
      PostgresUnit unit, String step, String database, String password) {
    return unit.run("import-" + step, parameters(database), context(unit, password)).values();
  }

  private ActionResult runOmitting(String omit, String step, String database) {
    return target.run(
        "import-" + step, parameters(database, null, omit), context(target, PASSWORD));
  }

  private ImportParameters parameters(String database) {
    return parameters(database, null, null);
  }

  private ImportParameters parameters(
      String database, @Nullable String tls, @Nullable String omit) {
    return new ImportParameters(
        database,
        source.box().address(),
        source.box().port(),
        "admin",
        database,
        null,
        tls,
        null,
        null,
        null,
        omit);
  }

  private BenchContext context(PostgresUnit unit, String password) {
    return context(unit, password, ca);
  }

  private static BenchContext context(PostgresUnit unit, String password, String ca) {
    return new BenchContext(unit.instance(), unit.passwords(), unit.box()) {
      @Override
      public Optional<Password> secret(String key) {
        return Optional.of(Password.of(key.equals("password") ? password : ca));
      }
    };
  }

  private static PostgresLogin app(PostgresUnit unit, String database) {
    return new PostgresLogin(
        unit.box().address(), unit.box().port(), "app", Password.of("app"), database);
  }

  private static void sql(PostgresUnit unit, String database, String statements)
      throws SQLException {
    try (PostgresSession session = unit.session(database)) {
      session.run(statements);
    }
  }

  private static String query(PostgresUnit unit, String database, String query)
      throws SQLException {
    try (PostgresSession session = unit.session(database)) {
      return session.value(query);
    }
  }
}
