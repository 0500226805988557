package io.upm.plugin.proxysql.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.kit.client.ReportedCas;
import io.upm.plugin.kit.topology.ListedServer;
import io.upm.plugin.proxysql.ProxysqlEngine;
import io.upm.plugin.proxysql.ProxysqlPlugin;
import io.upm.spi.Password;
import io.upm.spi.topology.Credential;
import io.upm.spi.topology.FollowedTopology;
import io.upm.spi.topology.FollowedTopology.Phase;
import io.upm.spi.topology.NodeTls;
import io.upm.testkit.FollowedSamples;
import io.upm.testkit.engine.EngineBox;
import io.upm.testkit.engine.LocalImages;
import io.upm.testkit.engine.ProxyBench;
import io.upm.testkit.engine.TestCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;

/** Tests a real ProxySQL in front of one MySQL server. */
@EnabledIfEnvironmentVariable(named = "PROXYSQL", matches = ".+")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ProxysqlSyncIT {
  private static final String READY = "All proxies follow";
  private static final String READ = "SELECT count(*) FROM shop.t";
  private static final String WRITE = "INSERT INTO shop.t VALUES (1)";
  private static final FollowedTopology PRIMARY = FollowedSamples.of(Phase.STEADY, "P--");

  @AutoClose private EngineBox mysql;
  private TestCertificate own;
  private TestCertificate foreign;
  private EngineBox box;
  private ProxyBench<ProxysqlSyncSpec> proxy;

  @BeforeAll
  void startMysql(@TempDir Path keys) throws Exception {
    own = TestCertificate.makeWithCa(keys);
    foreign = TestCertificate.makeWithCa(keys);
    mysql = new EngineBox(new LocalImages("mysql").all().getLast(), "mysqld", 1024, 0);
    own.write(mysql.root());
    run(
        """
        set -- --no-defaults --datadir=/tmp/data --socket=/tmp/socket --secure-file-priv=NULL
        mysqld "$@" --initialize-insecure
        mysqld "$@" --daemonize --log-error=/tmp/log --skip-name-resolve --mysqlx=OFF \
        --ssl-ca=$PWD/ca.crt --ssl-cert=$PWD/tls.crt --ssl-key=$PWD/tls.key
        """);
    administer(
        "CREATE USER root IDENTIFIED BY 'root', app IDENTIFIED BY 'app'; GRANT ALL ON *.* TO root; CREATE DATABASE shop; CREATE TABLE shop.t (n int); GRANT ALL ON shop.* TO app");
  }

  @BeforeEach
  void startProxy() throws Exception {
    var plugin = new ProxysqlPlugin();
    String image = new LocalImages("proxysql").all().getLast();
    box = new EngineBox(image, "proxysql", 512, plugin.descriptor());
    own.write(box.root().resolve("certificate"));
    int adminPort = box.ports().get(plugin.descriptor().ports().indexOf(ProxysqlEngine.ADMIN_PORT));
    var spec =
        new ProxysqlSyncSpec(
            List.of(new ListedServer("proxy-0", box.address(), adminPort)),
            ServerPlanTest.SPEC.secret(),
            Optional.empty(),
            Optional.empty(),
            "db",
            ProxysqlSyncSpec.UserFilter.DEFAULT,
            ProxysqlSyncSpec.Routing.DEFAULT,
            List.of());
    proxy = new ProxyBench<>(plugin, box, new ProxysqlSync(), spec);
    proxy.credentials.put(ProxysqlSyncSpec.PROXY, new Credential("proxysql", ProxyBench.PASSWORD));
    proxy.credentials.put(ProxysqlSyncSpec.DATABASE, new Credential("root", Password.of("root")));
  }

  @AfterEach
  void stopProxy() {
    proxy.close();
    box.close();
  }

  @Test
  void servesAStandbysReadsAndNothingOfAFencedSet() throws Exception {
    administer("SET GLOBAL super_read_only = ON");
    follow(FollowedSamples.standby("R--"), READY);
    assertThat(proxy.probe().ready()).isTrue();
    // The Secret follows after the account. A login without TLS needs the password itself.
    assertThatThrownBy(() -> execute(READ, "DISABLED")).isInstanceOf(SQLException.class);
    proxy.declaredPasswords.put("app", List.of(Password.of("app")));
    proxy.settleAt(READY);
    execute(READ, "DISABLED");
    assertThatThrownBy(() -> execute(WRITE, "REQUIRED")).hasMessageContaining("read-only");

    try (Connection open = connect("REQUIRED")) {
      open.createStatement().execute("BEGIN");
      follow(FollowedSamples.standby("---"), "serve no clients");
      assertThatThrownBy(() -> open.createStatement().execute(READ))
          .isInstanceOf(SQLException.class);
    }
    assertThat(reads()).isFalse();

    administer("SET GLOBAL read_only = OFF");
    follow(PRIMARY, READY);
    execute(WRITE, "REQUIRED");
  }

  @Test
  void theRuntimeVerifiesTheProxyOnlyIfItsSetRequestsThat() throws Exception {
    follow(PRIMARY, READY);
    Path files = box.root().resolve("certificate");
    proxy.cas.put("proxy-0", caIn(files));
    proxy.settleAt(READY);

    foreign.write(files);
    proxy.settleAt(ReportedCas.REFUSED);

    // The agent now reports the new CA, as after a rotation.
    Files.writeString(files.resolve(NodeTls.VERIFY_PEERS), "");
    proxy.settleAt(READY);
  }

  @Test
  void theProxyVerifiesMysqlAndFollowsItsCa() throws Exception {
    String oldCa = caIn(mysql.root());
    proxy.cas.put("a", oldCa);
    follow(PRIMARY, READY);
    execute(READ, "REQUIRED");

    foreign.write(mysql.root());
    administer("ALTER INSTANCE RELOAD TLS");
    run(
        "sql \"$(sql \"SELECT concat('KILL ', id, ';') FROM information_schema.processlist WHERE user = 'app'\")\"");
    assertThat(reads()).isFalse();
    assertThat(box.log()).containsIgnoringCase("SSL error");

    proxy.cas.put("a", oldCa + "," + caIn(mysql.root()));
    proxy.until(Duration.ofSeconds(45), _ -> reads());
  }

  private static String caIn(Path folder) throws IOException {
    return Files.readString(folder.resolve("ca.crt")).replaceAll("-----.*-----|\\s", "");
  }

  private void follow(FollowedTopology roles, String expected) {
    proxy.reportRoles("MysqlReplication", roles, mysql.address(), 3306);
    proxy.settleAt(expected);
  }

  private boolean reads() {
    try {
      execute(READ, "REQUIRED");
      return true;
    } catch (SQLException e) {
      return false;
    }
  }

  private void execute(String sql, String sslMode) throws SQLException {
    try (Connection client = connect(sslMode)) {
      client.createStatement().execute(sql);
    }
  }

  private Connection connect(String sslMode) throws SQLException {
    String url = "jdbc:mysql://%s:%s/shop?socketTimeout=5000&sslMode=%s";
    return DriverManager.getConnection(
        url.formatted(box.address(), box.port(), sslMode), "app", "app");
  }

  private void administer(String sql) {
    run("sql \"%s\"".formatted(sql));
  }

  private void run(String script) {
    mysql.own();
    String prelude = "cd $0; sql() { mysql -uroot -S /tmp/socket -Ne \"$1\"; }; ";
    var result =
        mysql.exec("999:999", List.of("sh", "-ec", prelude + script, mysql.root().toString()));
    assertThat(result.getExitCode()).as(result.getStderr()).isZero();
  }
}
