package io.upm.plugin.postgresql.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.kit.action.VariableParameters;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.client.PostgresPrograms;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.metric.PostgresMetrics;
import io.upm.spi.Password;
import io.upm.spi.config.Impact;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.LiveAccounts;
import io.upm.spi.instance.LiveParameters;
import io.upm.spi.instance.ProcessRunner;
import io.upm.testkit.engine.TestCertificate;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.ssl.NonValidatingFactory;

/** Tests the lifecycle of one server. Each test leaves it running. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PostgresUnitIT {
  private PostgresUnit unit;

  @BeforeAll
  void start() {
    unit = new PostgresUnit(PostgresUnit.IMAGES.all().getLast(), PostgresEngine.STANDALONE, 0, 300);
    unit.become(unit.instance().version(), Map.of("ADM_USER", "Shop-Admin"), List.of());
    unit.passwords().put("Shop-Admin", PostgresUnit.ADMIN_PASSWORD);
    unit.parameters()
        .putAll(Map.of("locale_provider", "icu", "locale", "de-DE", "log_statement", "all"));
    unit.start();
  }

  @AfterAll
  void stop() {
    unit.close();
  }

  @Test
  void beginsAsDeclared() {
    assertThat(unit.value("SELECT current_user")).isEqualTo("Shop-Admin");
    assertThat(unit.value("SELECT 'ä' < 'B'")).isEqualTo("t");
    assertThat(unit.value("SHOW data_checksums")).isEqualTo("on");
    assertThat(unit.value("SHOW max_slot_wal_keep_size")).isEqualTo("75MB");
  }

  @Test
  void changesSettingsWhileItRunsAndTakesThemBack(@TempDir Path folder) {
    unit.parameters().putAll(Map.of("temp_file_limit", "1Gi", "client_networks", "10.0.0.0/8"));
    deliver(folder);
    awaitSetting("temp_file_limit", "1GB");
    assertThat(unit.layout().hba()).content().contains("10.0.0.0/8");

    unit.parameters().keySet().removeAll(Set.of("temp_file_limit", "client_networks"));
    deliver(folder);
    awaitSetting("temp_file_limit", "-1");
    assertThat(unit.layout().hba()).content().doesNotContain("10.0.0.0/8");
  }

  @Test
  void setsAllVariablesOrNoneAndReportsTheDrift() {
    assertThatThrownBy(() -> set(Map.of("jit_above_cost", 5, "timezone", "Mars/Base")))
        .hasMessageContaining("Mars/Base");
    assertThatThrownBy(() -> set(Map.of("max_connections", 200)))
        .hasMessageContaining("UnitSet's parameters");
    assertThat(drift()).isEmpty();

    assertThat(set(Map.of("jit_above_cost", 5, "max_connections", 200)))
        .contains("upm set", "max_connections=200");
    unit.sql("ALTER SYSTEM SET geqo = off");
    awaitSetting("jit_above_cost", "5");
    assertThat(drift()).hasSize(2).anyMatch(one -> one.contains("ALTER SYSTEM RESET geqo"));

    set(Map.of("jit_above_cost", 100000));
    unit.sql("ALTER SYSTEM RESET geqo");
    assertThat(drift()).isEmpty();
  }

  @Test
  void hasTheServerCheckAConfiguration() {
    assertThat(checked().succeeded()).isTrue();
    unit.parameters().put("timezone", "Mars/Base");
    ProcessRunner.Result refused = checked();
    unit.parameters().remove("timezone");

    assertThat(refused.succeeded()).isFalse();
    assertThat(refused.output().lines().findFirst().orElseThrow()).contains("Mars/Base");
  }

  @Test
  void changesPasswordsAlsoWhenAskedTwiceAndLogsNone() {
    LiveAccounts live = unit.lifecycle().liveAccounts().orElseThrow();
    Accounts wanted = user -> Optional.of(Password.of("new: \\'" + user));
    Accounts none = _ -> Optional.empty();
    assertThatThrownBy(
            () -> live.change(unit.instance(), _ -> Optional.of(Password.of("a\n")), none))
        .hasMessageContaining("a single line");

    assertThat(live.change(unit.instance(), wanted, none)).isEmpty();
    assertThat(live.change(unit.instance(), wanted, none)).isEmpty();
    unit.passwords().replaceAll((user, _) -> "new: \\'" + user);

    String monitor =
        PostgresLogin.local(unit.instance(), "monitor", Password.of(""))
            .conninfo(unit.layout().passfile());
    assertThat(
            PostgresPrograms.of(unit.instance())
                .run(
                    unit.box(),
                    "psql",
                    List.of("-XAtw", monitor),
                    "SELECT pg_has_role('pg_monitor', 'member')",
                    PostgresUnit.PATIENCE))
        .isEqualTo("t\n");
    assertThat(unit.box().log()).doesNotContain("SCRAM-SHA-256$", "new: ");
  }

  @Test
  void takesARenewedCertificateAndKeepsItsSessions(@TempDir Path folder) throws Exception {
    try (PostgresSession open = unit.session("postgres")) {
      for (int days : List.of(2, 3)) {
        TestCertificate certificate =
            TestCertificate.make(Files.createTempDirectory(folder, ""), days);
        certificate.write(Files.createDirectories(unit.certificate()));
        await()
            .atMost(PostgresUnit.PATIENCE)
            .ignoreExceptions()
            .until(() -> {
              unit.probe();
              reload();
              return shownEnd().equals(certificate.ends());
            });
      }
      assertThat(open.value("SELECT 1")).isEqualTo("1");
    }
  }

  @Test
  void startsAfterACrashWhoseProcessIdIsAnothersNowOnAVolumeThatWasOpenedToTheGroup()
      throws Exception {
    unit.sql("CREATE TABLE kept AS SELECT 7 AS seven");
    unit.kill();
    String other =
        unit.box()
            .exec("999:999", List.of("sh", "-c", "sleep 900 >/dev/null 2>&1 & echo $!"))
            .getStdout()
            .strip();
    Path lock = unit.layout().data().resolve("postmaster.pid");
    Files.writeString(lock, Files.readString(lock).replaceFirst("\\d+", other));
    Files.setPosixFilePermissions(
        unit.layout().data(), PosixFilePermissions.fromString("rwxrwx---"));

    assertThat(unit.start().value("SELECT seven FROM kept")).isEqualTo("7");
  }

  @Test
  void saysThatItsVolumeIsFull() throws Exception {
    unit.stop();
    Path filler = unit.instance().layout().data().resolve("filler");
    Files.write(
        filler, new byte[(int) Files.getFileStore(filler.getParent()).getUsableSpace() - 8192]);
    String reason = unit.probe().reason();
    Files.delete(filler);
    unit.start();

    assertThat(reason).startsWith("the data volume is full");
  }

  @Test
  void initialisesAsAUserThatTheImageDoesNotKnow() throws Exception {
    Path home = Files.createDirectory(unit.box().root().resolve("stranger"));
    var command = new ArrayList<>(List.of("env"));
    PostgresPrograms.nameUser(home, "100123:0")
        .forEach((name, value) -> command.add(name + "=" + value));
    command.addAll(List.of("initdb", "--no-sync", "--username=postgres", "/tmp/stranger"));
    unit.box()
        .exec(
            "0:0",
            List.of(
                "sh", "-c", "chmod o+x %s; chown -R 100123 %s".formatted(unit.box().root(), home)));

    assertThat(unit.box().exec("100123:0", command.subList(4, command.size())).getExitCode())
        .isNotZero();
    assertThat(unit.box().exec("100123:0", command).getExitCode()).isZero();
  }

  @Test
  void findsBloatAndASlotThatNobodyReadsAndHasNoProbeWaitForThat() throws Exception {
    unit.sql(
        "CREATE TABLE swollen WITH (autovacuum_enabled = off) AS SELECT n, repeat('x', 200) AS text FROM generate_series(1, 20000) n",
        "DELETE FROM swollen WHERE n % 10 > 0",
        "ANALYZE swollen",
        "SELECT pg_create_physical_replication_slot('forgotten', true)");
    for (int file = 0; file < 4; file++) {
      unit.sql("SELECT pg_logical_emit_message(true, 'a', 'b')", "SELECT pg_switch_wal()");
    }
    Health ready = unit.probe();
    try (var metrics = new PostgresMetrics(unit.agent(), _ -> Map.of());
        PostgresSession obstacle = unit.session("postgres")) {
      obstacle.run("BEGIN; LOCK pg_prepared_xacts");
      assertThat(metrics.addWarnings(unit.instance(), ready).facts())
          .doesNotContainKey("advice.slot");
      obstacle.run("ROLLBACK");
      // The timeout ends before the next round, so the result comes from the check that was
      // blocked.
      await()
          .atMost(Duration.ofSeconds(25))
          .untilAsserted(() -> {
            assertThat(metrics.addWarnings(unit.instance(), ready).facts().get("advice.slot"))
                .contains("pg_drop_replication_slot('forgotten')");
            assertThat(metrics.collect(unit.instance(), PostgresUnit.PATIENCE))
                .filteredOn(sample -> sample.family().name().equals("postgresql_table_bloat_bytes"))
                .singleElement()
                .satisfies(sample -> assertThat(sample.value()).isBetween(4e6, 5.5e6));
          });
    }
    unit.sql("SELECT pg_drop_replication_slot('forgotten')");
  }

  /**
   * The test writes files as root, so the server couldn't read them when the probe made it reload.
   */
  private void reload() {
    unit.box().own();
    unit.sql("SELECT pg_reload_conf()");
  }

  private void awaitSetting(String name, String value) {
    await().atMost(PostgresUnit.PATIENCE).until(() -> unit.value("SHOW " + name), value::equals);
  }

  private Instant shownEnd() throws Exception {
    try (var plain = new Socket(unit.box().address(), unit.box().port())) {
      // The protocol's SSLRequest.
      plain.getOutputStream().write(new byte[] {0, 0, 0, 8, 4, (byte) 0xd2, 0x16, 0x2f});
      assertThat(plain.getInputStream().read()).isEqualTo('S');
      var tls = (SSLSocket) new NonValidatingFactory("").createSocket(plain, "localhost", 0, true);
      return ((X509Certificate) tls.getSession().getPeerCertificates()[0])
          .getNotAfter()
          .toInstant();
    }
  }

  private void deliver(Path folder) {
    LiveParameters live = unit.lifecycle().live().orElseThrow();
    var changes =
        live.changes(unit.instance(), unit.instance().layout().config(), unit.configure(folder));
    assertThat(changes).hasSize(2).allMatch(change -> change.impact() == Impact.DYNAMIC);
    live.apply(unit.instance(), changes);
    unit.configure();
    assertThat(drift()).isEmpty();
  }

  private ProcessRunner.Result checked() {
    Path candidate = unit.configure(unit.box().root().resolve("candidate"));
    return unit.box()
        .run(
            unit.lifecycle().checkConfig(unit.instance(), candidate).orElseThrow(),
            new byte[0],
            PostgresUnit.PATIENCE);
  }

  private String set(Map<String, Object> variables) {
    return unit.run("set-variable", new VariableParameters(variables, null, null, null)).message();
  }

  private List<String> drift() {
    return unit.lifecycle()
        .live()
        .orElseThrow()
        .drift(unit.instance(), unit.instance().layout().config());
  }
}
