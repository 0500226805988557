package io.upm.plugin.mysql.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.kit.activity.AffectedClients.Client;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.MysqlPlugin;
import io.upm.plugin.mysql.activity.MysqlPlainClients;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.client.SuperuserAccounts;
import io.upm.plugin.mysql.clone.LocalClone;
import io.upm.spi.Password;
import io.upm.spi.config.Impact;
import io.upm.spi.config.ParameterChange;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.LiveAccounts;
import io.upm.spi.instance.ProcessSpec;
import io.upm.testkit.engine.LocalImages;
import io.upm.testkit.engine.TestCertificate;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Required TLS, the administrator's networks and unlisted options, on a real server. */
@ParameterizedClass(name = "{0}")
@MethodSource("units")
final class UpmParametersIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final MysqlUnit unit;

  UpmParametersIT(MysqlUnit unit) {
    this.unit = unit;
  }

  static Stream<MysqlUnit> units() {
    return new LocalImages("mysql")
        .all().stream()
            .map(image -> MysqlUnit.running(MysqlUnit.Plan.of(image, MysqlEngine.STANDALONE, 0)));
  }

  @Test
  void requireTlsRefusesOnlyPlainLogins(@TempDir Path folder) throws Exception {
    TestCertificate.make(folder).write(unit.instance().layout().volumes().get("certificate"));
    assertThat(unit.probe().facts()).doesNotContainKey("certificate");
    assertThat(plainLogin()).contains("monitor@%");

    assertThat(unit.reconfigure(Map.of("require_tls", "ON")))
        .extracting(ParameterChange::impact)
        .containsExactly(Impact.DYNAMIC);
    assertThat(plainLogin()).contains("ERROR 3159");
    assertThat(unit.value("SELECT 1")).isEqualTo("1");

    unit.reconfigure(Map.of());
    assertThat(plainLogin()).contains("monitor@%");
  }

  @Test
  void thePerformanceSchemaShowsTheClientsWithoutTls() throws Exception {
    assertThatThrownBy(() -> MysqlPlainClients.find(new MysqlUnitContext(unit)))
        .hasMessageContaining("performance_schema is off");
    var plan = MysqlUnit.Plan.of(unit.box().image(), MysqlEngine.STANDALONE, 0);
    try (var server = MysqlUnit.running(plan.withMemory(1024))) {
      String url =
          "jdbc:mysql://%s:%s/?allowPublicKeyRetrieval=true&sslMode="
              .formatted(server.box().address(), server.box().port());
      server.run("CREATE USER plain IDENTIFIED BY 'a', secure IDENTIFIED BY 'b'");
      try (var _ = DriverManager.getConnection(url + "DISABLED", "plain", "a");
          var _ = DriverManager.getConnection(url + "REQUIRED", "secure", "b")) {
        assertThat(MysqlPlainClients.find(new MysqlUnitContext(server)))
            .extracting(Client::user)
            .containsOnlyOnce("plain")
            .doesNotContain("secure");
      }
    }
  }

  private String plainLogin() {
    return login("monitor", "mon secret", "DISABLED");
  }

  private String login(String user, String password, String sslMode) {
    List<String> command =
        List.of(
            "mysql",
            "--user=" + user,
            "--host=" + unit.box().address(),
            "--port=" + unit.box().port(),
            "--ssl-mode=" + sslMode,
            "--get-server-public-key");
    var client = new ProcessSpec(command, Map.of("MYSQL_PWD", password), unit.data());
    return unit.box()
        .run(client, "SELECT CURRENT_USER();".getBytes(StandardCharsets.UTF_8), TIMEOUT)
        .output();
  }

  @Test
  void unlistedOptionsAreCheckedAppliedAndReverted() {
    Map.of(
            "no_such_option", "1",
            "innodb_flushing_avg_loops", "many",
            "lc_time_names", "xx_XX",
            "innodb_doublewrite_pages", "many",
            "clone_no_such_option", "1")
        .forEach((name, value) ->
            assertThatThrownBy(() -> unit.reconfigure(Map.of(name, value)))
                .as(name)
                .hasMessageMatching("(?s).*(%s|%s).*".formatted(name, value)));

    String values =
        "SELECT CONCAT_WS(' ', @@global.lc_time_names, @@global.query_prealloc_size,"
            + " @@global.automatic_sp_privileges, @@global.clone_max_concurrency)";
    String defaults = unit.value(values);
    assertThat(
            unit.reconfigure(
                Map.of(
                    "LC-Time-Names", "de_DE",
                    "query_prealloc_size", "16K",
                    "automatic_sp_privileges", "false",
                    "clone_max_concurrency", "3")))
        .hasSize(4)
        .allMatch(change -> change.impact() == Impact.DYNAMIC);
    assertThat(unit.value(values)).isEqualTo("de_DE 16384 0 3");
    unit.reconfigure(Map.of());
    assertThat(unit.value(values)).isEqualTo(defaults);

    assertThat(unit.reconfigure(Map.of("ft_min_word_len", "2")))
        .extracting(ParameterChange::impact)
        .containsExactly(Impact.RESTART);
    unit.stop();
    unit.start();
    assertThat(unit.value("SELECT @@ft_min_word_len")).isEqualTo("2");
    unit.reconfigure(Map.of());
  }

  @Test
  void noVariableIsTakenForATypo() {
    var plugin = new MysqlPlugin();
    EngineVersion version = unit.instance().version();

    assertThat(unit.rows("SHOW GLOBAL VARIABLES"))
        .map(row -> row.get("variable_name"))
        .filteredOn(name -> plugin.insteadOfParameter(name, version).isEmpty())
        .flatMap(name -> plugin.parameters(version).check(Map.of(name, "1")))
        .noneMatch(problem -> problem.toString().contains("write "));
  }

  @Test
  void theAdministratorLogsInOnlyFromItsNetworks() throws Exception {
    unit.run("CREATE DATABASE shop");
    unit.run("CREATE TABLE shop.legacy (id INT) ENGINE = MyISAM");
    unit.run("CREATE VIEW shop.everything AS SELECT 1 AS one");
    // The plugin's logins arrive from the gateway, and those of a client in the container don't.
    String agent = unit.box().gateway();

    limitTo(agent + "/8", "root@10.0.0.0/8");
    unit.run(
        "CREATE DEFINER = root@'10.0.0.0/8' VIEW shop.wide AS SELECT one FROM shop.everything");
    limitTo(agent, "locked");
    assertThat(unit.value("SELECT one FROM shop.wide")).isEqualTo("1");

    String narrower = agent + ", " + unit.box().address() + "/16";
    unit.reconfigure(Map.of("superuser_networks", narrower));
    await()
        .pollInterval(Duration.ofSeconds(1))
        .untilAsserted(() ->
            assertThat(unit.probe().toString())
                .contains("Recreate them with DEFINER = `root`@`%`"));
    unit.run("CREATE OR REPLACE DEFINER = 'root'@'%' VIEW shop.wide AS SELECT 1 AS one");
    limitTo(narrower, "/16");
    limitTo(agent, "locked");
    try (MysqlSession reader = unit.session(SuperuserAccounts.READER, "admin secret")) {
      assertThatThrownBy(() -> LocalClone.bytes(reader)).hasMessageContaining("shop.legacy");
      assertThatThrownBy(() -> reader.rows("SELECT * FROM shop.legacy"))
          .hasMessageContaining("denied");
    }

    rotate("admin secret", "another");
    unit.session(SuperuserAccounts.READER, "another").close();
    assertThatThrownBy(() -> unit.session("root", "admin secret")).hasMessageContaining("denied");
    rotate("another", "admin secret");

    limitTo("all", "root@%");
    await()
        .untilAsserted(() ->
            assertThat(
                    unit.rows(
                        "SELECT user FROM mysql.user WHERE host = '%' AND account_locked = 'Y'"))
                .containsExactly(Map.of("user", SuperuserAccounts.READER)));
    unit.run("DROP DATABASE shop");
  }

  private void limitTo(String networks, String expected) {
    unit.reconfigure(Map.of("superuser_networks", networks));
    await()
        .pollInterval(Duration.ofSeconds(1))
        .atMost(TIMEOUT)
        .untilAsserted(() -> {
          Health health = unit.probe();
          assertThat(login("root", "admin secret", "REQUIRED"))
              .as(health::toString)
              .contains(expected);
        });
  }

  private void rotate(String from, String to) {
    LiveAccounts live = unit.lifecycle().liveAccounts().orElseThrow();
    Accounts desired =
        user ->
            Optional.ofNullable(user.equals("root") ? to : unit.passwords().get(user))
                .map(Password::of);
    assertThat(live.change(unit.instance(), desired, _ -> Optional.empty())).isEmpty();
    unit.passwords().put("root", to);
    assertThat(
            live.settle(
                unit.instance(),
                user -> Optional.of(Password.of(from)).filter(_ -> user.equals("root"))))
        .isEmpty();
  }
}
