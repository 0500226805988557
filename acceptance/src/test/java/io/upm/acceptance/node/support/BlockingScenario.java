package io.upm.acceptance.node.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An idle transaction blocks an application, and a user ends it as {@code upm top} advises. */
public abstract class BlockingScenario {
  private static final String METRICS =
      "-- metric: broken\nSELEC 1\n-- metric: items\n-- database: shop\nSELECT name, count(*) AS value FROM item GROUP BY name;";

  private final String engine;
  private final String tableLock;
  private Cluster cluster;

  /**
   * @param tableLock a statement that keeps all others from reading the table {@code item}
   */
  protected BlockingScenario(String engine, String tableLock) {
    this.engine = engine;
    this.tableLock = tableLock;
  }

  @Test
  public void endsBlockingSessionsAndRotatesTheirPassword(@TempDir Path bucket) throws Exception {
    cluster = Cluster.inNamespace("acceptance-activity-" + engine);
    try (var store = HostStore.start(cluster.client.getMasterUrl().getHost(), bucket);
        var _ = cluster) {
      store.declareIn(cluster);
      upm(
              "create",
              engine,
              "orders",
              "--units",
              "2",
              "--database",
              "shop",
              "--memory",
              "1Gi",
              "--cpu",
              "100m")
          .expect(0);
      upm("set", "orders", "custom_metrics=" + METRICS).expect(0);
      endsTheHolderOfARowLock();
      endsASessionThatBlocksABackup();

      String previous = password();
      cluster.annotate(
          "DatabaseUser", user().getMetadata().getName(), "upm.io/rotate-password", "now");
      cluster.await("a new password", () -> !password().equals(previous));
      connect().close();
      exportsACustomMetricOnceItsTableMayBeRead();
      cancelsADumpThatDelaysASwitchover(store);
      rotatesTheAdministratorsPassword();
    }
  }

  private void exportsACustomMetricOnceItsTableMayBeRead() {
    cluster.await(
        "a warning",
        Duration.ofSeconds(2),
        () -> upm("status", "orders").out().matches("(?s).*custom_items.*denied.*"));
    new Tool(cluster.namespace)
        .connect("GRANT SELECT ON item TO monitor;", "orders", "--database", "shop")
        .expect(0);
    cluster.await(
        "the metric",
        Duration.ofSeconds(1),
        () ->
            String.valueOf(
                    cluster.client.raw(
                        "/api/v1/namespaces/%s/pods/orders-0:2215/proxy/metrics"
                            .formatted(cluster.namespace)))
                .contains("custom_items{name=\"coffee\"} 1"));
  }

  private void rotatesTheAdministratorsPassword() {
    Supplier<String> password =
        () -> GrowthScenario.secret(cluster, "orders-admin-connection", "password");
    String previous = password.get();
    String address = cluster.podAddress("orders-0");
    cluster.annotate("UnitSet", "orders", "upm.io/rotate-password", "now");
    cluster.await("a new password", () -> !password.get().equals(previous));
    // The kubelet refreshes the Secrets of a changed Pod at once.
    cluster
        .client
        .pods()
        .inNamespace(cluster.namespace)
        .withName("orders-1")
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"metadata\":{\"annotations\":{\"refresh\":\"now\"}}}");
    cluster.await(
        "a login with it",
        Duration.ofSeconds(2),
        () -> new Tool(cluster.namespace).connect("SELECT 6 * 7;", "orders").out().contains("42"));
    assertThat(cluster.podAddress("orders-0")).isEqualTo(address);
  }

  private void endsTheHolderOfARowLock() throws Exception {
    try (Connection waiter = connect();
        Connection holder = connect()) {
      run(
          waiter,
          "CREATE TABLE item (id INT PRIMARY KEY, name TEXT)",
          "INSERT INTO item VALUES (1, 'tea')");
      run(holder, "BEGIN", "UPDATE item SET name = 'held'");
      Future<?> cancelled = update(waiter);
      String session = awaitBlocker();
      String tree = upm("top", "orders", "-o", "wide").out();
      System.out.println(upm("top", "orders").out());
      assertThat(tree).containsPattern("`- \\d+ .*SET name = 'coffee'");
      upm(
              "run",
              "orders",
              "cancel-statement",
              "session=" + tree.replaceFirst("(?s).*?\n`- (\\d+).*", "$1"))
          .expect(0);
      assertThat(cancelled)
          .failsWithin(Duration.ofSeconds(10))
          .withThrowableThat()
          .withCauseInstanceOf(SQLException.class);

      Future<?> update = update(waiter);
      assertThat(upm("run", "orders", "terminate-session", session + "0").expect(1).err())
          .as("A session with another start is spared.")
          .contains("has ended");
      upm("run", "orders", "terminate-session", session).expect(0);
      assertThat(update).succeedsWithin(Cluster.PATIENCE);
    }
  }

  private void endsASessionThatBlocksABackup() throws SQLException {
    try (Connection holder = connect()) {
      run(holder, "BEGIN", tableLock);
      dumpThePrimary("dump");
      upm("run", "orders", "terminate-session", awaitBlocker()).expect(0);
      cluster.await("the backup", () -> cluster.is("Backup", "dump", "Complete"));
    }
  }

  private void cancelsADumpThatDelaysASwitchover(HostStore store) throws Exception {
    Pattern advice = Pattern.compile("patch\\s+grpccall\\s+(\\S+)");
    try (Connection holder = connect()) {
      run(holder, "BEGIN", tableLock);
      dumpThePrimary("second");
      awaitBlocker();
      // The object store holds up the dump from here on, because the lock itself would delay
      // MySQL's switchover.
      store.freeze();
    }
    try (Connection reader = connect()) {
      upm("switchover", "orders", "--wait=false").expect(0);
      cluster.await(
          "the advice",
          Duration.ofSeconds(1),
          () -> advice.matcher(upm("status", "orders").out()).find());
      run(reader, "SELECT * FROM item");
      cluster.edit(
          "GrpcCall",
          advice
              .matcher(upm("status", "orders").out())
              .results()
              .findFirst()
              .orElseThrow()
              .group(1),
          spec -> spec.put("cancel", true));
    } finally {
      store.thaw();
    }
    cluster.await(
        "the switchover",
        () ->
            "orders-1"
                .equals(
                    Cluster.at(
                        cluster.find("UnitSet", "orders").orElseThrow(), "status", "primary")));
  }

  private void dumpThePrimary(String name) {
    cluster.apply(
        """
        apiVersion: upm.syntropycloud.io/v1alpha1
        kind: Backup
        metadata: {name: %s}
        spec: {unit: orders-0, type: %s, action: logical-backup, store: %s, parameters: {database: shop}}
        """
            .formatted(
                name, engine, cluster.list("BackupStore").getFirst().getMetadata().getName()));
  }

  /** Returns the parameter of the advised command. */
  private String awaitBlocker() {
    // A dump waits only briefly for a lock, so a second look may show no blocked session.
    var top = new AtomicReference<String>();
    cluster.await(
        "a blocked session",
        Duration.ofSeconds(1),
        () -> {
          top.set(upm("top", "orders").expect(0).out());
          return top.get().contains("blocks others");
        });
    return top.get().replaceFirst("(?s).*upm run orders-0 terminate-session (\\S+).*", "$1");
  }

  private static Future<?> update(Connection connection) {
    var task =
        new FutureTask<>(() -> {
          run(connection, "UPDATE item SET name = 'coffee'");
          return true;
        });
    Thread.startVirtualThread(task);
    return task;
  }

  private static void run(Connection connection, String... statements) throws SQLException {
    try (var statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  private Connection connect() throws SQLException {
    return DriverManager.getConnection(
        "jdbc:%s://%s/shop".formatted(engine, cluster.podAddress("orders-0")), "shop", password());
  }

  private GenericKubernetesResource user() {
    return cluster.list("DatabaseUser").getFirst();
  }

  private String password() {
    return GrowthScenario.secret(
        cluster, (String) Cluster.at(user(), "status", "binding", "name"), "password");
  }

  private Tool.Result upm(String command, String... arguments) {
    return new Tool(cluster.namespace).runInProcess(command, arguments);
  }
}
