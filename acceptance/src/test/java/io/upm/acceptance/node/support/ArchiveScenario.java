package io.upm.acceptance.node.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.storage.StorageClassBuilder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * A client writes to a set while its archiver is killed, its primary is lost, and all its volumes
 * are replaced. A restore then has every acknowledged write.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
public abstract class ArchiveScenario {
  protected static final String SET = "orders";

  protected Cluster cluster;
  private final String engine;
  private HostStore store;
  private NumberedWriter writer;

  protected ArchiveScenario(String engine) {
    this.engine = engine;
  }

  protected abstract Ledger ledger(String host, String user, String password);

  /** Starts an object store, and declares it as {@code s3}. */
  protected abstract HostStore declareStore(String host, Path directory) throws Exception;

  /** Returns the set's {@code spec.backup}. */
  protected abstract String backupSpec();

  @BeforeAll
  public void createDatabase(@TempDir Path directory) throws Exception {
    cluster = Cluster.inNamespace("acceptance-archive-" + engine);
    store = declareStore(cluster.client.getMasterUrl().getHost(), directory);
    cluster.apply(
        """
        apiVersion: upm.syntropycloud.io/v1alpha2
        kind: UnitSet
        metadata: {name: orders}
        spec: {type: %s, units: 3, storageSize: 4Gi, backup: %s}
        """
            .formatted(engine, backupSpec()));
    cluster.awaitReady(SET, 3);
    cluster.await(
        "the first backup",
        () -> cluster.is("BackupSchedule", "orders-backup", "LastBackupSucceeded"));
    writer = NumberedWriter.start(ledgerOf(SET), 5000).slowly();
  }

  @AfterAll
  public void close() throws Exception {
    try (var _ = store;
        var _ = writer) {
      cluster.client.storage().v1().storageClasses().withName(cluster.namespace).delete();
      cluster.close();
    }
  }

  @Test
  @Order(1)
  public void theStoreReportsWhatAUnitCanDo() {
    cluster.await(
        "a usable store",
        () ->
            Stream.of("Writable", "Readable", "Deletable")
                .allMatch(type -> cluster.is("BackupStore", "s3", type)));
  }

  @Test
  @Order(4)
  public void archivingContinuesOnANewPrimary() {
    awaitStatus("to now");
    String old = primary();
    cluster.kill(old, engine, "mover");
    cluster.loseVolumes(old);
    cluster.await(
        "another primary", () -> primary().matches("orders-\\d") && !primary().equals(old));
    cluster.awaitReady(SET, 3);
    awaitStatus("to now");
  }

  @Test
  @Order(5)
  public void allVolumesMoveToAnotherClassAndShrink() {
    cluster.edit(
        "UnitSet",
        SET,
        spec ->
            spec.putAll(
                Map.of(
                    "storageSize",
                    "2Gi",
                    "storageClassName",
                    cluster.namespace,
                    "storagePolicy",
                    Map.of("allowReplacement", true))));
    // The test cluster's volumes are host paths.
    awaitStatus("its disk usage is unknown");
    cluster.edit("UnitSet", SET, spec -> spec.put("storageSize", "4Gi"));
    awaitStatus("StorageClass %s doesn't exist".formatted(cluster.namespace));
    cluster
        .client
        .resource(
            new StorageClassBuilder()
                .withNewMetadata()
                .withName(cluster.namespace)
                .endMetadata()
                .withProvisioner("kubernetes.io/host-path")
                .build())
        .create();
    awaitNewVolumes("4Gi");
    cluster.edit("UnitSet", SET, spec -> spec.put("storageSize", "2Gi"));
    awaitNewVolumes("2Gi");
  }

  private void awaitNewVolumes(String size) {
    for (int count : List.of(1, 2, 3)) {
      cluster.await(
          count + " new volumes",
          () ->
              cluster
                      .client
                      .persistentVolumeClaims()
                      .inNamespace(cluster.namespace)
                      .list()
                      .getItems()
                      .stream()
                      .map(claim -> claim.getSpec())
                      .filter(spec ->
                          cluster.namespace.equals(spec.getStorageClassName())
                              && spec.getResources()
                                  .getRequests()
                                  .get("storage")
                                  .equals(new Quantity(size)))
                      .count()
                  >= count);
    }
    cluster.awaitReady(SET, 3);
  }

  @Test
  @Order(6)
  public void aRestoreHasEveryAcknowledgedWrite() throws Exception {
    var acknowledged = writer.stop();
    NumberedWriter.awaitRows(cluster, ledgerOf(SET), acknowledged);
    assertThat(upm("status", SET).out()).doesNotContain("except between");
    assertThat(upm("restore", "copy", "--from", SET).expect(0).err())
        .doesNotContain("may lack the last changes");
    NumberedWriter.awaitRows(cluster, ledgerOf("copy"), acknowledged);
  }

  private String primary() {
    return String.valueOf(
        Cluster.at(cluster.find("UnitSet", SET).orElseThrow(), "status", "primary"));
  }

  protected void awaitStatus(String text) {
    cluster.await(
        "a status with: " + text,
        Duration.ofSeconds(2),
        () -> upm("status", SET).out().replaceAll("\\s+", " ").contains(text));
  }

  private Ledger ledgerOf(String set) {
    String secret = set + "-admin-connection";
    return ledger(
        cluster.service(set + "-readwrite").getSpec().getClusterIP(),
        GrowthScenario.secret(cluster, secret, "username"),
        GrowthScenario.secret(cluster, secret, "password"));
  }

  protected Tool.Result upm(String command, String... arguments) {
    return new Tool(cluster.namespace).runInProcess(command, arguments);
  }
}
