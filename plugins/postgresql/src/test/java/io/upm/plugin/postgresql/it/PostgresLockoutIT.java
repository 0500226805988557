package io.upm.plugin.postgresql.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.action.VariableParameters;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.PostgresPlugin;
import io.upm.plugin.postgresql.archive.ArchiveSettings;
import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.engine.ServerStart;
import io.upm.plugin.postgresql.replication.CloneStandby;
import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.LiveParameters;
import io.upm.testkit.DataSafety;
import io.upm.testkit.engine.TestCertificate;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Tests changes that would block all logins or the next start. Each leaves the server running. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PostgresLockoutIT {
  private static final String SESSION_LIBRARIES = "session_preload_libraries";

  private PostgresUnit unit;

  @BeforeAll
  void start() {
    unit = new PostgresUnit(PostgresUnit.IMAGES.all().getLast()).start();
  }

  @AfterAll
  void stop() {
    unit.close();
  }

  @Test
  void refusesALibraryThatTheImageLacks() {
    check(Map.of("shared_preload_libraries", "pg_stat_statements, $libdir/auto_explain"));
    for (Map<String, String> wrong :
        List.of(
            Map.of("shared_preload_libraries", "auto_explain, auto-explain"),
            Map.of(SESSION_LIBRARIES, "auto-explain"),
            Map.of("local_preload_libraries", "auto_explain"))) {
      assertThatThrownBy(() -> check(wrong))
          .hasMessageStartingWith("spec.parameters." + wrong.keySet().iterator().next());
    }
  }

  @Test
  void refusesAVariableThatWouldEndAllLogins() throws SQLException {
    for (String name : List.of(SESSION_LIBRARIES, "local_preload_libraries")) {
      assertThatThrownBy(() -> set(name, "plpgsql, auto explain"))
          .hasMessageContaining("Every login would fail with " + name);
      logIn("monitor");
    }
    set(SESSION_LIBRARIES, "auto_explain, plpgsql");
    set(SESSION_LIBRARIES, "");
  }

  @Test
  void revertsALibraryThatAlreadyEndsLogins(@TempDir Path folder) {
    unit.stop();
    unit.parameters().put(SESSION_LIBRARIES, "auto-explain");
    unit.start();
    assertThatThrownBy(() -> logIn("monitor")).hasMessageContaining("auto-explain");

    unit.parameters().remove(SESSION_LIBRARIES);
    deliver(folder);

    patiently().untilAsserted(() -> logIn("monitor"));
  }

  @Test
  void restoresItsRolesAfterAnImport() {
    unit.probe();
    unit.sql(
        "ALTER ROLE replication NOREPLICATION PASSWORD 'imported'",
        "ALTER ROLE postgres NOLOGIN PASSWORD 'imported'");

    awaitLoginOf("postgres");
    awaitLoginOf("replication");
    assertThat(unit.value("SELECT rolreplication FROM pg_roles WHERE rolname = 'replication'"))
        .isEqualTo("t");
  }

  @Test
  void keepsItsRolesConnectingWhenPublicMayNot() {
    unit.sql("REVOKE CONNECT ON DATABASE postgres FROM PUBLIC, replication");

    awaitLoginOf("replication");
  }

  @Test
  void changesSettingsAndRestoresItsPasswordWithoutASession(@TempDir Path folder) {
    unit.sql(
        "SELECT pg_terminate_backend(pid, 5000) FROM pg_stat_activity WHERE application_name = 'upm' AND pid <> pg_backend_pid()",
        "ALTER ROLE postgres PASSWORD 'imported'");
    unit.parameters().put("geqo_effort", "7");
    deliver(folder);

    awaitLoginOf("postgres");

    assertThat(unit.value("SHOW geqo_effort")).isEqualTo("7");
    patiently()
        .untilAsserted(() -> assertThat(unit.layout().hba()).content().doesNotContain("trust"));
    assertThat(unit.box().log()).doesNotContain("SCRAM-SHA-256$");
  }

  @Test
  void keepsTheLastGoodCertificate(@TempDir Path folder) throws Exception {
    TestCertificate.make(folder).write(unit.certificate());
    TestCertificate.make(folder).write(folder);
    unit.stop();
    assertThat(unit.start().probe().facts()).doesNotContainKey("advice.certificate");

    Files.writeString(
        unit.certificate().resolve("tls.key"), Files.readString(folder.resolve("tls.key")));

    assertThat(unit.probe().facts()).containsKey("advice.certificate");
    unit.stop();
    Directories.deleteAll(unit.instance().layout().run(), "tls.");
    assertThat(unit.start().value("SELECT ssl FROM pg_stat_ssl WHERE pid = pg_backend_pid()"))
        .isEqualTo("t");
  }

  @Test
  void refusesTlsSettingsThatWouldFailTheNextStart(@TempDir Path folder) throws Exception {
    TestCertificate.make(folder).write(unit.certificate());

    check(Map.of("ssl_ciphers", "ECDHE+AESGCM:!aNULL", "ssl_min_protocol_version", "TLSv1.3"));
    assertThatThrownBy(() -> check(Map.of("ssl_ciphers", "TLS_AES_256_GCM_SHA384")))
        .hasMessageContainingAll("ssl_ciphers", "could not set the", "cipher list");
    assertThatThrownBy(() -> check(Map.of("ssl_max_protocol_version", "TLSv1.1")))
        .hasMessageContaining("could not set SSL protocol version range");
    assertThatThrownBy(() -> check(Map.of("ssl_dh_params_file", "PG_VERSION")))
        .hasMessageContaining("could not load DH parameters");
    assertThatThrownBy(() -> set("ssl_ciphers", "HIHG")).hasMessageContaining("HIHG");
  }

  @Test
  void staysReadyWhileSuperusersHoldAllConnections() {
    var sessions = new ArrayList<PostgresSession>();
    // A new lifecycle has no session yet, as after a probe that timed out.
    try (var lifecycle = new PostgresPlugin().lifecycle(unit.agent())) {
      assertThatThrownBy(
              () -> {
                while (true) {
                  sessions.add(
                      PostgresSession.openLocal(
                          unit.instance(), unit.agent().accounts(), PostgresUnit.PATIENCE));
                }
              })
          .hasMessageContaining("too many clients");

      Health health = lifecycle.probe(unit.instance());

      assertThat(health.ready()).as("%s", health).isTrue();
      assertThat(health.role()).isEqualTo("primary");
      assertThat(health.facts().get("advice.connections")).contains("max_connections");
    } finally {
      sessions.forEach(PostgresSession::close);
    }
  }

  @Test
  void startsAlthoughABackendOfAKilledPostmasterIsBusy() {
    var busy = CompletableFuture.runAsync(() -> unit.sql("COPY (SELECT 1) TO PROGRAM 'sleep 600'"));
    String copying = "SELECT count(*) FROM pg_stat_activity WHERE query ^@ 'COPY'";
    patiently().until(() -> unit.value(copying).equals("1"));
    unit.signalPostmaster("KILL");

    unit.start();

    assertThat(busy).failsWithin(Duration.ofSeconds(10));
  }

  @Test
  void keepsSettingsThatItsSlotsNeed() {
    unit.stop();
    unit.parameters().put("wal_level", "logical");
    unit.start()
        .sql(
            "SELECT pg_create_logical_replication_slot('feed', 'pgoutput')",
            "SELECT pg_create_physical_replication_slot('plain')");
    unit.parameters().remove("wal_level");
    assertThatThrownBy(() -> check(Map.of())).hasMessageContaining("slots (feed)");

    unit.stop();
    unit.parameters().put("max_replication_slots", "1");
    unit.start();

    assertThat(live().drift(unit.instance(), unit.instance().layout().config()))
        .filteredOn(message -> message.contains("pg_drop_replication_slot"))
        .hasSize(2);
    unit.sql("SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots");
    unit.stop();
    assertThat(unit.start().value("SHOW wal_level")).isEqualTo("replica");
  }

  @Test
  void ignoresAnArchiveCommandOfAlterSystem() {
    Instance plain = unit.instance();
    unit.sql("ALTER SYSTEM SET archive_command = 'true'", "ALTER SYSTEM SET archive_mode = off");
    unit.stop();
    unit.become(
        plain.version(), Map.of(ArchiveSettings.DESTINATION, "s3://bucket/wal/"), List.of());
    // Bypass the lifecycle, which would start archiving.
    unit.box().start(ServerStart.prepare(unit.instance(), unit.agent().accounts()));
    unit.become(plain.version(), plain.settings(), plain.peers());

    String both = "SELECT current_setting('archive_mode') || current_setting('archive_command')";
    patiently().untilAsserted(() -> assertThat(unit.value(both)).isEqualTo("always"));
    unit.sql("ALTER SYSTEM RESET ALL");
  }

  @Test
  void rewindsAUnitThatMissedAChangeOfPasswords() {
    Accounts secret = user -> Optional.of(Password.of("new: " + user));
    List<PostgresUnit> units =
        List.of(0, 1).parallelStream()
            .map(one -> new PostgresUnit(unit.box().image(), PostgresEngine.ASYNC, one, 0))
            .toList();
    try (var loop = new PostgresLoop(units)) {
      units.parallelStream().forEach(PostgresUnit::start);
      loop.settle();
      PostgresUnit diverged = loop.primary();
      PostgresUnit primary = loop.standbys().getFirst();
      primary.sql("SELECT pg_promote()");
      diverged.sql("CREATE TABLE own ()");
      diverged.kill();
      assertThat(applies(primary, secret)).isTrue();
      primary.sql("CREATE TABLE t AS SELECT 9 AS n");

      var at = primary.endpoint();
      var wanted =
          new CloneStandby.Parameters(at.name(), "true", at.host(), "" + at.port(), "rewind", null);
      assertThat(diverged.run("clone", wanted, diverged.contextWithSecret(secret)).values())
          .containsKey("divergedAt");
      diverged.launch();

      patiently().pollInterval(Duration.ofSeconds(1)).until(() -> applies(diverged, secret));
      DataSafety.verify(
          "the rewound unit has the primary's row",
          () -> patiently().until(() -> diverged.value("TABLE t").equals("9")));
    }
  }

  /** Like the agent, adopts the Secret's passwords once the change has nothing left to wait for. */
  private static boolean applies(PostgresUnit unit, Accounts secret) {
    try {
      var live = unit.lifecycle().liveAccounts().orElseThrow();
      if (live.change(unit.instance(), secret, _ -> Optional.empty()).isPresent()) {
        return false;
      }
      unit.passwords().replaceAll((user, _) -> secret.password(user).orElseThrow().reveal());
      return true;
    } catch (PluginException e) {
      return false;
    } finally {
      unit.box().own();
    }
  }

  private static ConditionFactory patiently() {
    return await().atMost(PostgresUnit.PATIENCE).pollInSameThread().ignoreExceptions();
  }

  private void awaitLoginOf(String user) {
    patiently()
        .untilAsserted(() -> {
          unit.probe();
          logIn(user);
        });
  }

  private void logIn(String user) throws SQLException {
    Password password = PostgresLogin.password(unit.agent().accounts(), user);
    PostgresSession.open(
            PostgresLogin.local(unit.instance(), user, password), PostgresUnit.PATIENCE)
        .close();
  }

  private void set(String name, String value) {
    unit.run("set-variable", new VariableParameters(Map.of(name, value), null, null, null));
  }

  private void check(Map<String, String> parameters) {
    unit.parameters().putAll(parameters);
    Path candidate = unit.configure(unit.box().root().resolve("candidate"));
    unit.parameters().keySet().removeAll(parameters.keySet());
    assertThat(unit.lifecycle().checkConfig(unit.instance(), candidate)).isPresent();
  }

  private void deliver(Path folder) {
    Path before = unit.instance().layout().config();
    live().apply(unit.instance(), live().changes(unit.instance(), before, unit.configure(folder)));
    unit.configure();
  }

  private LiveParameters live() {
    return unit.lifecycle().live().orElseThrow();
  }
}
