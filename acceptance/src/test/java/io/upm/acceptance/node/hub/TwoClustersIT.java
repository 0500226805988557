package io.upm.acceptance.node.hub;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.acceptance.node.support.AwkwardScripts;
import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.HostStore;
import io.upm.acceptance.node.support.Ledger;
import io.upm.acceptance.node.support.NumberedWriter;
import io.upm.acceptance.node.support.PostgresLedger;
import io.upm.acceptance.node.support.Tool;
import io.upm.testkit.DataSafety;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * One user requests the move of a PostgreSQL database to another cluster, and a second user
 * approves it, both in a real browser. An application writes all the time.
 */
@Tag("hub")
@Tag("two-clusters")
@Tag("postgresql")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TwoClustersIT {
  private static final String PROJECT = "acceptance-move";
  private static final String SET = "orders";
  private static final int TIMEOUT_MILLIS = 5_000;

  private Cluster source;
  private Cluster target;
  private HostStore store;
  private ConsoleJourneys journeys;

  @BeforeAll
  void createTheDatabase(@TempDir Path folder) throws IOException {
    String second = System.getenv().getOrDefault("UPM_SECOND_KUBECONFIG", "");
    Assumptions.assumeFalse(second.isEmpty(), "UPM_SECOND_KUBECONFIG names no linked cluster");
    source = Cluster.inNamespace(PROJECT);
    target = Cluster.inNamespace(second, PROJECT);
    store = HostStore.start(URI.create(source.client.getMasterUrl().toString()).getHost(), folder);
    createProtectedProject(source, "first");
    createProtectedProject(target, "second");
    source.apply(
        """
        apiVersion: upm.syntropycloud.io/v1alpha2
        kind: UnitSet
        metadata: {name: orders}
        spec:
          type: postgresql
          units: 2
          storageSize: 1Gi
          backup: {store: s3}
        """);
    journeys = ConsoleJourneys.connect(PROJECT, folder);
    journeys.shareLoginLink();
    journeys.run("addColleagues", users());
    source.awaitReady(SET, 2);
  }

  private void createProtectedProject(Cluster cluster, String prefix) {
    cluster.apply(
        """
        apiVersion: upm.syntropycloud.io/v1alpha2
        kind: Project
        metadata:
          name: %s
          labels: {upm.syntropycloud.io/protected: "true"}
        spec: {}
        ---
        apiVersion: upm.syntropycloud.io/v1alpha1
        kind: BackupStore
        metadata: {name: s3}
        spec:
          bucket: %s
          prefix: %s
          endpoint: %s
          encryption: AES256
          secretRef: {name: s3-keys}
        """
            .formatted(PROJECT, HostStore.BUCKET, prefix, store.endpoint()));
    cluster.apply(store.secret("s3-keys", Base64.getEncoder().encodeToString(new byte[32])));
  }

  private static Map<String, String> users() {
    return Map.of("REQUESTER", "rita", "APPROVER", "aaron");
  }

  @AfterAll
  void remove() {
    if (journeys != null) {
      journeys.close();
    }
    for (Cluster cluster : new Cluster[] {source, target}) {
      if (cluster != null) {
        cluster
            .client
            .genericKubernetesResources("upm.syntropycloud.io/v1alpha2", "Project")
            .withName(PROJECT)
            .delete();
        cluster.close();
      }
    }
    if (store != null) {
      store.close();
    }
  }

  @Test
  void anApprovedMoveKeepsEveryAcknowledgedRow() throws IOException {
    String password = administratorPassword();
    var awkward = new AwkwardScripts("postgresql");
    awkward.run("create", new Tool(PROJECT), SET);
    awkward.run("change", new Tool(PROJECT), SET);
    List<String> original = awkward.run("fingerprint", new Tool(PROJECT), SET);
    Set<Long> acknowledged;
    try (var writer = NumberedWriter.start(ledger(source, password), TIMEOUT_MILLIS)) {
      source.await("the application writes", () -> writer.acknowledgedSoFar() >= 100);
      int beforeRequest = writer.acknowledgedSoFar();

      journeys.run("moveDatabase", users());

      acknowledged = writer.stop();
      assertThat(acknowledged).hasSizeGreaterThan(beforeRequest);
    }

    Ledger moved = ledger(target, password);
    try (Ledger.Page page = moved.open(TIMEOUT_MILLIS, TIMEOUT_MILLIS)) {
      DataSafety.assertNoWriteLost("The moved database", acknowledged, page.from(0));
      System.out.printf("All %d acknowledged rows were moved.%n", acknowledged.size());
      assertThat(page.write(1)).isEqualTo(Ledger.Answer.SAFE);
    }
    assertThat(
            awkward.run(
                "fingerprint", new Tool(System.getenv("UPM_SECOND_KUBECONFIG"), PROJECT), SET))
        .containsExactlyElementsOf(original);
    assertThat(source.pod(SET + "-0")).isEmpty();
    assertThat(source.pod(SET + "-1")).isEmpty();
    assertThat(source.client.persistentVolumeClaims().inNamespace(PROJECT).list().getItems())
        .as("The source keeps its volumes")
        .hasSizeGreaterThanOrEqualTo(2);
  }

  private String administratorPassword() {
    Map<String, String> data =
        source.client.secrets().inNamespace(PROJECT).withName(SET + "-secret").require().getData();
    return new String(Base64.getDecoder().decode(data.get("postgres")), StandardCharsets.UTF_8);
  }

  private static Ledger ledger(Cluster cluster, String password) {
    return new PostgresLedger(
        cluster.service(SET + "-readwrite").getSpec().getClusterIP(), password);
  }
}
