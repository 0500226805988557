package io.upm.acceptance.node.common;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.acceptance.node.support.Calls;
import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.DatabaseClient;
import io.upm.acceptance.node.support.Manifests;
import io.upm.acceptance.node.support.ReplicatedSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Tests a declared Database and DatabaseUser from the manifest to the login, and actions on a
 * running server from the GrpcCall to its result.
 */
@Tag("side-by-side")
@Tag("mysql")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DeclaredDatabasesIT {
  private static final String SET = "declared";
  private static final String UNIT = SET + "-0";
  private static final String FIRST = "it's the \"first\"";
  private static final String SECOND = "the ßecond\\";

  private Cluster cluster;
  private ReplicatedSet set;
  private Calls calls;
  private DatabaseClient database;

  @BeforeAll
  void make() {
    cluster = Cluster.inNamespace("acceptance-declared");
    cluster.apply(Manifests.secret(SET + "-secret"));
    set = new ReplicatedSet(cluster, SET);
    set.apply(2);
    password(FIRST);
    // They are declared before the server is ready, so they must wait for it.
    declare("");
    cluster.awaitReady(SET, 2);
    calls = new Calls(cluster, "mysql");
    database = DatabaseClient.ofUnit(cluster, UNIT);
  }

  @AfterAll
  void remove() {
    cluster.close();
  }

  @Test
  @Order(1)
  void aUserLogsInAndMayDoWhatIsDeclared() throws SQLException {
    awaitReady();
    DatabaseClient app = application(FIRST);

    app.execute("CREATE TABLE shop_eu.orders (id INT PRIMARY KEY)");
    app.execute("INSERT INTO shop_eu.orders VALUES (1)");
    assertThat(app.read("SELECT id FROM shop_eu.orders")).containsExactly("1");
    for (String forbidden :
        List.of(
            "DELETE FROM shop_eu.orders",
            "CREATE DATABASE shop_us",
            "CREATE TABLE shopXeu.t (id INT)",
            "SELECT user FROM mysql.user")) {
      assertThatThrownBy(() -> app.execute(forbidden))
          .as(forbidden)
          .isInstanceOf(SQLException.class)
          .hasMessageContaining("denied");
    }
    assertThat(
            set.readwrite()
                .read(
                    "SELECT default_collation_name FROM information_schema.schemata"
                        + " WHERE schema_name = 'shop_eu'"))
        .containsExactly("utf8mb4_bin");
  }

  @Test
  @Order(2)
  void aPasswordChangesWithoutARefusedLogin() throws SQLException {
    try (var logins = new Logins(application(FIRST))) {
      password(SECOND);
      cluster.annotate("DatabaseUser", "app", "upm.io/apply-at", "now");
      cluster.await(
          "both passwords", () -> Cluster.at(user(), "status", "formerPasswordUntil") != null);
      logins.awaitMore(20);
      assertThat(logins.refusal()).isEmpty();
    }
    assertThat(application(SECOND).read("SELECT id FROM shop_eu.orders")).containsExactly("1");
    assertThat(application("neither").tryRead("SELECT 1")).isEmpty();
    assertThat(user().toString()).doesNotContain(FIRST, SECOND);
  }

  @Test
  @Order(3)
  void whatIsDeletedStays() throws SQLException {
    cluster.delete("DatabaseUser", "app");
    cluster.delete("Database", "shop");

    awaitGone();
    assertThat(application(SECOND).read("SELECT id FROM shop_eu.orders")).containsExactly("1");
  }

  @Test
  @Order(4)
  void whatIsDeletedIsDroppedWhereThatIsDeclared() throws SQLException {
    declare(", deletionPolicy: Delete");
    awaitReady();

    cluster.delete("DatabaseUser", "app");
    cluster.delete("Database", "shop");

    awaitGone();
    assertThatThrownBy(() -> application(SECOND).read("SELECT 1"))
        .isInstanceOf(SQLException.class)
        // For an unknown user the server pretends a random authentication plugin, which may not be
        // loaded.
        .hasMessageMatching(".*(denied|is not loaded).*");
    assertThat(set.readwrite().read("SELECT user FROM mysql.user")).doesNotContain("app");
    assertThat(set.readwrite().read("SHOW DATABASES")).doesNotContain("shop_eu");
  }

  @Test
  void variablesAreChangedInTheRunningServerAndReadBack() throws SQLException {
    String server = cluster.pidOf(UNIT, "mysql", "mysqld");
    calls.make(
        "more",
        UNIT,
        "set-variable",
        "variables: {max_connections: \"123\", slow_query_log: true}");

    GenericKubernetesResource call = calls.awaitEnd("more");

    assertThat(Cluster.at(call, "status", "phase")).isEqualTo("Succeeded");
    assertThat(Cluster.at(call, "status", "result")).isEqualTo("Success");
    assertThat(Cluster.at(call, "status", "values"))
        .isEqualTo(Map.of("max_connections", "123", "slow_query_log", "1"));
    assertThat(cluster.is("GrpcCall", "more", "Complete")).isTrue();
    assertThat(
            database.read("SELECT CONCAT(@@GLOBAL.max_connections, ' ', @@GLOBAL.slow_query_log)"))
        .containsExactly("123 1");
    assertThat(cluster.pidOf(UNIT, "mysql", "mysqld")).isEqualTo(server);
  }

  @Test
  void whatTheServerRefusesChangesNothing() throws SQLException {
    String before = database.read("SELECT @@GLOBAL.max_user_connections").getFirst();
    calls.make(
        "refused",
        UNIT,
        "set-variable",
        "variables: {max_user_connections: \"77\", optimizer_switch: no_such_switch=on}");

    GenericKubernetesResource call = calls.awaitEnd("refused");

    assertThat(Cluster.at(call, "status", "phase")).isEqualTo("Failed");
    assertThat(String.valueOf(Cluster.at(call, "status", "message")))
        .contains("optimizer_switch", "1231", "all variables have their previous values");
    assertThat(database.read("SELECT @@GLOBAL.max_user_connections").getFirst()).isEqualTo(before);
  }

  @Test
  void whatIsWrongIsRefusedAtOnce() {
    assertThatThrownBy(() -> calls.make("sings", UNIT, "sing", ""))
        .isInstanceOf(KubernetesClientException.class)
        .hasMessageContaining(
            "spec.action: \"sing\" is not allowed: one of affected-clients, apply-database, apply-user, binlog-backup,");
    assertThatThrownBy(() -> calls.make("odd", UNIT, "set-variable", "settings: {a: b}"))
        .isInstanceOf(KubernetesClientException.class)
        .hasMessageContaining("spec.parameters: \"settings\" is not allowed")
        .hasMessageContaining("there is no such field; known fields: variables");
    assertThat(cluster.find("GrpcCall", "sings")).isEmpty();
  }

  private void password(String value) {
    cluster.apply(
        """
        apiVersion: v1
        kind: Secret
        metadata: {name: applications}
        stringData:
          app: '%s'
        """
            .formatted(value.replace("'", "''")));
  }

  private void declare(String more) {
    cluster.apply(
        """
        apiVersion: upm.syntropycloud.io/v1alpha1
        kind: Database
        metadata: {name: shop}
        spec: {unitSet: %1$s, name: shop_eu, options: {collation: utf8mb4_bin}%2$s}
        ---
        apiVersion: upm.syntropycloud.io/v1alpha1
        kind: DatabaseUser
        metadata: {name: app}
        spec:
          {unitSet: %1$s, secretRef: {name: applications, key: app},
           grants: [{database: shop_eu, privileges: [CREATE, SELECT, INSERT]}]%2$s}
        """
            .formatted(SET, more));
  }

  private void awaitReady() {
    cluster.await(
        "declared and there",
        () ->
            cluster.is("Database", "shop", "Ready") && cluster.is("DatabaseUser", "app", "Ready"));
  }

  private void awaitGone() {
    cluster.await(
        "objects gone",
        () ->
            cluster.find("Database", "shop").isEmpty()
                && cluster.find("DatabaseUser", "app").isEmpty());
  }

  private GenericKubernetesResource user() {
    return cluster.find("DatabaseUser", "app").orElseThrow();
  }

  private DatabaseClient application(String password) {
    return set.readwrite().as("app", password);
  }

  /** Logs in again and again until it is refused. */
  private final class Logins implements AutoCloseable {
    private final AtomicInteger count = new AtomicInteger();
    private final AtomicReference<String> refusal = new AtomicReference<>("");
    private final Thread thread;
    private volatile boolean ended;

    Logins(DatabaseClient database) {
      thread = Thread.ofVirtual().start(() -> logIn(database));
      awaitMore(1);
    }

    private void logIn(DatabaseClient database) {
      while (!ended && refusal.get().isEmpty()) {
        try {
          database.read("SELECT 1");
          count.incrementAndGet();
        } catch (SQLException e) {
          refusal.set(e.toString());
        }
      }
    }

    void awaitMore(int logins) {
      int wanted = count.get() + logins;
      cluster.await("logins", () -> count.get() >= wanted || !refusal.get().isEmpty());
    }

    /** Returns the error of the refused login, or an empty string. */
    String refusal() {
      return refusal.get();
    }

    @Override
    public void close() {
      ended = true;
      try {
        thread.join();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
