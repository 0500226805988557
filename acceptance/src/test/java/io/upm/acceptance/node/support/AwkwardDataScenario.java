package io.upm.acceptance.node.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Takes a plugin's awkward database through a clone, a test restore, and a restore with log replay
 * after the loss of the set.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
public abstract class AwkwardDataScenario {
  private static final String SET = "orders";

  private final String engine;

  private Cluster cluster;
  private HostStore store;
  private List<String> original;

  protected AwkwardDataScenario(String engine) {
    this.engine = engine;
  }

  /** Makes the set try to archive its newest logs. */
  protected abstract void archiveLogs(Cluster cluster, String set);

  @BeforeAll
  public void createDatabase(@TempDir Path directory) throws IOException {
    cluster = Cluster.inNamespace("acceptance-awkward-" + engine);
    store = HostStore.start(cluster.client.getMasterUrl().getHost(), directory);
    store.declareIn(cluster);
    cluster.apply(
        """
        apiVersion: upm.syntropycloud.io/v1alpha2
        kind: UnitSet
        metadata: {name: orders}
        spec:
          type: %s
          units: 2
          storageSize: 2Gi
          backup: {store: s3}
          parameters: {max_connections: "77"}
          env: [{name: NO_PROXY, value: example.com}, {name: API_TOKEN, value: not-for-the-bucket}]
        ---
        apiVersion: upm.syntropycloud.io/v1alpha1
        kind: Database
        metadata: {name: shop}
        spec: {unitSet: orders, owner: shop}
        """
            .formatted(engine));
    cluster.awaitReady(SET, 2);
    cluster.await(
        "the first backup",
        () -> cluster.is("BackupSchedule", "orders-backup", "LastBackupSucceeded"));
    run("create");
  }

  @AfterAll
  public void close() {
    try (var _ = store) {
      cluster.close();
    }
  }

  @Test
  @Order(1)
  public void aTestRestoreReplaysTheLogs() {
    var backup =
        CompletableFuture.supplyAsync(() -> upm("backup", SET, "--verify", "--timeout", "20m"));
    cluster.await(
        "a restore with a target",
        () ->
            cluster.list("UnitSet").stream()
                .anyMatch(
                    set -> Cluster.at(set, "spec", "restoreFrom", "parameters", "until") != null));
    assertThat(backup.join().expect(0).out()).contains("restored and verified");
  }

  @Test
  @Order(2)
  public void aCloneEqualsTheOriginal() {
    run("change");
    original = run("fingerprint");
    // A clone's logs start after its data.
    archiveLogs(cluster, SET);
    cluster.loseVolumes("orders-1");
    cluster.await(
        "the new replica", () -> cluster.isReady(SET, 2) && upm("status", SET).code() == 0);
    upm("switchover", SET).expect(0);
    assertThat(run("fingerprint")).containsExactlyElementsOf(original);
  }

  @Test
  @Order(3)
  public void theRecoveryWindowEndsWhileArchivingFails() throws IOException {
    Path bucket = store.file("s3://" + HostStore.BUCKET, "");
    Path hidden = bucket.resolveSibling("hidden");
    String warning = "Later changes are not known to be archived";
    Files.move(bucket, hidden);
    long outage = Instant.now().getEpochSecond();
    try {
      archiveLogs(cluster, SET);
      cluster.await("the end of the window", () -> status().contains(warning));
      assertThat(status()).contains("Recovery window").doesNotContain("to now");
    } finally {
      Files.move(hidden, bucket);
    }
    archiveLogs(cluster, SET);
    cluster.await(
        "a growing window",
        () -> status().contains("Recovery window: A restore can") && !status().contains(warning));
    cluster.await("a growing metric", () -> exportedWindowEnd() >= outage);
  }

  @Test
  @Order(4)
  public void aSmallerSetDoesNotStartWithoutTheLastPrimary() {
    upm("delete", SET, "--yes").expect(0);
    assertThat(
            new Tool(cluster.namespace)
                .dryRun(
"""
apiVersion: upm.syntropycloud.io/v1alpha2
kind: UnitSet
metadata: {name: orders}
spec: {type: %s, units: 2, storageSize: 2Gi, restoreFrom: {backup: old}}
"""
                        .formatted(engine))
                .err())
        .contains("restores only empty volumes");
    upm("create", engine, SET, "--storage-size", "2Gi", "--wait=false").expect(0);
    cluster.await("the refusal", () -> status().contains("orders-1 was the last primary"));
    assertThat(cluster.list("Unit")).isEmpty();

    cluster.edit("UnitSet", SET, spec -> spec.put("units", 2));
    cluster.await("both units", () -> cluster.list("Unit").size() == 2);
  }

  @Test
  @Order(5)
  public void aLostSetIsRestoredWithItsSpecAndItsUsers() {
    cluster.close();
    cluster = Cluster.inNamespace("acceptance-awkward-new-" + engine);
    store.declareIn(cluster);
    Tool.Result plan = upm("restore", SET, "--dry-run").expect(0);
    assertThat(plan.out())
        .contains("units: 2", "77", "NO_PROXY")
        .doesNotContain("not-for-the-bucket");
    assertThat(plan.err()).contains("API_TOKEN");

    upm("restore", SET, "--units", "1").expect(0);

    assertThat(run("fingerprint")).containsExactlyElementsOf(original);
    cluster.await("the declared database", () -> cluster.is("Database", "shop", "Ready"));
  }

  private List<String> run(String script) {
    return new AwkwardScripts(engine).run(script, new Tool(cluster.namespace), SET);
  }

  /** Returns the end of the recovery window as the leading runtime exports it, in epoch seconds. */
  private double exportedWindowEnd() {
    return cluster
        .client
        .pods()
        .inNamespace("upm-system")
        .withLabel("app.kubernetes.io/name", "upm-runtime")
        .list()
        .getItems()
        .stream()
        .flatMap(pod ->
            cluster
                .client
                .raw(
                    "/api/v1/namespaces/upm-system/pods/%s:8080/proxy/metrics"
                        .formatted(pod.getMetadata().getName()))
                .lines())
        .filter(line ->
            line.startsWith("upm_backup_restorable_until_timestamp_seconds")
                && line.contains(cluster.namespace))
        .mapToDouble(line -> Double.parseDouble(line.replaceFirst(".* ", "")))
        .max()
        .orElse(0);
  }

  private String status() {
    return upm("status", SET).out().replaceAll("\\s+", " ");
  }

  private Tool.Result upm(String command, String... arguments) {
    return new Tool(cluster.namespace).runInProcess(command, arguments);
  }
}
