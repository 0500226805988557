package io.upm.acceptance.node.pgbouncer;

import static io.upm.acceptance.node.support.ProxiedSet.PASSWORD;
import static io.upm.acceptance.node.support.ProxiedSet.USER;
import static io.upm.acceptance.node.support.ProxiedSet.answers;
import static io.upm.acceptance.node.support.ProxiedSet.ask;
import static io.upm.acceptance.node.support.ProxiedSet.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.acceptance.node.support.KeptClients;
import io.upm.acceptance.node.support.ProxiedSet;
import io.upm.acceptance.node.support.ProxyScenarios;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the proxy scenarios on PgBouncer, and checks the plugin's assumptions about it. */
@Tag("pgbouncer")
@Tag("postgresql")
class PgbouncerScenariosIT extends ProxyScenarios {
  @Override
  public ProxiedSet.Kind kind() {
    return ProxiedSet.Kind.PGBOUNCER;
  }

  @Override
  public String clientLimit() {
    return "max_client_conn";
  }

  @Test
  void theReadOnlyPoolUsesStandbysThatAreNotFenced() throws Exception {
    String fenced = set.replica();
    String address = cluster.podAddress(fenced);
    try (Connection reader = set.connect(set.address(), 6433, USER, PASSWORD, "")) {
      assertThat(run(reader, "SELECT pg_is_in_recovery()")).isEqualTo("t");
      set.tool.runInProcess("fence", fenced).expect(0);
      cluster.await(
          "no pooler lists the fenced standby",
          () ->
              set.proxyPods().stream()
                  .noneMatch(pod -> file(pod, "readonly.ini").contains(fenced + ".")));
      assertThat(run(reader, "SELECT host(inet_server_addr()) WHERE pg_is_in_recovery()"))
          .isNotEmpty()
          .isNotEqualTo(address);
    } finally {
      set.tool.runInProcess("unfence", fenced).expect(0);
    }
  }

  @Test
  void anotherVersionAndItsRevertLoseNoAcknowledgedRow() throws Exception {
    try (var clients = new KeptClients(set)) {
      for (String version : List.of("1.24.1", proxyVersion())) {
        set.tool.run("upgrade", set.proxy, "--to", version).expect(0);

        assertThat(set.proxyPods())
            .allSatisfy(pod ->
                assertThat(cluster.execOrFail(pod, "pgbouncer", "pgbouncer", "--version"))
                    .contains(version));
        clients.awaitWrites();
      }
      clients.verifyRows();
    }
  }

  @Test
  void aCancelRequestReachesTheRightUnit() throws Exception {
    try (Connection client = set.connect();
        Statement statement = client.createStatement()) {
      statement.setQueryTimeout(1);
      for (int attempt = 0; attempt < 8; attempt++) {
        assertThatThrownBy(() -> statement.execute("SELECT pg_sleep(20)"))
            .hasMessageContaining("canceling statement");
      }
    }
  }

  @Test
  void statusReportsThatTheServerCannotBeReached() {
    setParameters(Map.of("server_tls_sslmode", "require", "server_tls_protocols", "tlsv1.0"));
    try {
      cluster.await(
          "status says so",
          () -> {
            Thread.startVirtualThread(() -> answers(set::connect));
            return set.tool
                .status(set.name)
                .out()
                .replaceAll("\\s+", " ")
                .contains("PgBouncer can't connect");
          });
    } finally {
      setParameters(Map.of());
    }
    awaitLoginsAtAllUnits();
  }

  /**
   * The driver closes the statements that it has evicted from its cache when it sends the next
   * statement. PgBouncer answers each close in a separate packet, and stops reading if the socket's
   * send buffer is full.
   */
  @Test
  void closingManyPreparedStatementsDoesNotHang() throws Exception {
    for (int count = 100; count <= 300; count += 25) {
      try (Connection client =
          set.connect(
              set.address(), 6432, USER, PASSWORD, "&prepareThreshold=1&socketTimeout=10")) {
        var statements = new ArrayList<PreparedStatement>();
        for (int at = 0; at < count; at++) {
          statements.add(client.prepareStatement("SELECT 1"));
          statements.getLast().execute();
        }
        run(client, "BEGIN");
        for (PreparedStatement statement : statements) {
          statement.close();
        }
        assertThat(run(client, "SELECT 2")).isEqualTo("2");
      }
    }
  }

  @Test
  void aChangeToSessionModeDiscardsWhatClientsLeftInThePool() {
    Callable<Connection> login =
        () -> set.connect(cluster.podAddress(set.proxy + "-0"), 6432, USER, PASSWORD, "");
    String tenant = "SELECT current_setting('app.tenant', true)";
    ask(login, "SET app.tenant = 'first'");
    assertThat(ask(login, tenant)).isEqualTo("first");
    try {
      setParameters(Map.of("pool_mode", "Session"));

      cluster.await(
          "the unit has the mode",
          () -> file(set.proxy + "-0", "settings.ini").contains("pool_mode = session"));
      set.awaitHealthy();
      assertThat(ask(login, tenant)).isNotEqualTo("first");
      assertThat(shareAServerProcess()).isFalse();
    } finally {
      setParameters(Map.of());
    }
    cluster.await("two clients share a server process", this::shareAServerProcess);
  }

  private boolean shareAServerProcess() {
    String host = cluster.podAddress(set.proxy + "-0");
    try (Connection one = set.connect(host, 6432, USER, PASSWORD, "");
        Connection other = set.connect(host, 6432, USER, PASSWORD, "")) {
      return run(one, "SELECT pg_backend_pid()").equals(run(other, "SELECT pg_backend_pid()"));
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  void theLookupRoleIsRepairedAndNoPasswordIsCopied() throws Exception {
    assertThat(file(set.proxy + "-0", "userlist.txt").lines())
        .map(line -> line.split("\"")[1])
        .containsExactly("pgbouncer_admin", "upm_pooler_billing_proxy");
    set.administer("ALTER ROLE upm_pooler_billing_proxy NOLOGIN PASSWORD 'other'");
    set.administer(
        "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename LIKE 'upm_pooler%'");
    cluster.await("logins work again", () -> answers(set::connect));
    // Another unit's pool may still have the failed login in its cache.
    cluster.await(
        "the lookup is denied to a client",
        () ->
            ask(
                    () -> set.connect(set.address(), 6432, USER, PASSWORD, "&PGDBNAME=postgres"),
                    "SELECT upm_pgbouncer.lookup('postgres')")
                .contains("permission denied"));
  }

  @Test
  void bothSidesUseTlsAndABadCipherIsRolledBack(@TempDir Path folder) throws Exception {
    createCertificate(folder);
    useCertificate();
    setParameters(
        Map.of("server_tls_sslmode", "verify-ca", "server_tls_ca_file", "/CERT_MOUNT/ca.crt"));
    set.awaitHealthy();
    Callable<Connection> verified =
        () ->
            set.connect(
                set.address(),
                6432,
                USER,
                PASSWORD,
                "&sslmode=verify-ca&sslrootcert=" + folder.resolve("ca.crt"));
    assertThat(ask(verified, "SELECT ssl FROM pg_stat_ssl WHERE pid = pg_backend_pid()"))
        .isEqualTo("t");
    setParameters(Map.of("client_tls_ciphers", "none-such"));
    cluster.await(
        "status has the refusal",
        () ->
            set.tool.status(set.name).out().replaceAll("\\s+", " ").contains("PgBouncer refuses"));
    assertThat(set.tool.status(set.name).out())
        .contains("spec.proxy.parameters")
        .doesNotContain("edit unitset " + set.proxy);
    assertThat(answers(verified)).isTrue();
    setParameters(Map.of());
    awaitLoginsAtAllUnits();
  }

  private String file(String pod, String name) {
    return cluster.execOrFail(pod, "pgbouncer", "cat", "/DATA_MOUNT/pgbouncer/" + name);
  }
}
