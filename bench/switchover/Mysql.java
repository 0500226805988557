import java.sql.Connection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;

/** MySQL with semi-synchronous replication. */
final class Mysql extends Database {
  private final String replicationPassword = secret("orders-secret", "replication");
  private final List<String> names = List.of(hostName(0), hostName(1), hostName(2));

  Mysql(String namespace) throws Exception {
    super(namespace, Client.Engine.MYSQL, "mysqlreplication", "source", "replica");
  }

  @Override
  void createTables() throws Exception {
    query(primary(), "DROP TABLE IF EXISTS numbered");
    query(primary(), "CREATE TABLE numbered (id bigint PRIMARY KEY)");
  }

  @Override
  Optional<Client> clientOfProxy() {
    return Optional.empty();
  }

  @Override
  Floor prepareFloor(int from, int to, int other) throws Exception {
    Connection source = connect(from);
    Connection successor = connect(to);
    Connection follower = connect(other);
    return new Floor() {
      @Override
      public void switchOver() throws Exception {
        handOver(source, successor, follower, to);
      }

      /** Switches back, so that UPM finds its source. */
      @Override
      public void close() throws Exception {
        try (source;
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
    String gtids = Client.query(source, "SELECT @@gtid_executed").getFirst();
    String catchUp = "SELECT WAIT_FOR_EXECUTED_GTID_SET('%s')".formatted(gtids);
    run(successor, catchUp, "SET GLOBAL rpl_semi_sync_source_enabled = ON");
    var redirection = new FutureTask<>(() -> follow(follower, to));
    Thread.startVirtualThread(redirection);
    run(successor, "STOP REPLICA", "RESET REPLICA ALL", "SET GLOBAL read_only = OFF");
    redirection.get();
  }

  private List<String> follow(Connection replica, int source) throws Exception {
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
    return Client.query(replica, "START REPLICA");
  }
}
