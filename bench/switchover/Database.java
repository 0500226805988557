import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

/** The UnitSet "orders". A subclass has the floor of its engine. */
abstract class Database {
  private static final String PAUSE = "compose-operator/skip-reconcile";

  final Cluster.Upm upm;
  final String topology;
  final List<String> hosts;
  final Client.Login administrator;

  private final String primaryField;
  private final String replicasField;

  /** A switchover whose sessions are open already. Closing it undoes what UPM must not see. */
  interface Floor extends AutoCloseable {
    void switchOver() throws Exception;
  }

  Database(String namespace, Client.Engine engine, String kind, String primary, String replicas)
      throws Exception {
    upm = new Cluster.Upm("UPM", 1, namespace);
    topology = kind + "/orders";
    primaryField = primary;
    replicasField = replicas;
    hosts = List.of(addressOf("orders-0"), addressOf("orders-1"), addressOf("orders-2"));
    String secret = "orders-admin-connection";
    administrator =
        new Client.Login(engine, secret(secret, "username"), secret(secret, "password"));
  }

  abstract void createTables() throws Exception;

  /** Modifies pages on the primary, and returns how many MB are dirty. */
  abstract int dirtyBuffers(int primary) throws Exception;

  abstract void cleanBuffers(int primary) throws Exception;

  /** Starts a dump that lasts, and returns its Backup once it runs. */
  abstract String startDump(Connection session, int unit) throws Exception;

  final String createBackup(String type, String database, int unit) throws Exception {
    return create(
        "Backup",
        "type: %s, action: logical-backup, store: s3, parameters: {database: %s}, unit: orders-%d"
            .formatted(type, database, unit));
  }

  abstract Optional<Client> clientOfProxy();

  /** UPM is paused meanwhile. */
  abstract Floor prepareFloor(int from, int to, int other) throws Exception;

  int primary() throws Exception {
    return Integer.parseInt(upm.get(topology, ".status.source").replace("orders-", ""));
  }

  void prefer(int unit) throws Exception {
    String first = upm.get(topology, ".spec.%s[0].name".formatted(replicasField));
    upm.swapPrimary(topology, primaryField, replicasField, first.endsWith("-" + unit) ? 0 : 1);
  }

  void pause(String object) throws Exception {
    upm.kubectl("annotate", object, PAUSE + "=true");
    upm.kubectl("wait", object, "--for=condition=Paused");
  }

  void resume(String object) throws Exception {
    upm.kubectl("annotate", object, PAUSE + "-");
  }

  void awaitHealthy() throws Exception {
    upm.kubectl("wait", topology, "--for=jsonpath={.status.ready}=true", "--timeout=3m");
    upm.kubectl("wait", "unitsets", "--all", "--for=condition=Ready", "--timeout=3m");
  }

  /** Returns the host name by which the other servers and the proxy know a unit. */
  String hostName(int unit) throws Exception {
    return upm.get(topology, ".spec.%s.host".formatted(primaryField))
        .replaceFirst("^orders-\\d", "orders-" + unit);
  }

  Connection connect(int unit) throws SQLException {
    return administrator.connect(hosts.get(unit), 120);
  }

  List<String> query(int unit, String sql) throws SQLException {
    try (var session = connect(unit)) {
      return Client.query(session, sql);
    }
  }

  static void run(Connection session, String... statements) throws SQLException {
    for (String statement : statements) {
      Client.query(session, statement);
    }
  }

  final String addressOf(String pod) throws Exception {
    return upm.get("pod/" + pod, ".status.podIP");
  }

  final String secret(String name, String key) throws Exception {
    byte[] value = Base64.getDecoder().decode(upm.get("secret/" + name, ".data." + key));
    return new String(value, StandardCharsets.UTF_8);
  }

  /** Creates an object of UPM, and returns KIND/NAME. */
  String create(String kind, String spec) throws Exception {
    Process kubectl =
        new ProcessBuilder("kubectl", "create", "-n", upm.namespace(), "-o", "name", "-f", "-")
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    try (var input = kubectl.outputWriter()) {
      input.write(
          """
          apiVersion: upm.syntropycloud.io/v1alpha1
          kind: %s
          metadata: {generateName: bench-}
          spec: {%s}
          """
              .formatted(kind, spec));
    }
    return kubectl.inputReader().readAllAsString().strip();
  }

  static void await(String what, int pollMillis, Callable<Boolean> condition) throws Exception {
    Instant deadline = Instant.now().plusSeconds(60);
    while (!condition.call()) {
      if (Instant.now().isAfter(deadline)) {
        throw new IllegalStateException("The wait for " + what + " has timed out.");
      }
      Thread.sleep(pollMillis);
    }
  }
}
