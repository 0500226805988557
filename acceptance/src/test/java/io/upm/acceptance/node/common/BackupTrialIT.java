package io.upm.acceptance.node.common;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.DatabaseClient;
import io.upm.acceptance.node.support.HostStore;
import io.upm.acceptance.node.support.Manifests;
import java.net.URI;
import java.nio.file.Path;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests Backup resources: test restores, scheduled backups and their retention, and a new set that
 * is restored from a Backup by name.
 */
@Tag("side-by-side")
@Tag("mysql")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class BackupTrialIT {
  private static final String SET = "proven";
  private static final String UNIT = SET + "-0";
  private static final String KEY = "AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=";
  private static final String SUM = "SELECT CONCAT_WS(' ', COUNT(*), SUM(CRC32(text))) FROM shop.t";

  @TempDir private static Path directory;
  private Cluster cluster;
  private HostStore store;
  private String place;

  @BeforeAll
  void open() throws Exception {
    cluster = Cluster.inNamespace("acceptance-trial");
    store =
        HostStore.start(
            URI.create(cluster.client.getConfiguration().getMasterUrl()).getHost(), directory);
    cluster.apply(store.secret("store", KEY));
    cluster.apply(Manifests.secret(SET + "-secret"));
    cluster.apply(alone(SET));
    cluster.awaitReady(SET, 1);
    DatabaseClient.ofUnit(cluster, UNIT)
        .execute(
            "CREATE DATABASE shop",
            "CREATE TABLE shop.t (id INT PRIMARY KEY AUTO_INCREMENT, text CHAR(100), KEY (text))",
            "INSERT INTO shop.t (text) WITH RECURSIVE n AS (SELECT 1 AS i UNION ALL SELECT i + 1"
                + " FROM n WHERE i < 1000) SELECT UUID() FROM n");
    // Its test restore runs while the schedule test waits for the next scheduled time.
    cluster.apply(
        """
        apiVersion: upm.syntropycloud.io/v1alpha1
        kind: Backup
        metadata: {name: nightly}
        spec: {%s, verify: {}}
        """
            .formatted(wanted("mysql")));
    place = awaitBackup("nightly");
  }

  @AfterAll
  void remove() {
    if (store != null) {
      store.close();
    }
    cluster.close();
  }

  @Test
  void isRestoredForTrialAndBeginsASetByItsName() throws SQLException {
    String sum = DatabaseClient.ofUnit(cluster, UNIT).read(SUM).getFirst();
    cluster.await(
        "its trial ends",
        () ->
            cluster
                .find("Backup", "nightly")
                .filter(one -> !Cluster.condition(one, "Verified", "status").isEmpty())
                .isPresent());

    GenericKubernetesResource backup = cluster.find("Backup", "nightly").orElseThrow();
    Object trial = Cluster.at(backup, "status", "trial");
    assertThat(Cluster.condition(backup, "Verified", "status")).as("%s", trial).isEqualTo("True");
    assertThat(Cluster.at(backup, "status", "trial", "checked", "rows")).isEqualTo("1000");
    assertThat(Cluster.at(backup, "status", "trial", "checked", "tables")).isEqualTo("1");
    assertThat(Cluster.at(backup, "status", "trial", "restoreSeconds")).isNotNull();
    assertThat(cluster.list("UnitSet"))
        .extracting(set -> set.getMetadata().getName())
        .containsExactly(SET);
    assertThat(
            cluster
                .client
                .persistentVolumeClaims()
                .inNamespace(cluster.namespace)
                .list()
                .getItems())
        .extracting(claim -> claim.getMetadata().getName())
        .allMatch(name -> name.startsWith(UNIT));

    cluster.apply(Manifests.secret("copied-secret"));
    cluster.apply(
        alone("copied").replaceFirst("\nspec:\n", "\nspec:\n  restoreFrom: {backup: nightly}\n"));

    cluster.awaitReady("copied", 1);
    assertThat(DatabaseClient.ofUnit(cluster, "copied-0").read(SUM)).containsExactly(sum);
  }

  /**
   * The first backup is labeled as if an earlier schedule of the same name had created it, so the
   * test waits for only one scheduled run.
   */
  @Test
  void aScheduleMakesABackupAndRemovesTheOneBeforeFromTheStore() {
    cluster.apply(
        """
        apiVersion: upm.syntropycloud.io/v1alpha1
        kind: Backup
        metadata: {name: minutely-first, labels: {upm.io/backup-schedule: minutely}}
        spec: {%s}
        """
            .formatted(wanted("scheduled")));
    String first = awaitBackup("minutely-first");
    assertThat(store.file(first, "manifest.json")).exists();

    cluster.apply(
        """
        apiVersion: upm.syntropycloud.io/v1alpha1
        kind: BackupSchedule
        metadata: {name: minutely}
        spec: {schedule: "* * * * *", retention: {keepLast: 1}, backup: {%s}}
        """
            .formatted(wanted("scheduled")));

    cluster.await("the first is removed", () -> cluster.find("Backup", "minutely-first").isEmpty());
    assertThat(store.file(first, "manifest.json")).doesNotExist();
    assertThat(store.file(first, "data.sql")).doesNotExist();
    cluster.delete("BackupSchedule", "minutely");
    String kept =
        String.valueOf(
            Cluster.at(
                cluster.list("Backup").stream()
                    .filter(one -> !one.getMetadata().getName().equals("nightly"))
                    .filter(one -> "Succeeded".equals(Cluster.at(one, "status", "phase")))
                    .findFirst()
                    .orElseThrow(),
                "status",
                "location"));
    assertThat(store.file(kept, "manifest.json")).exists();
    assertThat(store.file(place, "manifest.json")).as("what it did not make").exists();
  }

  private String wanted(String folder) {
    return """
    unitSet: %s, type: mysql, action: logical-backup, secretRef: {name: store}, \
    parameters: {destination: "s3://%s/%s", endpoint: "%s", encryption: AES256}\
    """
        .formatted(SET, HostStore.BUCKET, folder, store.endpoint());
  }

  /** Waits until the backup succeeds, and returns its location. */
  private String awaitBackup(String name) {
    cluster.await(
        name + " ends",
        () ->
            Cluster.at(cluster.find("Backup", name).orElseThrow(), "status", "completionTime")
                != null);
    GenericKubernetesResource made = cluster.find("Backup", name).orElseThrow();
    assertThat(Cluster.at(made, "status", "phase"))
        .as("%s", Cluster.at(made, "status", "message"))
        .isEqualTo("Succeeded");
    assertThat(Cluster.at(made, "status", "engineVersion")).isEqualTo("8.4.2");
    assertThat(Cluster.at(made, "status", "values", "gtidExecuted")).asString().contains(":1-");
    return String.valueOf(Cluster.at(made, "status", "location"));
  }

  private static String alone(String name) {
    return Manifests.file("unitset.yaml", "name", name, "version", "8.4.2", "units", "1")
        .replaceFirst("(?s)  topology:.*", "");
  }
}
