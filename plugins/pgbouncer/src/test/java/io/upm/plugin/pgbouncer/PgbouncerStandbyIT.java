package io.upm.plugin.pgbouncer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.kit.proxy.RoutingChange;
import io.upm.plugin.kit.topology.ListedServer;
import io.upm.spi.Password;
import io.upm.spi.topology.Credential;
import io.upm.spi.topology.FollowedTopology;
import io.upm.spi.topology.FollowedTopology.Phase;
import io.upm.testkit.FollowedSamples;
import io.upm.testkit.engine.ClientTools;
import io.upm.testkit.engine.EngineBox;
import io.upm.testkit.engine.LocalImages;
import io.upm.testkit.engine.ProxyBench;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.postgresql.Driver;

/** Tests the real PgBouncers of a source and of its standby, through a switchover and fencing. */
@Tag("client-tools")
class PgbouncerStandbyIT {
  private static final int EAST = 5432;
  private static final int WEST = 5433;
  private static final int CLIENTS = 4;
  private static final String READY = "All proxies follow";
  private static final FollowedTopology PRIMARY = FollowedSamples.of(Phase.STEADY, "P--");
  private static final FollowedTopology STANDBY = FollowedSamples.standby("R--");

  /** From 18 on, PostgreSQL reports its search path, which a pooler can then restore. */
  @AutoClose
  private final EngineBox servers =
      new EngineBox(new LocalImages("postgres").all().getFirst(), "postgres", 1024, 0);

  @AutoClose private final EngineBox eastBox = proxyBox();
  @AutoClose private final EngineBox westBox = proxyBox();

  @BeforeEach
  void startServers() {
    run(
        """
        echo secret >password
        initdb --no-sync -U postgres --pwfile=password --auth-local=trust east
        echo host all all all scram-sha-256 >>east/pg_hba.conf
        printf "listen_addresses='*'\\nunix_socket_directories='/tmp'\\n" >>east/postgresql.conf
        pg_ctl start -D east -l east.log
        psql -c "CREATE USER app PASSWORD 'app'; CREATE TABLE t (n int); GRANT ALL ON t TO app"
        pg_basebackup --no-sync -c fast -R -D west
        pg_ctl start -D west -l west.log -o -p5433
        """);
  }

  @ParameterizedTest
  @CsvSource({"upm_pooler_east", "upm_pooler_west"})
  void servesWhatItsSetServes(String westRole) throws Exception {
    try (var east = proxy(eastBox, "upm_pooler_east");
        var west = proxy(westBox, westRole)) {
      follow(west, STANDBY, WEST, "Add spec.proxy to the source");
      assertThat(west.probe().ready()).isFalse();
      follow(east, PRIMARY, EAST, READY);
      west.settleAt(READY);
      assertThat(west.probe().ready()).as("%s%n%s", west.probe(), westBox.log()).isTrue();
      assertServesOnlyReads(westBox);

      run("psql -c \"ALTER USER postgres PASSWORD 'rotated'\"");
      for (var side : List.of(east, west)) {
        side.credentials.put(PgbouncerSyncSpec.DATABASE, superuser("rotated"));
        side.settleAt(READY);
      }
      closeServerConnections(WEST);
      assertServesOnlyReads(westBox);

      run(
          """
          pg_ctl stop -D east
          pg_ctl promote -D west
          touch east/standby.signal
          pg_ctl start -D east -l east.log -o "-c primary_conninfo=port=5433"
          """);
      // The first write needs no new role.
      write(westBox.port());
      follow(west, PRIMARY, WEST, READY);
      closeServerConnections(WEST);
      write(westBox.port());
      follow(east, STANDBY, EAST, READY);
      awaitReads(east, eastBox);
      closeServerConnections(EAST);
      assertServesOnlyReads(eastBox);

      assertFencingDisconnects(east);
      follow(east, STANDBY, EAST, READY);
      awaitReads(east, eastBox);
    }
  }

  /** A drain that waited for the idle session would take its full time. */
  @Test
  void aDrainInSessionModeWaitsOnlyForRunningTransactions() throws Exception {
    try (var east = proxy(eastBox, "upm_pooler_east", Map.of("pool_mode", "session"))) {
      follow(east, PRIMARY, EAST, READY);
      awaitReads(east, eastBox);
      try (Connection idle = connect(eastBox.port(), 20);
          Connection open = connect(eastBox.port(), 20);
          var threads = Executors.newVirtualThreadPerTaskExecutor()) {
        idle.createStatement().execute("TABLE t");
        open.createStatement().execute("BEGIN; INSERT INTO t VALUES (7)");
        east.reportRoles(
            "PostgresReplication",
            FollowedSamples.of(Phase.SWITCHOVER, "P--"),
            servers.address(),
            EAST);

        Future<?> drain = threads.submit(east::turn);

        assertThatThrownBy(() -> drain.get(1, TimeUnit.SECONDS))
            .isInstanceOf(TimeoutException.class);
        open.createStatement().execute("COMMIT; BEGIN; TABLE t");
        drain.get(3, TimeUnit.SECONDS);
        assertThat(reads(eastBox.port())).as("a new session is held").isFalse();
      }
    }
  }

  @Test
  void inSessionModeOnlyTheDatabaseLimitsTheClients() throws Exception {
    run("psql -c 'CREATE DATABASE scratch'");
    var clients = new ArrayList<Connection>();
    try (var east = proxy(eastBox, "upm_pooler_east", Map.of("pool_mode", "session"))) {
      follow(east, PRIMARY, EAST, READY);
      awaitReads(east, eastBox);
      String url = "jdbc:postgresql://127.0.0.1:%s/scratch?user=app&password=app&socketTimeout=20";
      try {
        while (clients.size() < 30) {
          clients.add(new Driver().connect(url.formatted(eastBox.port()), new Properties()));
          clients.getLast().createStatement().execute("SELECT 1");
        }
      } finally {
        for (Connection client : clients) {
          client.close();
        }
      }

      // This fails unless the pool closes its unused connections within 5 s.
      run("psql -c 'DROP DATABASE scratch'");
    }
  }

  /** In transaction mode, this is why a connection Secret has {@code direct-jdbc-url}. */
  @Test
  void flywayDisturbsPooledClientsUnlessItBypassesThePool() throws Exception {
    run("psql -c 'GRANT CREATE ON DATABASE postgres TO app'");
    try (var east = proxy(eastBox, "upm_pooler_east")) {
      follow(east, PRIMARY, EAST, READY);
      awaitReads(east, eastBox);

      assertThat(pooledSchemasWhileMigrating(servers.address() + ":" + EAST, "billing"))
          .containsExactly("public");
      assertThat(pooledSchemasWhileMigrating("127.0.0.1:" + eastBox.port(), "stock"))
          .contains("stock");
    }
  }

  /** Returns the current schemas that the pool's clients have seen, during or after a migration. */
  private Set<String> pooledSchemasWhileMigrating(String address, String schema) throws Exception {
    String url = "jdbc:postgresql://" + address + "/postgres";
    var seen = new HashSet<String>();
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Future<?> flyway =
          threads.submit(() ->
              ClientTools.run("flyway", url, "app", "app", schema, "CREATE TABLE items (n int)"));
      // These clients keep Flyway's transactions from all using the same server connection.
      Callable<Set<String>> client = () -> schemasUntil(flyway);
      for (Future<Set<String>> schemas : threads.invokeAll(Collections.nCopies(CLIENTS, client))) {
        seen.addAll(schemas.get());
      }
      flyway.get();
      // So many overlapping queries reach the idle server connections too.
      for (Future<Set<String>> schemas :
          threads.invokeAll(Collections.nCopies(CLIENTS * 2, client))) {
        seen.addAll(schemas.get());
      }
    }
    return seen;
  }

  private Set<String> schemasUntil(Future<?> migration) throws SQLException {
    var seen = new HashSet<String>();
    try (Connection client = connect(eastBox.port(), 20);
        var query = client.prepareStatement("SELECT current_schema(), pg_sleep(0.01)")) {
      for (int afterwards = 0; afterwards < 20; afterwards += migration.isDone() ? 1 : 0) {
        try (var row = query.executeQuery()) {
          row.next();
          seen.add(row.getString(1));
        }
      }
    }
    return seen;
  }

  /** After its server has restarted, a pooler is paused until one of its agent's next probes. */
  private static void awaitReads(ProxyBench<?> proxy, EngineBox box) {
    proxy.until(
        Duration.ofSeconds(30), _ -> box.ports().stream().allMatch(PgbouncerStandbyIT::reads));
  }

  private void assertFencingDisconnects(ProxyBench<?> east) throws SQLException {
    try (Connection open = connect(eastBox.ports().getLast(), 20)) {
      open.createStatement().execute("BEGIN; TABLE t");
      follow(east, FollowedSamples.standby("---"), EAST, "serve no clients");
      assertThatThrownBy(() -> open.createStatement().execute("TABLE t"))
          .isInstanceOf(SQLException.class);
    }
    assertThat(eastBox.ports()).noneMatch(PgbouncerStandbyIT::reads);
  }

  private static void assertServesOnlyReads(EngineBox proxy) {
    for (int port : proxy.ports()) {
      assertThatThrownBy(() -> write(port)).hasMessageContaining("in a read-only transaction");
    }
  }

  private static boolean reads(int port) {
    try (Connection client = connect(port, 2)) {
      return client.createStatement().execute("TABLE t");
    } catch (SQLException e) {
      return false;
    }
  }

  private static void write(int port) throws SQLException {
    try (Connection client = connect(port, 20)) {
      client.createStatement().execute("TABLE t; INSERT INTO t VALUES (1)");
    }
  }

  private static Connection connect(int port, int timeoutSeconds) throws SQLException {
    String url = "jdbc:postgresql://127.0.0.1:%s/postgres?user=app&password=app&socketTimeout=%s";
    return Objects.requireNonNull(
        new Driver().connect(url.formatted(port, timeoutSeconds), new Properties()));
  }

  /** A pooled connection would hide that the lookup role can no longer log in. */
  private void closeServerConnections(int port) {
    run(
        "psql -p %s -c \"SELECT pg_terminate_backend(pid, 5000) FROM pg_stat_activity WHERE usename ~ 'pooler'\""
            .formatted(port));
  }

  private void follow(ProxyBench<?> proxy, FollowedTopology roles, int port, String expected) {
    proxy.reportRoles("PostgresReplication", roles, servers.address(), port);
    proxy.settleAt(expected);
  }

  private void run(String script) {
    var result =
        servers.exec(
            "999:999",
            List.of("sh", "-ec", "cd /tmp; export PGHOST=/tmp PGUSER=postgres; " + script));
    assertThat(result.getExitCode()).as(result.getStderr()).isZero();
  }

  private static EngineBox proxyBox() {
    String image = new LocalImages("pgbouncer").all().getLast();
    return new EngineBox(image, "pgbouncer", 256, new PgbouncerPlugin().descriptor());
  }

  private static ProxyBench<PgbouncerSyncSpec> proxy(EngineBox box, String role)
      throws IOException {
    return proxy(box, role, Map.of());
  }

  private static ProxyBench<PgbouncerSyncSpec> proxy(
      EngineBox box, String role, Map<String, String> parameters) throws IOException {
    var login = new PgbouncerSyncSpec.Login("secret", "user", Optional.empty());
    var units = List.of(new ListedServer("proxy-0", box.address(), box.port()));
    var spec =
        new PgbouncerSyncSpec(units, "db", login, login, role, RoutingChange.MAX_DRAIN_SECONDS);
    var proxy = new ProxyBench<>(new PgbouncerPlugin(), box, new PgbouncerSync(), spec, parameters);
    proxy.credentials.put(PgbouncerSyncSpec.DATABASE, superuser("secret"));
    proxy.credentials.put(
        PgbouncerSyncSpec.POOLER, new Credential("admin", Password.of("of " + box.address())));
    return proxy;
  }

  private static Credential superuser(String password) {
    return new Credential("postgres", Password.of(password));
  }
}
