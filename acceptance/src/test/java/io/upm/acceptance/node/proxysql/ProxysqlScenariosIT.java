package io.upm.acceptance.node.proxysql;

import static io.upm.acceptance.node.support.ProxiedSet.PASSWORD;
import static io.upm.acceptance.node.support.ProxiedSet.USER;
import static io.upm.acceptance.node.support.ProxiedSet.answers;
import static io.upm.acceptance.node.support.ProxiedSet.ask;
import static io.upm.acceptance.node.support.ProxiedSet.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.PodBuilder;
import io.upm.acceptance.node.support.Calls;
import io.upm.acceptance.node.support.KeptClients;
import io.upm.acceptance.node.support.PodFaults;
import io.upm.acceptance.node.support.ProxiedSet;
import io.upm.acceptance.node.support.ProxyScenarios;
import io.upm.plugin.proxysql.client.WireSession;
import io.upm.plugin.proxysql.engine.ProxysqlConfig;
import io.upm.spi.Password;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.topology.Endpoint;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** ProxySQL in front of MySQL on a node. */
@Tag("proxysql")
@Tag("mysql")
@NeedsProxysql
class ProxysqlScenariosIT extends ProxyScenarios {
  private static final String SERVER =
      "SELECT variable_value FROM performance_schema.global_variables WHERE variable_name = 'hostname'";

  @Override
  public ProxiedSet.Kind kind() {
    return ProxiedSet.Kind.PROXYSQL;
  }

  /** Some tests log in without TLS, and one with a plugin that is off by default in MySQL 8.4. */
  @Override
  public String adaptExample(String manifest) {
    return manifest.replace(
        "  proxy:", "  parameters: {mysql_native_password: true, require_tls: false}\n  proxy:");
  }

  @Override
  public Map<String, Object> usualParameters() {
    return Map.of("mysql-multiplexing", true, "require_tls", false);
  }

  @Override
  public String clientLimit() {
    return "mysql-max_connections";
  }

  @Test
  void splitReadsAvoidFencedReplicasAndWeightsStay() throws Exception {
    String fenced = set.replica();
    String row = " WHERE hostgroup_id = 1 AND hostname LIKE '%s.%%'".formatted(fenced);
    admin("UPDATE mysql_servers SET weight = 10000000" + row, "LOAD MYSQL SERVERS TO RUNTIME");
    cluster.edit(
        "ProxysqlSync", set.proxy, spec -> spec.put("routing", Map.of("readWriteSplit", true)));
    try (Connection client = first(USER, PASSWORD, "")) {
      cluster.await(
          "reads go to the heaviest replica",
          () -> ask(() -> first(USER, PASSWORD, ""), SERVER).equals(fenced));
      run(client, "BEGIN");
      assertThat(run(client, SERVER)).isEqualTo(set.primary());
      run(client, "COMMIT");
      set.tool.runInProcess("fence", fenced).expect(0);
      cluster.await(
          "the replica leaves",
          () -> !admin("SELECT status FROM runtime_mysql_servers" + row).equals("ONLINE"));
      assertThat(run(client, SERVER)).isNotIn(fenced, set.primary());
    } finally {
      set.tool.runInProcess("unfence", fenced).expect(0);
      cluster.edit("ProxysqlSync", set.proxy, spec -> spec.remove("routing"));
    }
    cluster.await(
        "the replica is back",
        () ->
            admin("SELECT status || weight FROM runtime_mysql_servers" + row)
                .equals("ONLINE10000000"));
  }

  @Test
  void whatUsersAddSurvivesASwitchoverAndARestart() {
    admin(
        "INSERT INTO mysql_query_rules (rule_id, active, match_pattern, error_msg) VALUES (1, 1, 'mine', 'my rule')",
        "INSERT INTO mysql_users (username, password) VALUES ('mine', 'secret')",
        "INSERT INTO mysql_servers (hostgroup_id, hostname) VALUES (7, 'store-readonly')",
        "SAVE MYSQL QUERY RULES TO DISK",
        "SAVE MYSQL USERS TO DISK",
        "SAVE MYSQL SERVERS TO DISK");
    cluster.edit(
        "ProxysqlSync",
        set.proxy,
        spec ->
            spec.put(
                "queryRules",
                List.of(Map.of("matchPattern", "declared", "errorMsg", "it's  declared"))));
    set.switchOver();
    set.tool.runInProcess("restart", "unit/" + set.proxy + "-0").expect(0);
    assertThat(ask(() -> first(USER, PASSWORD, ""), "SELECT 'mine'")).contains("my rule");
    assertThat(ask(set::connect, "SELECT 'declared'")).contains("it's  declared");
    assertThat(admin("SELECT hostname FROM runtime_mysql_servers WHERE hostgroup_id = 7"))
        .isEqualTo("store-readonly");
    assertThat(admin("SELECT password FROM mysql_users WHERE username = 'mine'"))
        .isEqualTo("secret");
  }

  @Test
  void anUndeclaredUserLogsInOverTlsAndARotationKeepsBothPasswords() throws Exception {
    set.administer("CREATE USER 'manual' IDENTIFIED WITH caching_sha2_password BY 'old'");
    set.administer("GRANT SELECT ON shop.* TO 'manual'");
    cluster.await("the user is copied", () -> acceptsOverTls("old"));
    set.administer("ALTER USER 'manual' IDENTIFIED BY 'new' RETAIN CURRENT PASSWORD");
    cluster.await("the new password works", () -> acceptsOverTls("new"));
    assertThat(acceptsOverTls("old"))
        .as("only ProxySQL 3 has a second password")
        .isEqualTo(admin("SELECT @@version").startsWith("3"));
    set.administer("ALTER USER 'manual' DISCARD OLD PASSWORD");
    cluster.await("the old password is refused", () -> !acceptsOverTls("old"));
    set.administer("ALTER USER 'manual' ACCOUNT LOCK");
    cluster.await("a locked user is refused", () -> !acceptsOverTls("new"));
  }

  private boolean acceptsOverTls(String password) {
    return answers(() -> first("manual", password, "&sslMode=REQUIRED"));
  }

  @Test
  void anAwkwardAdminPasswordAndARefusedMonitorDoNotAffectRouting() throws Exception {
    String secret = set.proxy + "-secret";
    try (var clients = new KeptClients(set)) {
      set.putSecret(secret, Map.of("proxysql", "*a;b:c' \"d", "monitor", "not in MySQL"));
      // A changed Pod gets its Secrets mounted again at once.
      set.proxyPods()
          .forEach(pod ->
              cluster
                  .client
                  .pods()
                  .inNamespace(cluster.namespace)
                  .withName(pod)
                  .edit(one ->
                      new PodBuilder(one)
                          .editMetadata()
                          .addToAnnotations("refresh", "1")
                          .endMetadata()
                          .build()));
      cluster.await(
          "the monitor was refused more often than it takes to shun a server",
          () ->
              adminAnswers()
                  && !admin(
                          "SELECT 1 FROM monitor.mysql_server_ping_log WHERE ping_error LIKE 'Access denied%' GROUP BY hostname HAVING count(*) > 3")
                      .isEmpty());
      cluster.await("the warning", this::warnsAboutMonitor);
      set.switchOver();
      assertThat(clients.awaitWrites().errors()).isEmpty();
    } finally {
      set.administer("CREATE USER monitor IDENTIFIED BY 'not in MySQL'");
    }
    cluster.await("the warning ends", () -> !warnsAboutMonitor());
    // A supplied ProxySQL 2 keeps a warning about its version.
    if (admin("SELECT @@version").startsWith("3")) {
      cluster.await("a healthy status", () -> set.tool.status(set.name).code() == 0);
    }
  }

  private boolean warnsAboutMonitor() {
    String unwrapped = set.tool.status(set.name).out().replaceAll("\\s+", " ");
    return unwrapped.contains("MySQL refuses the monitor's login");
  }

  @Test
  void readsAreRepeatableWithoutAutocommit() throws Exception {
    try (Connection client = set.connect()) {
      client.setAutoCommit(false);
      String before = run(client, "SELECT count(*) FROM ledger");
      set.administer("INSERT INTO ledger (n) VALUES (-7)");
      assertThat(run(client, "SELECT count(*) FROM ledger")).isEqualTo(before);
    }
  }

  @Test
  void aRuleWithRetriesCarriesAWriteOverAFailover() throws Exception {
    cluster.edit(
        "ProxysqlSync",
        set.proxy,
        spec ->
            spec.put(
                "queryRules", List.of(Map.of("matchPattern", "^INSERT IGNORE", "retries", 20))));
    cluster.await(
        "the rule is loaded",
        () -> !admin("SELECT 1 FROM runtime_mysql_query_rules WHERE retries = 20").isEmpty());
    try (Connection client = first(USER, PASSWORD, "");
        var faults = new PodFaults("mysqld")) {
      run(client, "SELECT count(*) FROM ledger");
      faults.kill(cluster.pod(set.primary()).orElseThrow());
      run(client, "INSERT IGNORE INTO ledger VALUES (-8, -8)");
      assertThat(run(client, "SELECT n FROM ledger WHERE id = -8")).isEqualTo("-8");
    }
  }

  @Test
  void theServerHasEveryVariableOfTheCatalogue() {
    assertThat(admin("SELECT group_concat(variable_name) FROM global_variables").split(","))
        .containsAll(
            ProxysqlConfig.catalog(EngineVersion.parse("2.7.1")).all().stream()
                .map(one -> one.name())
                .filter(name -> !name.equals("require_tls"))
                .toList());
  }

  @Test
  void aDeclaredUsersOldPasswordWorksWithoutTls() {
    set.declareUser("rotated", "old");
    set.declareUser("rotated", "new");
    boolean hasSecondPassword = admin("SELECT @@version").startsWith("3");
    cluster.await(
        "only ProxySQL 3 accepts the old password",
        () -> answers(() -> first("rotated", "old", "")) == hasSecondPassword);
  }

  @Test
  void longStatementsDoNotOverflowTheRulesStack() {
    assertThat(ask(set::connect, "/* a */ ".repeat(5000) + "SELECT 1")).isEqualTo("1");
    assertThat(ask(set::connect, "SELECT " + "@@autocommit, ".repeat(4000) + "1")).isEqualTo("1");
  }

  @Test
  void requireSecureTransportAppliesAtTheProxy() throws Exception {
    set.administer("SET GLOBAL require_secure_transport = ON");
    try {
      cluster.await(
          "TLS is required",
          () -> ask(() -> first(USER, PASSWORD, ""), "SELECT 1").contains("SSL is required"));
      assertThat(answers(() -> first(USER, PASSWORD, "&sslMode=REQUIRED"))).isTrue();
    } finally {
      set.administer("SET GLOBAL require_secure_transport = OFF");
    }
  }

  @Test
  void requireTlsAppliesToCopiedAndOwnUsersUntilItIsRemoved() {
    admin(
        "INSERT INTO mysql_users (username, password) VALUES ('local', 'secret')",
        "LOAD MYSQL USERS TO RUNTIME");
    String localUser = "SELECT max(use_ssl) FROM runtime_mysql_users WHERE username = 'local'";
    setParameters(Map.of("require_tls", true));
    try {
      cluster.await(
          "TLS is required",
          () -> ask(() -> first(USER, PASSWORD, ""), "SELECT 1").contains("SSL is required"));
      assertThat(answers(() -> first(USER, PASSWORD, "&sslMode=REQUIRED"))).isTrue();
      assertThat(admin(localUser)).isEqualTo("1");
    } finally {
      setParameters(Map.of());
    }
    cluster.await("TLS is optional", () -> answers(() -> first(USER, PASSWORD, "")));
    assertThat(admin(localUser)).isEqualTo("0");
  }

  @Test
  void withoutMultiplexingASessionKeepsItsOwnInsertId() throws Exception {
    String multiplexing =
        "SELECT variable_value FROM runtime_global_variables WHERE variable_name = 'mysql-multiplexing'";
    setParameters(
        Map.of(
            "mysql-multiplexing",
            false,
            "mysql-auto_increment_delay_multiplex",
            0,
            "mysql-default_authentication_plugin",
            "mysql_native_password"));
    cluster.await("multiplexing is off", () -> admin(multiplexing).equals("false"));
    try (Connection one = first(USER, PASSWORD, "");
        Connection other = first(USER, PASSWORD, "")) {
      run(one, "INSERT INTO ledger (n) VALUES (-9)");
      run(other, "INSERT INTO ledger (n) VALUES (-10)");
      assertThat(run(one, "SELECT n FROM ledger WHERE id = LAST_INSERT_ID()")).isEqualTo("-9");
      set.administer("CREATE USER legacy IDENTIFIED WITH mysql_native_password BY 'old'");
      set.administer("GRANT SELECT ON shop.* TO legacy");
      cluster.await(
          "a native account needs no TLS with that plugin",
          () -> answers(() -> first("legacy", "old", "")));
    } finally {
      setParameters(Map.of());
    }
    cluster.await("multiplexing is on", () -> admin(multiplexing).equals("true"));
  }

  @Test
  void aLaggingReplicaLeavesAndReturns() throws Exception {
    String replica = set.replica();
    String status =
        "SELECT status FROM runtime_mysql_servers WHERE hostgroup_id = 1 AND hostname LIKE '%s.%%'"
            .formatted(replica);
    try (var _ = new KeptClients(set);
        Connection blocker =
            set.connect(
                cluster.podAddress(replica),
                3306,
                "root",
                ProxiedSet.ADMIN_PASSWORD,
                "&sslMode=REQUIRED")) {
      assertThat(admin(status)).isEqualTo("ONLINE");
      run(blocker, "LOCK TABLES ledger READ");
      cluster.await("the replica leaves", () -> admin(status).equals("OFFLINE_SOFT"));
    }
    cluster.await("the replica returns", () -> admin(status).equals("ONLINE"));
  }

  @Test
  void hasComposeOperatorsConditions() {
    cluster.await(
        "servers and users are synced",
        () ->
            cluster.is("ProxysqlSync", set.proxy, "ServerReady")
                && cluster.is("ProxysqlSync", set.proxy, "UserReady"));
    cluster.edit("ProxysqlSync", set.proxy, spec -> spec.put("rule", Map.of("pattern", "nobody")));
    try {
      cluster.await(
          "no account matches", () -> !cluster.is("ProxysqlSync", set.proxy, "UserReady"));
      assertThat(cluster.is("ProxysqlSync", set.proxy, "ServerReady")).isTrue();
    } finally {
      cluster.edit("ProxysqlSync", set.proxy, spec -> spec.put("rule", Map.of("pattern", "%")));
    }
    awaitLoginsAtAllUnits();
  }

  @Test
  void setVariableChangesOneUnit() {
    var calls = new Calls(cluster, "proxysql");
    calls.make(
        "slow",
        set.proxy + "-0",
        "set-variable",
        "key: long_query_time, value: 123, section: mysql, username: admin");
    calls.awaitEnd("slow");
    assertThat(
            admin(
                "SELECT variable_value FROM runtime_global_variables WHERE variable_name = 'mysql-long_query_time'"))
        .isEqualTo("123");
  }

  @Test
  void lastInsertIdIsNeverWrongDuringASwitchover() throws Exception {
    try (var clients = new KeptClients(set);
        Connection open = set.connect()) {
      String old = beginSwitchoverDuring(open, -4);
      clients.awaitHold();
      assertThatThrownBy(() -> run(open, "SELECT 0 + LAST_INSERT_ID()"))
          .hasMessageContaining("during a switchover");
      run(open, "COMMIT");
      cluster.await("a new primary", () -> !set.primary().equals(old));
      clients.awaitWrites();
      run(open, "INSERT INTO ledger (n) VALUES (-5)");
      assertThat(run(open, "SELECT n FROM ledger WHERE id = LAST_INSERT_ID()")).isEqualTo("-5");
    }
  }

  @Test
  void bothSidesUseTls(@TempDir Path folder) throws Exception {
    createCertificate(folder);
    useCertificate();
    Path keys;
    try (var files = Files.newDirectoryStream(folder, "*.p12")) {
      keys = files.iterator().next();
    }
    String verified =
        "&sslMode=VERIFY_CA&trustCertificateKeyStorePassword=changeit&trustCertificateKeyStoreUrl="
            + keys.toUri();
    assertThat(
            ask(
                () -> first(USER, PASSWORD, verified),
                "SELECT variable_value FROM performance_schema.session_status WHERE variable_name = 'Ssl_version'"))
        .startsWith("TLS");
  }

  private Connection first(String user, String password, String options) throws SQLException {
    return set.connect(cluster.podAddress(set.proxy + "-0"), 6033, user, password, options);
  }

  /** Runs statements in the first unit's admin interface, and returns the value of the last. */
  private String admin(String... statements) {
    String encoded =
        cluster
            .client
            .secrets()
            .inNamespace(cluster.namespace)
            .withName(set.proxy + "-secret")
            .require()
            .getData()
            .get("proxysql");
    Password password =
        Password.of(new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8));
    try (var session =
        WireSession.open(
            WireSession.Peer.REMOTE_PROXY,
            new Endpoint("", cluster.podAddress(set.proxy + "-0"), 6032),
            "proxysql",
            password,
            Duration.ofSeconds(10))) {
      session.runAll(List.of(statements).subList(0, statements.length - 1));
      return session.value(statements[statements.length - 1]);
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  private boolean adminAnswers() {
    try {
      return admin("SELECT 1").equals("1");
    } catch (IllegalStateException e) {
      return false;
    }
  }
}
