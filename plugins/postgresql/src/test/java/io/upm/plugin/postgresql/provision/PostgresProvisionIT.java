package io.upm.plugin.postgresql.provision;

import static io.upm.plugin.postgresql.provision.DatabasePrivilege.ALL;
import static io.upm.plugin.postgresql.provision.DatabasePrivilege.INSERT;
import static io.upm.plugin.postgresql.provision.DatabasePrivilege.SELECT;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.kit.standby.password.ServerPasswords;
import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.client.Quoted;
import io.upm.plugin.postgresql.it.PostgresUnit;
import io.upm.plugin.postgresql.provision.ApplyPostgresUser.Grant;
import io.upm.spi.Password;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.ProvisionDescriptor;
import io.upm.testkit.engine.BenchContext;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests declared databases and users on a real server. Each test uses its own names. */
@Tag("side-by-side")
@ParameterizedClass(allowZeroInvocations = true)
@MethodSource("images")
@SuppressWarnings("NullAway.Init")
class PostgresProvisionIT {
  private static final String PASSWORD = "it's a \\secret? ü";
  private static final String VERIFIER = "SCRAM-SHA-256\\$\\d+:";
  private static PostgresUnit unit;

  @Parameter String image;

  static List<String> images() {
    return PostgresUnit.IMAGES.oldestUnlessLong();
  }

  @BeforeParameterizedClassInvocation
  static void start(String image) {
    unit = new PostgresUnit(image);
    unit.start()
        .sql(
            "ALTER ROLE ALL SET log_statement = 'all'",
            "ALTER ROLE ALL SET log_min_duration_statement = 0");
  }

  @AfterParameterizedClassInvocation
  static void stop() {
    unit.close();
  }

  @Test
  void grantsWaitForTheirDatabaseAndCoverWhatIsMadeLater() throws SQLException {
    user("clerk", new Grant("shop", List.of(SELECT, INSERT)));
    user("builder", new Grant("shop", List.of(ALL)));
    assertThat(database("shop", "shop-owner", "sales", "pg_trgm")).endsWith("was created");
    user("shop-owner");
    user("stranger");

    as("shop-owner", "shop", "CREATE TABLE sales.orders (id serial, what text)");
    as("builder", "shop", "CREATE SCHEMA later; CREATE TABLE later.notes (id serial)");
    as(
        "clerk",
        "shop",
        "INSERT INTO sales.orders (what) VALUES ('tea'); INSERT INTO later.notes DEFAULT VALUES");
    assertThat(ask("clerk", "shop", "SELECT public.similarity(what, 'tea') FROM sales.orders"))
        .isEqualTo("1");
    assertThatThrownBy(() -> as("clerk", "shop", "DELETE FROM sales.orders"))
        .hasMessageContaining("permission denied");
    assertThatThrownBy(() -> as("stranger", "shop", "SELECT"))
        .hasMessageContaining("permission denied for database");

    database("shop", "shop-owner", "sales", "pg_trgm");
    assertThat(database("shop", "shop-owner", "sales", "pg_trgm")).endsWith("is up to date");
    assertThat(user("clerk", new Grant("shop", List.of(SELECT, INSERT)))).endsWith("is up to date");
  }

  @Test
  void takesAwayWhatIsDeclaredNoLongerAndLeavesWhatWasMadeByHand() throws SQLException {
    unit.sql(
        "CREATE DATABASE old",
        "CREATE ROLE friends",
        "CREATE ROLE ann IN ROLE friends CONNECTION LIMIT 7");
    try (PostgresSession inside = unit.session("old")) {
      inside.run(
          "CREATE TABLE public.a (x int); CREATE TABLE public.b (x int); GRANT SELECT ON public.b TO ann");
    }
    database("old", null, null, null);
    apply(
        "ann",
        PASSWORD,
        new ApplyPostgresUser.Options("pg_monitor, staff", null, null, null, null, null, null),
        new Grant("old", List.of(SELECT)));
    as("ann", "old", "TABLE public.a");
    String roles =
        "SELECT concat(pg_has_role('pg_monitor', 'USAGE'), pg_has_role('staff', 'USAGE'), pg_has_role('friends', 'USAGE'))";
    assertThat(ask("ann", "old", roles)).isEqualTo("ttt");

    user("ann");

    assertThatThrownBy(() -> as("ann", "old", "TABLE public.a"))
        .hasMessageContaining("permission denied for table");
    as("ann", "old", "TABLE public.b");
    assertThat(ask("ann", "old", roles)).isEqualTo("fft");
    assertThat(unit.value("SELECT rolconnlimit FROM pg_roles WHERE rolname = 'ann'"))
        .isEqualTo("7");
  }

  @Test
  void onlyTheCurrentPasswordMatchesWhatIsStored() {
    apply("Mover", "revoked", null);
    user("Mover");
    unit.sql("CREATE ROLE passwordless");
    var stored =
        new PostgresServerPasswords()
            .read(
                unit.instance(),
                user ->
                    List.of(
                        Password.of("stale"), unit.agent().accounts().password(user).orElseThrow()),
                Stream.of("Mover", "passwordless", "missing", "postgres")
                    .map(name -> new ServerPasswords.UserAtHost(name, /* host= */ ""))
                    .toList());

    assertThat(stored).containsOnlyKeys("Mover", "postgres");
    assertThat(stored.get("Mover")).accepts(Password.of(PASSWORD)).rejects(Password.of("revoked"));
  }

  @Test
  void grantsAndDropsAreAudited() throws SQLException {
    database("books", null, null, null);
    unit.sql("ALTER DATABASE books SET pgaudit.log = 'role'");
    try (PostgresSession books = unit.session("books")) {
      books.run(
          "CREATE FUNCTION public.audit() RETURNS event_trigger LANGUAGE plpgsql AS $$BEGIN RAISE LOG '% with pgaudit.log %', tg_tag, current_setting('pgaudit.log'); END$$;"
              + " CREATE EVENT TRIGGER audit ON ddl_command_end EXECUTE FUNCTION public.audit()");
    }

    user("auditor", new Grant("books", List.of(SELECT)));
    dropUser("auditor");

    assertThat(unit.box().log())
        .contains(
            "GRANT with pgaudit.log role",
            "GRANT \"upm:SELECT:books\" TO \"auditor\"",
            "DROP ROLE \"auditor\"")
        .doesNotContainPattern(VERIFIER);
  }

  @Test
  void aDropEndsTheUsersSessions() throws SQLException {
    user("leaver");
    try (PostgresSession open = login("leaver", "postgres", PASSWORD)) {
      dropUser("leaver");

      assertThatThrownBy(() -> open.run("SELECT 1")).isInstanceOf(SQLException.class);
    }
  }

  @Test
  void aStandbyEndsTheSessionsOnceItHasTheDrop() throws SQLException {
    user("visitor");
    user("visitor2");
    var visitor = new DropPostgresUser.Parameters("visitor");
    try (PostgresSession open = login("visitor", "postgres", PASSWORD);
        PostgresSession other = login("visitor2", "postgres", PASSWORD)) {
      assertThatThrownBy(() -> unit.run("end-user-sessions", visitor))
          .hasMessageContaining("has not been replicated yet");
      unit.sql("DROP ROLE visitor");
      open.run("SELECT 1");

      unit.run("end-user-sessions", visitor);

      assertThatThrownBy(() -> open.run("SELECT 1")).isInstanceOf(SQLException.class);
      other.run("SELECT 1");
    }
  }

  @Test
  void anOwnerRestoresItsOwnDump() throws SQLException {
    database("live", "author", null, "pg_trgm");
    database("copy", "author", null, "pg_trgm, pg_buffercache");
    user("author");
    user("viewer", new Grant("live", List.of(SELECT)));
    as("author", "live", "CREATE TABLE public.t AS SELECT 23 AS i");
    String copy = "pg_dump -Fc live | pg_restore -d copy --no-owner --single-transaction";
    var command = new ArrayList<>(List.of("env", "PGHOST=127.0.0.1", "PGUSER=author"));
    command.addAll(
        List.of("PGPORT=" + unit.box().port(), "PGPASSWORD=" + PASSWORD, "sh", "-c", copy));

    assertThat(unit.box().exec("999:999", command).getStderr()).isEmpty();
    assertThat(ask("author", "copy", "TABLE public.t")).isEqualTo("23");
  }

  @Test
  void aPublicationWaitsUntilItBreaksNoUpdate() throws SQLException {
    database("news", "editor", null, null);
    user("editor");
    as(
        "editor",
        "news",
        "CREATE TABLE public.keyed (i int PRIMARY KEY); CREATE UNLOGGED TABLE public.cache (i int);"
            + " CREATE TABLE public.late (i int PRIMARY KEY DEFERRABLE); CREATE TABLE public.plain (i int)");
    var published =
        new ApplyPostgresDatabase.Parameters(
            "news",
            new ApplyPostgresDatabase.Options(
                null, null, null, null, null, null, null, null, "feed"));

    assertThatThrownBy(() -> unit.run("apply-database", published))
        .hasMessageContaining(": public.late, public.plain. Give each a primary key");
    as(
        "editor",
        "news",
        "DELETE FROM public.plain; ALTER TABLE public.plain ADD PRIMARY KEY (i); ALTER TABLE public.late REPLICA IDENTITY FULL");
    assertThat(unit.run("apply-database", published).message())
        .contains("was updated", "set wal_level to logical");
    assertThat(ask("editor", "news", "SELECT count(*) FROM pg_publication_tables")).isEqualTo("3");

    as("editor", "news", "DELETE FROM public.late; CREATE TABLE public.added (i int)");
    assertThat(unit.run("apply-database", published).message())
        .contains("is up to date", "public.added");
  }

  @Test
  void takesAnyNameThatTheServerTakes() throws SQLException {
    String odd = "-A \"b\"; 'c'\\ ?{d} %s $$/+ü";
    String name = odd + "x".repeat(63 - odd.getBytes(StandardCharsets.UTF_8).length);
    String schema = Quoted.identifier(name);
    database(name, odd, schema, "uuid-ossp");
    user(name, new Grant(name, List.of(ALL)));

    as(name, name, "CREATE TABLE " + schema + "." + schema + " (x int)");
    user("reader", new Grant(name, List.of(SELECT)));
    as("reader", name, "TABLE " + schema + "." + schema);

    assertThat(dropUser(name)).contains("can no longer log in");
    unit.run("drop-database", new DropPostgresDatabase.Parameters(name));
    assertThat(dropUser(name)).matches("user .* no longer exists");
    assertThat(unit.value("SELECT count(*) FROM pg_database WHERE datname LIKE '-A%'"))
        .isEqualTo("0");
  }

  @Test
  void twoLoginsOfOneRoleChangeItsPasswordWithoutARefusal() throws SQLException {
    var asOwner = new ApplyPostgresUser.Options(null, "books", "5", null, null, null, null);
    database("books", "books", null, null);
    apply("books-1", PASSWORD, asOwner);
    as("books-1", "books", "CREATE TABLE public.titles (x int)");

    apply("books-2", PASSWORD, asOwner);
    as("books-1", "books", "INSERT INTO public.titles VALUES (1)");
    assertThat(dropUser("books-1")).matches("user .* no longer exists");

    as("books-2", "books", "ALTER TABLE public.titles ADD y int");
    assertThat(apply("books-2", PASSWORD, asOwner)).endsWith("is up to date");
    user("books-2");
    assertThat(ask("books-2", "postgres", "SELECT current_user")).isEqualTo("books-2");
  }

  @Test
  void aClientThatLogsInAllTheTimeIsNeverRefusedWhileItsSecretChanges() throws Exception {
    database("till", null, null, null);
    var secret = new AtomicReference<>(List.of("cashier", "first"));
    assertThat(rotate(requireNonNull(secret.get()), false).values()).isEmpty();
    sell(requireNonNull(secret.get()), "CREATE TABLE public.sales (who text)");
    var sold = new AtomicInteger();
    var open = new AtomicBoolean(true);
    var client =
        new FutureTask<>(() -> {
          while (open.get()) {
            sell(requireNonNull(secret.get()), "INSERT INTO public.sales VALUES (session_user)");
            sold.incrementAndGet();
          }
          return sold.get();
        });
    Runnable goesOn =
        () -> {
          int before = sold.get();
          await()
              .atMost(PostgresUnit.PATIENCE)
              .until(() -> client.isDone() || sold.get() > before + 1);
        };
    Thread.ofPlatform().start(client);
    try {
      for (String name : List.of("cashier-b", "cashier-c", "cashier-b", "cashier")) {
        List<String> former = requireNonNull(secret.get());
        List<String> next = List.of(name, "after " + former);
        // Even a call that should end an earlier overlap starts a new one if the Secret has
        // changed.
        assertThat(rotate(next, true).values()).containsKey(ProvisionDescriptor.FORMER_KEPT);
        assertThat(rotate(next, false).values()).containsKey(ProvisionDescriptor.FORMER_KEPT);
        goesOn.run();
        assertThat(currentPasswordOf("cashier"))
            .accepts(Password.of(next.getLast()))
            .rejects(Password.of(former.getLast()));
        secret.set(next);
        goesOn.run();
        assertThat(rotate(next, true).values()).isEmpty();
        assertThatThrownBy(() -> sell(former, "SELECT"))
            .hasMessageContaining("authentication failed");
        sell(
            next,
            "CREATE TABLE public.day (); COMMENT ON TABLE public.sales IS 'mine'; DROP TABLE public.day");
      }
    } finally {
      open.set(false);
    }
    assertThat(client.get()).isGreaterThan(8);

    unit.sql("CREATE ROLE \"cashier-boss\"");
    assertThatThrownBy(() -> rotate(List.of("cashier-boss", "x"), false))
        .hasMessageContaining("is not a login of cashier");
    assertThatThrownBy(() -> rotate(List.of("hunter2", "x"), false))
        .hasMessageStartingWith("spec.options.usernameKey: \"username\" is not allowed")
        .hasMessageNotContaining("hunter2");
    rotate(List.of("cashier-d\n", "last"), false);
    assertThatThrownBy(() -> user("cashier-d")).hasMessageContaining("no other user has taken");
    assertThat(dropUser("cashier-d")).matches("user .* no longer exists");
    sell(List.of("cashier-d", "last"), "DROP TABLE public.sales");
    assertThat(dropUser("cashier")).matches("user .* no longer exists");
    assertThat(
            unit.value("SELECT string_agg(rolname, ' ') FROM pg_roles WHERE rolname ~ '^cashier'"))
        .isEqualTo("cashier-boss");
  }

  /** Returns the test with which a promoted standby checks a Secret. */
  private static Predicate<Password> currentPasswordOf(String user) {
    return requireNonNull(
        new PostgresServerPasswords()
            .read(
                unit.instance(),
                account -> unit.agent().accounts().password(account).stream().toList(),
                List.of(new ServerPasswords.UserAtHost(user, /* host= */ "")))
            .get(user));
  }

  /** Applies a Secret with a name and a password. */
  private static ActionResult rotate(List<String> secret, boolean discardFormer) {
    var context =
        new BenchContext(unit.instance(), unit.passwords(), unit.box()) {
          @Override
          public Optional<Password> secret(String key) {
            return Optional.of(Password.of(secret.get(key.equals("username") ? 0 : 1)));
          }
        };
    var options = new ApplyPostgresUser.Options(null, null, null, "username", null, null, null);
    List<Grant> grants = List.of(new Grant("till", List.of(ALL)));
    return unit.run(
        "apply-user",
        new ApplyPostgresUser.Parameters("cashier", "password", grants, options, discardFormer),
        context);
  }

  private static void sell(List<String> secret, String statements) throws SQLException {
    try (PostgresSession session = login(secret.getFirst(), "till", secret.getLast())) {
      session.run(statements);
    }
  }

  @Test
  void aNewPasswordLeavesSessionsOpenAndIsInNoLog() throws SQLException {
    user("bob");
    try (PostgresSession open = login("bob", "postgres", PASSWORD)) {
      assertThat(apply("bob", "the-next-one", null)).endsWith("was updated");

      assertThat(open.value("SELECT 1")).isEqualTo("1");
    }
    login("bob", "postgres", "the-next-one").close();
    assertThatThrownBy(() -> as("bob", "postgres", "SELECT"))
        .hasMessageContaining("password authentication failed");
    assertThat(unit.box().log())
        .contains("SELECT 1")
        .doesNotContain("the-next-one", "\\secret?")
        .doesNotContainPattern(VERIFIER);
  }

  @Test
  void dropsAUserWhoMightHaveMadeTablesAndKeepsThoseOfOneWhoHas() throws SQLException {
    database("lab", null, null, null);
    user("idle", new Grant("lab", List.of(ALL)));
    user("busy", new Grant("lab", List.of(ALL)));
    as("busy", "lab", "CREATE TABLE public.results AS SELECT 42 AS x");

    assertThat(dropUser("busy")).contains("the role is kept");
    assertThat(ask("idle", "lab", "TABLE public.results")).isEqualTo("42");
    assertThatThrownBy(() -> as("busy", "lab", "SELECT"))
        .hasMessageContaining("authentication failed");
    assertThat(dropUser("idle")).matches("user .* no longer exists");
    assertThat(unit.value("SELECT to_regrole('idle')")).isEmpty();
  }

  @Test
  void aNewUserGetsTheTablesOfADroppedNamesakeOnlyOnRequest() throws SQLException {
    database("payroll", null, null, null);
    user("dave", new Grant("payroll", List.of(ALL)));
    as("dave", "payroll", "CREATE TABLE public.salaries AS SELECT 42 AS x");
    dropUser("dave");

    var connect = new Grant("payroll", List.of(DatabasePrivilege.CONNECT));
    assertThatThrownBy(() -> user("dave", connect)).hasMessageContaining("options.inheritDropped");
    assertThatThrownBy(() -> as("dave", "payroll", "SELECT"))
        .hasMessageContaining("authentication failed");

    apply(
        "dave",
        PASSWORD,
        new ApplyPostgresUser.Options(null, null, null, null, null, null, "true"));
    user("dave", connect);
    assertThat(ask("dave", "payroll", "TABLE public.salaries")).isEqualTo("42");
  }

  @Test
  void aDatabaseKeepsTheLocaleThatItWasMadeWith() {
    boolean icu = unit.hasIcu();
    String provider = icu ? "icu" : "libc";
    String locale = icu ? "en-US" : "en_US.UTF-8";
    var english =
        new ApplyPostgresDatabase.Options(
            null, null, null, "9", "utf-8", provider, locale, null, null);
    var wanted = new ApplyPostgresDatabase.Parameters("en", english);
    unit.run("apply-database", wanted);
    assertThat(unit.run("apply-database", wanted).message()).endsWith("is up to date");
    String found =
        "SELECT concat(datlocprovider, datconnlimit) FROM pg_database WHERE datname = 'en'";
    assertThat(unit.value(found)).isEqualTo(icu ? "i9" : "c9");

    var french =
        new ApplyPostgresDatabase.Options(null, null, null, null, null, null, "fr-FR", null, null);
    assertThatThrownBy(
            () -> unit.run("apply-database", new ApplyPostgresDatabase.Parameters("en", french)))
        .hasMessageStartingWith("spec.options.locale: \"fr-FR\" is not allowed: " + locale);
  }

  @Test
  void suggestsIcuForALocaleThatTheImageLacks() {
    assertThatThrownBy(() -> applyGermanDatabase("libc", "de_AT.UTF-8"))
        .hasMessageStartingWith("spec.options.locale: \"de_AT.UTF-8\" is not allowed")
        .hasMessageContainingAll("set localeProvider to icu", "de-AT");
    if (unit.hasIcu()) {
      applyGermanDatabase("icu", "de-AT");
      assertThat(unit.value("SELECT datlocprovider FROM pg_database WHERE datname = 'de'"))
          .isEqualTo("i");
    }
  }

  private void applyGermanDatabase(String provider, String locale) {
    var options =
        new ApplyPostgresDatabase.Options(
            null, null, null, null, null, provider, locale, null, null);
    unit.run("apply-database", new ApplyPostgresDatabase.Parameters("de", options));
  }

  @Test
  void refusesWithOneMessageAndLeavesNothingHalfMade() {
    assertThatThrownBy(() -> database("maps", null, null, "postgis"))
        .hasMessageStartingWith("spec.options.extensions: \"postgis\" is not allowed");
    assertThatThrownBy(() -> user("replication"))
        .hasMessageContaining("a system account of the UnitSet");
    assertThatThrownBy(() -> dropUser("postgres"))
        .hasMessageContaining("a system account of the UnitSet");
    unit.sql("CREATE ROLE admins IN ROLE pg_read_server_files");
    assertThatThrownBy(() ->
            apply(
                "eve",
                PASSWORD,
                new ApplyPostgresUser.Options("admins", null, null, null, null, null, null)))
        .hasMessageStartingWith("spec.options.roles: \"admins\" is not allowed");
    unit.sql("CREATE ROLE chief SUPERUSER", "CREATE ROLE deputy IN ROLE admins");
    for (String name : List.of("chief", "admins", "deputy")) {
      assertThatThrownBy(() -> user(name))
          .hasMessageStartingWith("spec.name: \"" + name + "\" is not allowed");
      assertThat(unit.value("SELECT rolcanlogin FROM pg_roles WHERE rolname = '" + name + "'"))
          .isEqualTo("f");
    }
    assertThat(
            unit.value(
                "SELECT concat(to_regrole('eve'), (SELECT oid FROM pg_database WHERE datname = 'maps'))"))
        .isEmpty();
  }

  @Test
  void givesAndRevokesDeclaredAttributesAndKeepsManualOnes() throws SQLException {
    String attributes =
        "SELECT concat(rolcreatedb, rolreplication) FROM pg_roles WHERE rolname = 'feed'";
    var both = new ApplyPostgresUser.Options(null, null, null, null, " True", "yes", null);
    apply("feed", PASSWORD, both);
    assertThat(apply("feed", PASSWORD, both)).endsWith("is up to date");
    assertThat(database("feeds", "feed", null, null)).endsWith("was created");
    as("feed", "postgres", "CREATE DATABASE test_feeds");
    as("feed", "postgres", "SELECT pg_create_physical_replication_slot('feed')");
    user("feed");
    assertThat(unit.value(attributes)).isEqualTo("ff");

    unit.sql("ALTER ROLE feed CREATEDB REPLICATION");
    assertThatThrownBy(() -> user("feed")).hasMessageContaining("Set spec.options.replication");
    apply(
        "feed",
        PASSWORD,
        new ApplyPostgresUser.Options(null, null, null, null, null, "false", null));
    assertThat(unit.value(attributes)).isEqualTo("tf");
  }

  private static String database(
      String name, @Nullable String owner, @Nullable String schemas, @Nullable String extensions) {
    var options =
        new ApplyPostgresDatabase.Options(
            owner, schemas, extensions, null, null, null, null, null, null);
    return unit.run("apply-database", new ApplyPostgresDatabase.Parameters(name, options))
        .message();
  }

  private static String user(String name, Grant... grants) {
    return apply(name, PASSWORD, null, grants);
  }

  private static String apply(
      String name, String password, ApplyPostgresUser.@Nullable Options options, Grant... grants) {
    var context =
        new BenchContext(unit.instance(), unit.passwords(), unit.box()) {
          @Override
          public Optional<Password> secret(String key) {
            return Optional.of(Password.of(password));
          }
        };
    return unit.run(
            "apply-user",
            new ApplyPostgresUser.Parameters(name, "key", List.of(grants), options, null),
            context)
        .message();
  }

  private static String dropUser(String name) {
    return unit.run("drop-user", new DropPostgresUser.Parameters(name)).message();
  }

  private static PostgresSession login(String user, String database, String password)
      throws SQLException {
    return PostgresSession.open(
        PostgresLogin.local(unit.instance(), user, Password.of(password)).withDatabase(database),
        PostgresUnit.PATIENCE);
  }

  private static void as(String user, String database, String statements) throws SQLException {
    try (PostgresSession session = login(user, database, PASSWORD)) {
      session.run(statements);
    }
  }

  private static String ask(String user, String database, String query) throws SQLException {
    try (PostgresSession session = login(user, database, PASSWORD)) {
      return session.value(query);
    }
  }
}
