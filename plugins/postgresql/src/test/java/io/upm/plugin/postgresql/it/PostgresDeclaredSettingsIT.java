package io.upm.plugin.postgresql.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.kit.activity.AffectedClients.Client;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.PostgresPlugin;
import io.upm.plugin.postgresql.activity.PostgresPlainClients;
import io.upm.plugin.postgresql.client.PostgresPrograms;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.client.Unlogged;
import io.upm.plugin.postgresql.config.PostgresRevisedDefaults;
import io.upm.spi.PluginException;
import io.upm.spi.activity.EngineActivity;
import io.upm.spi.engine.ConnectionRequest;
import io.upm.spi.instance.ProcessRunner;
import io.upm.testkit.engine.TestCertificate;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.Driver;

/** Tests extension settings, pg_hba rules and the initialization script on a real server. */
class PostgresDeclaredSettingsIT {
  private final String image = PostgresUnit.IMAGES.all().getLast();

  @Test
  void revisedDefaultsShowASlowQueryButNoPassword() throws SQLException {
    try (var unit = new PostgresUnit(image)) {
      PostgresRevisedDefaults.ALL.forEach(one -> unit.parameters().putAll(one.parameters()));
      unit.start().sql("CREATE ROLE app PASSWORD 'hidden-1'");
      try (PostgresSession session = unit.session("postgres")) {
        session.rows("SELECT pg_sleep(1.1), ?::text AS slow", "hidden-2");
        session.run(
            Unlogged.statements(
                "DO $$BEGIN PERFORM pg_sleep(1.1); ALTER ROLE app PASSWORD 'hidden-3'; END$$"));
      }

      assertThat(topStatements(unit)).contains("AS slow");
      assertThat(unit.value("SELECT string_agg(query, ' ') FROM public.pg_stat_statements"))
          .contains("AS slow")
          .doesNotContain("hidden-");
      assertThat(unit.log()).containsPattern("duration: .* AS slow").doesNotContain("hidden-");
    }
  }

  @Test
  void revisedDefaultsCanBeAdoptedByARunningServer() {
    try (var unit = new PostgresUnit(image)) {
      assertThat(topStatements(unit.start())).contains("upm adopt-defaults");
      PostgresRevisedDefaults.ALL.forEach(one -> unit.parameters().putAll(one.parameters()));

      assertThat(unit.applyParameters()).contains("shared_preload_libraries");
      awaitValue(unit, "SHOW log_min_duration_statement", "1s");
      unit.stop();
      unit.start().value("SELECT pg_sleep(0.5) AS slow");
      unit.sql(
          "CREATE ROLE app",
          "CREATE FUNCTION public.rise() RETURNS event_trigger LANGUAGE plpgsql AS 'BEGIN ALTER ROLE app SUPERUSER; END'",
          "ALTER FUNCTION public.rise OWNER TO app",
          "CREATE EVENT TRIGGER rise ON ddl_command_start EXECUTE FUNCTION public.rise()");

      assertThat(topStatements(unit)).contains("AS slow");
      assertThat(unit.value("SELECT rolsuper FROM pg_roles WHERE rolname = 'app'"))
          .as("creating the extension runs no user's code")
          .isEqualTo("f");
      unit.parameters().put("shared_preload_libraries", "");
      assertThat(unit.applyParameters()).containsExactly("shared_preload_libraries");
    }
  }

  private static String topStatements(PostgresUnit unit) {
    return unit.lifecycle()
        .activity()
        .orElseThrow()
        .tables(unit.instance(), EngineActivity.Literals.HIDDEN, PostgresUnit.PATIENCE)
        .getLast()
        .toString();
  }

  @Test
  void appliesAndRevertsTheSettingsOfExtensions() {
    try (var unit = new PostgresUnit(image)) {
      unit.parameters()
          .putAll(
              Map.of(
                  "shared_preload_libraries",
                  "pg_prewarm, pg_trgm",
                  "pg_trgm.similarity_threshold",
                  "0.4"));
      assertThat(unit.start().value("SHOW pg_trgm.similarity_threshold")).isEqualTo("0.4");

      unit.parameters()
          .putAll(
              Map.of(
                  "app.tenant",
                  "it's \\ # x",
                  "pg_prewarm.autoprewarm",
                  "false",
                  "trace_sort",
                  "true"));
      assertThat(unit.applyParameters()).containsExactly("pg_prewarm.autoprewarm");
      awaitValue(unit, "SELECT current_setting('app.tenant', true)", "it's \\ # x");
      assertThat(unit.value("SHOW trace_sort")).isEqualTo("on");
      assertThat(
              unit.lifecycle()
                  .live()
                  .orElseThrow()
                  .drift(unit.instance(), unit.instance().layout().config()))
          .isEmpty();

      for (String name : List.of("pg_trgm.word_similarity_threshold", "no_such_setting")) {
        unit.parameters().put(name, "7");
        assertThatThrownBy(unit::applyParameters)
            .hasMessageContaining("the server rejects " + name);
        unit.parameters().remove(name);
      }

      unit.parameters().keySet().removeAll(List.of("pg_trgm.similarity_threshold", "trace_sort"));
      assertThat(unit.applyParameters()).isEmpty();
      awaitValue(unit, "SHOW pg_trgm.similarity_threshold", "0.3");
      assertThat(unit.value("SHOW trace_sort")).isEqualTo("off");
    }
  }

  @Test
  void appliesLoginRulesAndKeepsThePreviousOnesIfTheServerRejectsThem(@TempDir Path folder)
      throws Exception {
    try (var unit = new PostgresUnit(image)) {
      TestCertificate.make(folder).write(Files.createDirectories(unit.certificate()));
      unit.start()
          .sql("CREATE ROLE app LOGIN PASSWORD 'app'", "CREATE ROLE other LOGIN PASSWORD 'app'");
      String rules =
          "hostssl all app all scram-sha-256 clientcert=verify-ca\nhost all all all reject";
      unit.parameters().put("pg_hba", rules);
      unit.applyParameters();
      awaitValue(unit, "SELECT current_setting('ssl_ca_file') <> ''", "t");
      // Unlike the agent, this process writes its files as another user than the server's.
      unit.box().own();
      unit.value("SELECT pg_reload_conf()");
      String key =
          "sslcert=%1$s/tls.crt sslkey=%1$s/tls.key".formatted(unit.instance().layout().run());
      await()
          .untilAsserted(
              () -> assertThat(login(unit, "user=app " + key).output()).isEqualTo("1\n"));
      assertThat(login(unit, "user=app").output()).contains("requires a valid client certificate");
      assertThat(login(unit, "user=other").output()).contains("rejects connection");
      assertThat(unit.value("SELECT current_setting('upm.pg_hba', true)")).isEmpty();

      unit.parameters().put("pg_hba", "host all \"/(\" all md5");
      if (PostgresEngine.majorVersion(unit.instance()) >= 16) {
        assertThatThrownBy(unit::applyParameters)
            .hasMessageContainingAll("a rule of pg_hba", "regular expression");
        assertThat(unit.layout().hba()).content().contains(rules);
      }

      unit.parameters().put("pg_hba", "host all all all md5");
      unit.applyParameters();
      await().until(() -> login(unit, "user=other sslmode=disable").succeeded());
      String url = "jdbc:postgresql://%s:%d/postgres?password=app&sslmode=";
      url = url.formatted(unit.box().address(), unit.box().port());
      try (var _ = new Driver().connect(url + "disable&user=other", new Properties());
          var _ = new Driver().connect(url + "require&user=app", new Properties())) {
        assertThat(PostgresPlainClients.find(unit.context()))
            .extracting(Client::user)
            .containsExactly("other");
      }

      unit.parameters().put("require_tls", "on");
      unit.applyParameters();
      await().until(() -> login(unit, "user=other sslmode=require").succeeded());
      assertThat(login(unit, "user=other sslmode=disable").output()).contains("rejects connection");

      unit.parameters().remove("pg_hba");
      unit.applyParameters();
      var request =
          new ConnectionRequest(
              unit.box().address(),
              Map.of(PostgresEngine.PORT.name(), unit.box().port()),
              "",
              Map.of("require_tls", "on"),
              /* hasCertificate= */ true,
              "other",
              "");
      String published =
          new PostgresPlugin().connectionProfile(request).orElseThrow().entries().get("jdbc-url");
      assertThat(published).contains("channelBinding=require");
      new Driver().connect(published + "&user=other&password=app", new Properties()).close();
    }
  }

  @Test
  void theScriptAndTheRulesTakeTheirPasswordsFromTheSecret() {
    String secret = "it's \"a\\b\", $1";
    String script =
        "CREATE USER app PASSWORD '${secret:app}'; CREATE TABLE kept AS SELECT '${secret:app}' AS value;";
    try (var unit = new PostgresUnit(image)) {
      unit.parameters().put("init_sql", script + "SELECT '${secret:app}'::int;");
      unit.parameters()
          .put(
              "pg_hba",
              """
              host all one all ldap ldapserver=127.0.0.1 ldapbasedn=dc=a ldapbinddn=cn=a ldapbindpasswd=${secret:app}
              host all two all radius radiusservers=127.0.0.1 radiussecrets="${secret:app}"
              host all three all ldap ldapserver=127.0.0.1 ldapbasedn=dc=a ldapbindpasswd=${secret:later}
              """);
      assertThatThrownBy(unit::launch).hasMessageContaining("init_sql refers to the key app");
      unit.passwords().put("app", secret);
      assertThatThrownBy(unit::launch)
          .hasMessageContaining("invalid input syntax")
          .hasMessageNotContaining("it's");

      unit.parameters().put("init_sql", script);
      unit.start();
      String rule =
          "SELECT concat(auth_method, ' ', array_to_string(options, ' '), error) FROM pg_hba_file_rules WHERE user_name = '{%s}'";
      assertThat(unit.value("SELECT value FROM kept")).isEqualTo(secret);
      assertThat(unit.value(rule.formatted("one"))).contains("ldapbindpasswd=" + secret);
      assertThat(unit.value(rule.formatted("two")))
          .contains("radiussecrets=\"it's \"\"a\\b\"\", $1\"");
      assertThat(unit.value(rule.formatted("three"))).startsWith("reject");
      assertThat(unit.layout().configuration()).content().doesNotContain("it''s");

      unit.passwords().put("later", "added");
      await()
          .untilAsserted(() -> {
            unit.lifecycle().probe(unit.instance());
            assertThat(unit.layout().hba()).content().contains("ldapbindpasswd=\"added\"");
            assertThat(
                    PosixFilePermissions.toString(
                        Files.getPosixFilePermissions(unit.layout().hba())))
                .isEqualTo("rw-------");
          });
    }
  }

  @Test
  void runsTheScriptOnceAfterAFailureAndACrash() {
    String script =
        """
        CREATE DATABASE shop;
        \\connect shop
        CREATE TABLE runs (note text);
        INSERT INTO runs VALUES ('größe ''1'' \\ $$');
        ALTER ROLE postgres PASSWORD 'changed';
        """;
    try (var unit = new PostgresUnit(image)) {
      unit.parameters().put("init_sql", script + "SELECT missing();");
      assertThatThrownBy(unit::launch)
          .hasMessageContainingAll("spec.parameters.init_sql failed: line 6", "missing()");
      assertThat(unit.lifecycle().isInitialized(unit.instance())).isFalse();

      Path reached = unit.instance().layout().run().resolve("reached");
      unit.parameters()
          .put("init_sql", script + "COPY runs TO '%s'; SELECT pg_sleep(600);".formatted(reached));
      var crashed = CompletableFuture.runAsync(unit::launch, Thread::startVirtualThread);
      await().atMost(PostgresUnit.PATIENCE).until(() -> Files.exists(reached));
      unit.kill();
      assertThatThrownBy(crashed::join).hasCauseInstanceOf(PluginException.class);

      unit.parameters().put("init_sql", script);
      unit.start().stop();
      unit.parameters().put("init_sql", "DROP DATABASE shop");
      unit.start();
      assertThat(
              PostgresPrograms.of(unit.instance())
                  .run(
                      unit.box(),
                      "psql",
                      List.of(
                          "-XAtw",
                          "host=127.0.0.1 port=%d user=postgres dbname=shop client_encoding=UTF8 passfile=%s"
                              .formatted(unit.box().port(), unit.layout().passfile())),
                      "TABLE runs",
                      PostgresUnit.PATIENCE))
          .isEqualTo("größe '1' \\ $$\n");
    }
  }

  /** Logs in at the container's own address, to which the rules for loopback don't apply. */
  private static ProcessRunner.Result login(PostgresUnit unit, String options) {
    String target =
        "host=%s port=%d dbname=postgres password=app %s"
            .formatted(unit.box().address(), unit.box().port(), options);
    return unit.box()
        .run(
            PostgresPrograms.of(unit.instance())
                .spec("psql", List.of("-XAtw", target, "-c", "SELECT 1")),
            new byte[0],
            PostgresUnit.PATIENCE);
  }

  private static void awaitValue(PostgresUnit unit, String query, String expected) {
    await()
        .atMost(PostgresUnit.PATIENCE)
        .untilAsserted(() -> {
          unit.probe();
          assertThat(unit.value(query)).isEqualTo(expected);
        });
  }
}
