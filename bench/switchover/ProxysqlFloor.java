import io.upm.plugin.proxysql.client.WireSession;
import io.upm.spi.Password;
import io.upm.spi.topology.Endpoint;
import java.time.Duration;

/** ProxySQL's own steps in a switchover. Its ProxysqlSync is paused until this is closed. */
final class ProxysqlFloor implements AutoCloseable {
  static final String SYNC = "proxysqlsync/orders-proxy";
  private static final String LOAD = "LOAD MYSQL SERVERS TO RUNTIME";

  private final Database database;
  private final WireSession admin;
  private final String writers;

  ProxysqlFloor(Database database, String host) throws Exception {
    this.database = database;
    database.pause(SYNC);
    writers = database.upm.get(SYNC, ".spec.routing.writerHostgroup");
    admin =
        WireSession.open(
            WireSession.Peer.REMOTE_PROXY,
            new Endpoint("proxy", host, 6032),
            "proxysql",
            Password.of(database.secret("orders-proxy-secret", "proxysql")),
            Duration.ofSeconds(30));
  }

  void drain() throws Exception {
    setWriters("OFFLINE_SOFT", "status = 'ONLINE'");
    String inUse = "SELECT 1 FROM stats_mysql_connection_pool WHERE ConnUsed > 0";
    Database.await("the drain", 2, () -> admin.run(inUse).isEmpty());
  }

  void routeTo(String host) throws Exception {
    setWriters("ONLINE", "hostname = '%s'".formatted(host));
  }

  private void setWriters(String status, String condition) throws Exception {
    admin.run(
        "UPDATE mysql_servers SET status = '%s' WHERE hostgroup_id = %s AND %s"
            .formatted(status, writers, condition));
    admin.run(LOAD);
  }

  /** No client runs any more, and the next one must wait until UPM has restored the route. */
  @Override
  public void close() throws Exception {
    try (admin) {
      drain();
    } finally {
      database.resume(SYNC);
    }
  }
}
