package io.upm.plugin.postgresql.provision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.it.PostgresUnit;
import io.upm.plugin.postgresql.provision.ApplyPostgresUser.Grant;
import io.upm.spi.Password;
import io.upm.testkit.engine.BenchContext;
import io.upm.testkit.engine.ClientTools;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs real tools as declared users, with the manual's recipes. Each test uses its own names. */
@Tag("side-by-side")
@Tag("client-tools")
@SuppressWarnings("NullAway.Init")
class PostgresDeclaredToolsIT {
  private static final String PASSWORD = "secret";

  @AutoClose private static PostgresUnit unit;

  /** Only this image has pgvector. */
  @BeforeAll
  static void start() {
    unit =
        new PostgresUnit(
            PostgresUnit.IMAGES.all().stream()
                .filter(name -> name.contains(":17."))
                .findFirst()
                .orElseThrow());
    unit.parameters().put("wal_level", "logical");
    unit.start();
  }

  @Test
  void djangosTestDatabasesHaveTheDeclaredExtension() throws Exception {
    ownedDatabase("store", null, null);
    String settings =
        """
        {"ENGINE": "django.db.backends.postgresql", "HOST": "127.0.0.1", "PORT": %d, "NAME": "store", "USER": "store", "PASSWORD": "%s"}
        """
            .formatted(unit.box().port(), PASSWORD);
    assertThatThrownBy(() -> ClientTools.run("django", settings))
        .hasMessageContaining("permission denied to create extension");

    ownedDatabase("store", "vector, pg_trgm", null);

    assertThat(ClientTools.run("django", settings)).contains("Ran 2 tests");
    assertThat(ownedDatabase("store", "vector, pg_trgm", null)).endsWith("is up to date");
    // The extensions' scripts run there as the superuser, so no user may put anything in their way.
    assertThatThrownBy(() -> runAs("store", "template1", "CREATE DOMAIN public.mine int"))
        .hasMessageContaining("permission denied");
    assertThatThrownBy(() -> runAs("store", "template1", "DROP EXTENSION pg_trgm"))
        .hasMessageContaining("must be owner");
  }

  @Test
  void debeziumReadsTheTablesThatFlywayHasCreated() throws Exception {
    ownedDatabase("shop", null, null);
    user(
        "feed",
        new ApplyPostgresUser.Options(null, null, null, null, null, "true", null),
        new Grant("shop", List.of(DatabasePrivilege.SELECT)));
    String url = "jdbc:postgresql://127.0.0.1:%d/shop".formatted(unit.box().port());
    ClientTools.run(
        "flyway", url, "shop", PASSWORD, "billing", "CREATE TABLE bills (id serial PRIMARY KEY)");
    String connector =
        """
        connector.class=io.debezium.connector.postgresql.PostgresConnector
        database.hostname=127.0.0.1
        database.port=%d
        database.user=feed
        database.password=%s
        database.dbname=shop
        plugin.name=pgoutput
        publication.autocreate.mode=disabled
        slot.failover=true
        """
            .formatted(unit.box().port(), PASSWORD);

    ownedDatabase("shop", null, "dbz_publication");

    Runnable insert = () -> runAs("shop", "shop", "INSERT INTO billing.bills DEFAULT VALUES");
    assertThat(ClientTools.runBeside(insert, "debezium", connector))
        .contains("\"op\":\"r\"", "\"op\":\"c\"");
    assertThat(unit.value("SELECT failover FROM pg_replication_slots WHERE slot_name = 'debezium'"))
        .isEqualTo("t");
  }

  @Test
  void aDriversHelpersAndPgDumpWorkWithGrants() throws Exception {
    ownedDatabase("library", null, null);
    var none = new ApplyPostgresUser.Options(null, null, null, null, null, null, null);
    user("auditor", none, new Grant("library", List.of(DatabasePrivilege.SELECT)));
    user(
        "clerk",
        none,
        new Grant(
            "library",
            List.of(
                DatabasePrivilege.SELECT,
                DatabasePrivilege.INSERT,
                DatabasePrivilege.UPDATE,
                DatabasePrivilege.TEMPORARY)));
    runAs(
        "library",
        "library",
        """
        CREATE SCHEMA stock;
        CREATE TYPE stock.cover AS ENUM ('soft');
        CREATE TABLE stock.books (id serial PRIMARY KEY, title text, cover stock.cover);
        CREATE VIEW stock.titles AS SELECT title FROM stock.books;
        CREATE FUNCTION stock.shout(text) RETURNS text RETURN upper($1)
        """);
    String port = String.valueOf(unit.box().port());

    assertThat(ClientTools.run("helpers", "postgresql", port, PASSWORD)).contains("passed: locks");

    String dump = "PATH=$PATH:$(echo /usr/lib/postgresql/*/bin) pg_dump \"$0\"";
    String uri = "postgresql://auditor:%s@127.0.0.1:%s/library".formatted(PASSWORD, port);
    var result = unit.box().exec("0:0", List.of("sh", "-c", dump, uri));
    assertThat(result.getStderr()).isEmpty();
    assertThat(result.getStdout()).contains("COPY stock.books", "setval", "stock.shout");
  }

  private static String ownedDatabase(
      String name, @Nullable String testExtensions, @Nullable String publications) {
    user(name, new ApplyPostgresUser.Options(null, null, null, null, "true", null, null));
    var options =
        new ApplyPostgresDatabase.Options(
            name, null, "vector", null, null, null, null, testExtensions, publications);
    return unit.run("apply-database", new ApplyPostgresDatabase.Parameters(name, options))
        .message();
  }

  private static void user(String name, ApplyPostgresUser.Options options, Grant... grants) {
    unit.run(
        "apply-user",
        new ApplyPostgresUser.Parameters(name, "key", List.of(grants), options, null),
        new BenchContext(unit.instance(), unit.passwords(), unit.box()) {
          @Override
          public Optional<Password> secret(String key) {
            return Optional.of(Password.of(PASSWORD));
          }
        });
  }

  private static void runAs(String user, String database, String statement) {
    var login = PostgresLogin.local(unit.instance(), user, Password.of(PASSWORD));
    try (var session = PostgresSession.open(login.withDatabase(database), PostgresUnit.PATIENCE)) {
      session.run(statement);
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }
}
