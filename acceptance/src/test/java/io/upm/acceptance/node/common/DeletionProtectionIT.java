package io.upm.acceptance.node.common;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.acceptance.node.support.Advised;
import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.HostStore;
import io.upm.acceptance.node.support.Tool;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Follows one database through what GitOps tools do to it, until its deletion. */
@Tag("postgresql")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DeletionProtectionIT {
  private Cluster cluster;
  private HostStore store;

  @BeforeAll
  void createDatabase(@TempDir Path directory) throws IOException {
    cluster = Cluster.inNamespace("acceptance-protection");
    store = HostStore.start(cluster.client.getMasterUrl().getHost(), directory);
    store.declareIn(cluster);
    cluster.apply(
        """
        apiVersion: upm.syntropycloud.io/v1alpha2
        kind: UnitSet
        metadata: {name: orders}
        spec: {type: postgresql, units: 1, storageSize: 2Gi, backup: {store: s3}, deletionProtection: true, finalBackup: true}
        """);
    cluster.awaitReady("orders", 1);
    cluster.await(
        "the first backup",
        () -> cluster.is("BackupSchedule", "orders-backup", "LastBackupSucceeded"));
  }

  @AfterAll
  void close() throws Exception {
    try (var _ = store) {
      if (cluster.find("UnitSet", "orders").isPresent()) {
        cluster.edit("UnitSet", "orders", spec -> spec.put("deletionProtection", false));
      }
      cluster.await(
          "an unprotected namespace",
          () ->
              !cluster
                  .client
                  .namespaces()
                  .withName(cluster.namespace)
                  .get()
                  .getMetadata()
                  .getLabels()
                  .containsKey("deletion-protection.upm.io/orders"));
      cluster.close();
    }
  }

  @Test
  @Order(1)
  void theApiServerRefusesDeletionsWhileTheRuntimeIsDown() {
    var runtime =
        cluster.client.apps().deployments().inNamespace("upm-system").withName("upm-runtime");
    int replicas = runtime.get().getSpec().getReplicas();
    var pvcs = cluster.client.persistentVolumeClaims().inNamespace(cluster.namespace);
    runtime.scale(0);
    try {
      cluster.await(
          "a stopped runtime",
          () ->
              cluster
                  .client
                  .pods()
                  .inNamespace("upm-system")
                  .withLabel("app.kubernetes.io/name", "upm-runtime")
                  .list()
                  .getItems()
                  .isEmpty());
      for (Runnable deletion :
          List.<Runnable>of(
              () -> cluster.delete("UnitSet", "orders"),
              pvcs::delete,
              cluster.client.namespaces().withName(cluster.namespace)::delete)) {
        assertThatThrownBy(deletion::run)
            .hasMessageContaining("UnitSet orders has deletion protection");
      }
      kubectl("annotate pvc orders-0-data upm.io/allow-data-loss=true");
      kubectl("delete pvc orders-0-data --dry-run=server");
    } finally {
      runtime.scale(replicas);
    }
  }

  @Test
  @Order(2)
  void aLongCallKeepsKarpenterAway() {
    // A base backup waits for a checkpoint.
    signalCheckpointer("STOP");
    cluster.apply(
        """
        apiVersion: upm.syntropycloud.io/v1alpha1
        kind: GrpcCall
        metadata: {name: slow}
        spec:
          targetUnit: orders-0
          type: postgresql
          action: physical-backup
          store: s3
        """);
    try {
      cluster.await("a protected Pod", this::isProtectedFromKarpenter);
    } finally {
      signalCheckpointer("CONT");
    }
    cluster.await("the backup", () -> cluster.is("GrpcCall", "slow", "Complete"));
    assertThat(isProtectedFromKarpenter()).isFalse();
  }

  private void signalCheckpointer(String signal) {
    cluster.execOrFail(
        "orders-0",
        "postgresql",
        "bash",
        "-c",
        "for p in /proc/[0-9]*; do if grep -qsa 'checkpointe[r]' $p/cmdline; then kill -$0 ${p#/proc/}; fi; done",
        signal);
  }

  private boolean isProtectedFromKarpenter() {
    return cluster
        .pod("orders-0")
        .orElseThrow()
        .getMetadata()
        .getAnnotations()
        .containsKey("karpenter.sh/do-not-disrupt");
  }

  @Test
  @Order(3)
  void aDeletionWaitsForItsFinalBackup() {
    var tool = new Tool(cluster.namespace);
    Advised.shell(
        tool.runInProcess("delete", "orders", "--yes")
            .expect(1)
            .err()
            .replaceFirst("(?s).*run: ", ""),
        "");
    assertThatThrownBy(() -> kubectl("delete unitset orders --cascade=foreground"))
        .hasMessageContaining("before its final backup");
    // The pause keeps the changed store from replacing the Pod.
    cluster.edit("UnitSet", "orders", spec -> spec.put("pause", true));
    cluster.edit("BackupStore", "s3", spec -> spec.put("bucket", "missing"));

    cluster.delete("UnitSet", "orders");

    cluster.await(
        "the advice",
        Duration.ofSeconds(2),
        () ->
            tool.runInProcess("status", "orders")
                .out()
                .replaceAll("\\s+", " ")
                .contains("Delete that Backup to try again"));
    assertThat(cluster.pod("orders-0").orElseThrow().isMarkedForDeletion()).isFalse();
    String backup =
        "orders-final-%.6s"
            .formatted(cluster.find("UnitSet", "orders").orElseThrow().getMetadata().getUid());
    cluster.edit("BackupStore", "s3", spec -> spec.put("bucket", HostStore.BUCKET));
    kubectl("delete --wait=false backups.upm.syntropycloud.io " + backup);
    cluster.await("the deletion", () -> cluster.pod("orders-0").isEmpty());
    assertThat(cluster.is("Backup", backup, "Complete")).isTrue();
  }

  private void kubectl(String arguments) {
    Advised.shell("kubectl -n %s %s".formatted(cluster.namespace, arguments), "");
  }

  @Test
  @Order(4)
  void aFinalBackupNeedsARunningSetAndDoesNotOutliveIt() {
    cluster.apply(
        """
        apiVersion: upm.syntropycloud.io/v1alpha2
        kind: UnitSet
        metadata: {name: idle}
        spec: {type: postgresql, units: 1, storageSize: 1Gi, backup: {store: s3}, finalBackup: true, hibernate: true, nodeSelector: {none: none}}
        """);
    cluster.await(
        "the finalizer",
        () -> !cluster.find("UnitSet", "idle").orElseThrow().getFinalizers().isEmpty());
    assertThatThrownBy(() -> cluster.delete("UnitSet", "idle"))
        .hasMessageContaining("First run: upm start idle");
    new Tool(cluster.namespace).runInProcess("start", "idle", "--wait=false").expect(0);

    String backup =
        "idle-final-%.6s"
            .formatted(cluster.find("UnitSet", "idle").orElseThrow().getMetadata().getUid());
    cluster.delete("UnitSet", "idle");
    cluster.await("a pending final backup", () -> cluster.find("Backup", backup).isPresent());
    cluster.edit("UnitSet", "idle", spec -> spec.put("finalBackup", false));
    cluster.await("no final backup", () -> cluster.find("Backup", backup).isEmpty());
  }
}
