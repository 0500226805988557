import java.sql.Connection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.FutureTask;

/** MySQL with semi-synchronous replication, behind one ProxySQL if the set has one. */
final class Mysql extends Database {
  private final String replicationPassword = secret("orders-secret", "replication");
  private final List<String> names = List.of(hostName(0), hostName(1), hostName(2));
  private final boolean proxied = !upm.get("unitset/orders", ".spec.proxy").isEmpty();
  private final String proxy = proxied ? addressOf("orders-proxy-0") : "";
  private final Client.Login application =
      new Client.Login(
          Client.Engine.PROXYSQL, "app" + System.nanoTime(), UUID.randomUUID().toString());

  Mysql(String namespace) throws Exception {
    super(namespace, Client.Engine.MYSQL, "mysqlreplication", "source", "replica");
  }

  @Override
  void createTables() throws Exception {
    try (var session = connect(primary())) {
      run(
          session,
          "DROP TABLE IF EXISTS numbered",
          "CREATE TABLE numbered (id bigint PRIMARY KEY)",
          "CREATE USER %s IDENTIFIED BY '%s'".formatted(application.user(), application.password()),
          "GRANT INSERT ON numbered TO " + application.user(),
          "CREATE DATABASE IF NOT EXISTS bench",
          "SET cte_max_recursion_depth = 99999",
          "CREATE TABLE IF NOT EXISTS bench.wide (id int PRIMARY KEY, n int, filler varchar(1500))",
          """
          INSERT IGNORE INTO bench.wide
          WITH RECURSIVE ids (id) AS (SELECT 1 UNION ALL SELECT id + 1 FROM ids WHERE id < 70000)
          SELECT id, 0, repeat('x', 1000) FROM ids
          """);
      awaitReplicas(session);
    }
    await(
        "the proxy's user",
        200,
        () -> !proxied || upm.get(ProxysqlFloor.SYNC, ".status").contains(application.user()));
    // With two rows in a page, a small binary log dirties many pages.
    for (int unit = 0; unit < 3; unit++) {
      query(unit, "SET GLOBAL innodb_fill_factor = 10, GLOBAL innodb_io_capacity = 100");
    }
    try (var session = connect(primary())) {
      run(session, "ALTER TABLE bench.wide FORCE");
      awaitReplicas(session);
    }
    awaitHealthy();
  }

  private void awaitReplicas(Connection source) throws Exception {
    String catchUp = catchUpWith(source);
    for (int unit = 0; unit < 3; unit++) {
      query(unit, catchUp);
    }
  }

  private static String catchUpWith(Connection source) throws Exception {
    String gtids = Client.query(source, "SELECT @@gtid_executed").getFirst();
    return "SELECT WAIT_FOR_EXECUTED_GTID_SET('%s')".formatted(gtids);
  }

  /** The update isn't replicated, because only the source's pages are in question. */
  @Override
  int dirtyBuffers(int primary) throws Exception {
    try (var session = connect(primary)) {
      run(session, "SET sql_log_bin = 0", "UPDATE bench.wide SET n = n + 1");
    }
    return dirtyMegabytes(primary);
  }

  private int dirtyMegabytes(int unit) throws Exception {
    String sql =
        "SELECT variable_value DIV 1000000 FROM performance_schema.global_status"
            + " WHERE variable_name = 'Innodb_buffer_pool_bytes_dirty'";
    return Integer.parseInt(query(unit, sql).getFirst());
  }

  @Override
  void cleanBuffers(int primary) throws Exception {
    query((primary + 2) % 3, "FLUSH LOCAL TABLES bench.wide FOR EXPORT");
  }

  /** It lasts because of the table's size. */
  @Override
  String startDump(Connection session, int unit) throws Exception {
    String backup = createBackup("mysql", "bench", unit);
    String dumping = "SELECT id FROM performance_schema.processlist WHERE db = 'bench'";
    await("the dump", 20, () -> !Client.query(session, dumping).isEmpty());
    return backup;
  }

  @Override
  Optional<Client> clientOfProxy() {
    return proxied ? Optional.of(new Client(application, List.of(proxy), 60)) : Optional.empty();
  }

  @Override
  Floor prepareFloor(int from, int to, int other) throws Exception {
    Connection source = connect(from);
    Connection successor = connect(to);
    Connection follower = connect(other);
    ProxysqlFloor routing = proxied ? new ProxysqlFloor(this, proxy) : null;
    return new Floor() {
      @Override
      public void switchOver() throws Exception {
        if (routing != null) {
          routing.drain();
        }
        handOver(source, successor, follower, to);
        if (routing != null) {
          routing.routeTo(names.get(to));
        }
      }

      /** Switches back, so that UPM finds its source. */
      @Override
      public void close() throws Exception {
        try (routing;
            source;
            successor;
            follower) {
          follow(source, to);
          handOver(successor, source, follower, from);
          follow(successor, from);
        }
      }
    };
  }

  private void handOver(Connection source, Connection successor, Connection follower, int to)
      throws Exception {
    run(source, "SET GLOBAL super_read_only = ON");
    run(successor, catchUpWith(source), "SET GLOBAL rpl_semi_sync_source_enabled = ON");
    var redirection = new FutureTask<>(() -> redirect(follower, to));
    Thread.startVirtualThread(redirection);
    run(successor, "STOP REPLICA", "RESET REPLICA ALL", "SET GLOBAL read_only = OFF");
    redirection.get();
  }

  private List<String> redirect(Connection replica, int source) throws Exception {
    run(
        replica,
        "STOP REPLICA IO_THREAD",
        "CHANGE REPLICATION SOURCE TO SOURCE_HOST = '%s'".formatted(names.get(source)));
    return Client.query(replica, "START REPLICA IO_THREAD");
  }

  private void follow(Connection replica, int source) throws Exception {
    run(
        replica,
        "SET GLOBAL rpl_semi_sync_source_enabled = OFF",
        "STOP REPLICA",
        """
        CHANGE REPLICATION SOURCE TO SOURCE_HOST = '%s', SOURCE_PORT = 3306, SOURCE_SSL = 1,
          SOURCE_USER = 'replication', SOURCE_PASSWORD = '%s', SOURCE_AUTO_POSITION = 1,
          SOURCE_CONNECT_RETRY = 1, SOURCE_RETRY_COUNT = 0, SOURCE_HEARTBEAT_PERIOD = 0.5
        """
            .formatted(names.get(source), replicationPassword));
    run(replica, "START REPLICA");
  }
}
