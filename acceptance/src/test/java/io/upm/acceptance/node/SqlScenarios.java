package io.upm.acceptance.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Everyday operations that can lose data in any engine, run against one replicated set of a SQL
 * database. Each scenario leaves the set healthy, except the last, which replaces it.
 *
 * <p>A subclass declares its tags itself, because the test runner reads them from its source file.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class SqlScenarios {
  static final String SET = "orders";

  private static final String RESTORED_SET = "restored";
  private static final String ENCRYPTION_KEY = "AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=";
  private static final int WRITES = 10;

  private static final String BACKUP =
      """
      apiVersion: upm.syntropycloud.io/v1alpha1
      kind: Backup
      metadata: {name: %s}
      spec:
        unitSet: orders
        type: %s
        action: physical-backup
        secretRef: {name: store}
        parameters: {destination: "s3://backups/scenarios/", endpoint: "%s", encryption: AES256}
      """;

  private static final String DATABASE =
      """
      apiVersion: upm.syntropycloud.io/v1alpha1
      kind: Database
      metadata: {name: %s}
      spec: {unitSet: orders, name: %s, deletionPolicy: Delete}
      """;

  /**
   * A setting with which a crash loses acknowledged commits.
   *
   * @param name what status must mention
   * @param weaken the statements that an administrator changes it with
   * @param revert the statements that undo them
   */
  record DurabilitySetting(String name, List<String> weaken, List<String> revert) {}

  private final Replicated engine;
  Cluster cluster;
  ReplicatedSet set;

  SqlScenarios(Replicated engine) {
    this.engine = engine;
  }

  /** Connects as an administrator. */
  abstract Connection connect(String host, String database) throws SQLException;

  /** Returns the name of a database that every server has. */
  abstract String systemDatabase();

  abstract DurabilitySetting durabilitySetting();

  @BeforeAll
  void createSet() {
    cluster = Cluster.inNamespace("acceptance-scenarios-" + engine.container());
    set = new ReplicatedSet(cluster, SET, engine);
    cluster.apply(engine.manifest(SET, 3));
    awaitHealthy(set, 3);
  }

  @AfterAll
  void deleteNamespace() {
    cluster.close();
  }

  @Test
  @Order(1)
  void renamingADatabaseObjectKeepsItsData() throws SQLException {
    cluster.apply(DATABASE.formatted("shop-old", "shop"));
    awaitDatabaseReady("shop-old");
    execute(
        "shop", List.of("CREATE TABLE kept (id INT PRIMARY KEY)", "INSERT INTO kept VALUES (7)"));

    cluster.apply(DATABASE.formatted("shop-new", "shop"));
    cluster.delete("Database", "shop-old");
    cluster.await("the old object is gone", () -> cluster.find("Database", "shop-old").isEmpty());
    awaitDatabaseReady("shop-new");

    cluster.awaitData(
        "the table still has its row", () -> hasRow("shop", "SELECT id FROM kept WHERE id = 7"));
  }

  @Test
  @Order(2)
  void statusNamesASettingThatWeakensDurability() throws SQLException {
    DurabilitySetting setting = durabilitySetting();
    assertThat(status()).doesNotContain(setting.name());

    execute(systemDatabase(), setting.weaken());
    cluster.await("status names " + setting.name(), () -> status().contains(setting.name()));

    execute(systemDatabase(), setting.revert());
    cluster.await("status no longer names it", () -> !status().contains(setting.name()));
    awaitHealthy(set, 3);
  }

  /**
   * Fences the replica that UPM prefers for backups. The backup must have the rows that this
   * replica lacks. The restored set then loses the volume that the backup was restored to.
   */
  @Test
  @Order(3)
  void backupAvoidsAFencedReplicaAndTheRestoredSetSurvivesALostVolume(@TempDir Path directory)
      throws IOException {
    String host = URI.create(cluster.client.getConfiguration().getMasterUrl()).getHost();
    try (var store = HostStore.start(host, directory)) {
      cluster.apply(store.secret("store", ENCRYPTION_KEY));
      String preferred = backUp("first", store);
      assertThat(preferred).as("a healthy replica is preferred").isNotEqualTo(set.source());

      var tool = new Tool(cluster.namespace);
      tool.run("fence", preferred).expect(0);
      Set<Long> rows = new HashSet<>(write(set));
      awaitRowsOnAllExcept(preferred, rows);
      assertThat(backUp("second", store)).isNotEqualTo(preferred);
      tool.run("unfence", preferred).expect(0);

      var restored = new ReplicatedSet(cluster, RESTORED_SET, engine);
      cluster.apply(engine.manifest(RESTORED_SET, 2) + "  restoreFrom: {backup: second}\n");
      awaitHealthy(restored, 2);
      restored.awaitRowsOnAll(2, rows);

      tool.run("switchover", RESTORED_SET, "--to", restored.unitName(1)).expect(0);
      rows.addAll(write(restored));
      loseVolume(restored.unitName(0));
      awaitHealthy(restored, 2);
      restored.awaitRowsOnAll(2, rows);
    } finally {
      cluster.delete("UnitSet", RESTORED_SET);
    }
    awaitHealthy(set, 3);
  }

  @Test
  @Order(Integer.MAX_VALUE)
  void declaredDatabaseIsCreatedAgainInARecreatedSet() {
    cluster.apply(DATABASE.formatted("billing", "billing"));
    awaitDatabaseReady("billing");

    cluster.delete("UnitSet", SET);
    cluster.await("the set is gone", () -> cluster.find("UnitSet", SET).isEmpty());
    cluster.await("its units are gone", () -> cluster.list("Unit").isEmpty());
    var claims = cluster.client.persistentVolumeClaims().inNamespace(cluster.namespace);
    claims.delete();
    cluster.await("its PVCs are gone", () -> claims.list().getItems().isEmpty());
    cluster.apply(engine.manifest(SET, 2));
    awaitHealthy(set, 2);

    cluster.await("the database exists in the new set", () -> hasRow("billing", "SELECT 1"));
    awaitDatabaseReady("billing");
  }

  void awaitHealthy(ReplicatedSet replicated, int units) {
    cluster.await(
        "%s is Ready and replicates".formatted(replicated.name()),
        () ->
            cluster.isReady(replicated.name(), units)
                && cluster.is(engine.kind(), replicated.name(), "TopologyReady"));
  }

  /** Writes some rows through the set's Service, and returns those that were acknowledged. */
  Set<Long> write(ReplicatedSet replicated) {
    cluster.await("the primary accepts writes", () -> canPrepare(replicated));
    try (var writer = NumberedWriter.start(replicated.ledger(), 5000)) {
      cluster.await(WRITES + " writes", () -> writer.acknowledgedSoFar() >= WRITES);
      return writer.stop();
    }
  }

  /** Runs statements on the primary. */
  void execute(String database, List<String> statements) throws SQLException {
    try (var connection = connect(cluster.podAddress(set.source()), database);
        var statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  /** Returns whether the query finds a row on the primary. An error counts as no row. */
  boolean hasRow(String database, String query) {
    try (var connection = connect(cluster.podAddress(set.source()), database);
        var statement = connection.createStatement();
        var rows = statement.executeQuery(query)) {
      return rows.next();
    } catch (SQLException e) {
      return false;
    }
  }

  String status() {
    return new Tool(cluster.namespace).status(SET).out();
  }

  void setParameters(Map<String, String> parameters) {
    cluster.edit("UnitSet", SET, spec -> spec.put("parameters", parameters));
  }

  private static boolean canPrepare(ReplicatedSet replicated) {
    try {
      replicated.ledger().prepare();
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  private void awaitDatabaseReady(String name) {
    cluster.await(
        "Database %s is Ready".formatted(name), () -> cluster.is("Database", name, "Ready"));
  }

  private void awaitRowsOnAllExcept(String excluded, Set<Long> rows) {
    for (int ordinal = 0; ordinal < 3; ordinal++) {
      if (!set.unitName(ordinal).equals(excluded)) {
        NumberedWriter.awaitRows(cluster, set.ledger(set.unitName(ordinal)), rows);
      }
    }
  }

  /** Returns the unit that the backup was taken from. */
  private String backUp(String name, HostStore store) {
    cluster.apply(BACKUP.formatted(name, engine.container(), store.endpoint()));
    cluster.await(
        "Backup %s ends".formatted(name),
        () -> List.of("Succeeded", "Failed").contains(backupStatus(name, "phase")));
    assertThat(backupStatus(name, "phase"))
        .as(backupStatus(name, "message"))
        .isEqualTo("Succeeded");
    return backupStatus(name, "unit");
  }

  private String backupStatus(String name, String field) {
    GenericKubernetesResource backup = cluster.find("Backup", name).orElseThrow();
    return String.valueOf(Cluster.at(backup, "status", field));
  }

  private void loseVolume(String unit) {
    var claim =
        cluster
            .client
            .persistentVolumeClaims()
            .inNamespace(cluster.namespace)
            .withName(unit + "-data");
    String uid = claim.require().getMetadata().getUid();
    claim.delete();
    cluster.client.resource(cluster.pod(unit).orElseThrow()).withGracePeriod(0).delete();
    cluster.await(
        "%s has a new PVC".formatted(unit),
        () ->
            Optional.ofNullable(claim.get())
                .filter(now -> !uid.equals(now.getMetadata().getUid()))
                .isPresent());
  }
}
