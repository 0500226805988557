package io.upm.acceptance.node.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.acceptance.node.support.ArchiveScenario;
import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.HostStore;
import io.upm.acceptance.node.support.Ledger;
import io.upm.acceptance.node.support.PostgresLedger;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Uses Azure Blob Storage, the store's own service account, and incremental backups. */
@Tag("side-by-side")
@Tag("postgresql")
class PostgresArchiveIT extends ArchiveScenario {
  PostgresArchiveIT() {
    super("postgresql");
  }

  @Override
  protected Ledger ledger(String host, String user, String password) {
    return new PostgresLedger(host, password);
  }

  @Override
  protected HostStore declareStore(String host, Path directory) throws Exception {
    HostStore store = HostStore.startAzure(host, directory);
    store.declareIn(cluster);
    cluster.apply("---\n{apiVersion: v1, kind: ServiceAccount, metadata: {name: backups}}");
    cluster.edit(
        "BackupStore",
        "s3",
        spec ->
            spec.putAll(
                Map.of(
                    "provider", "Azure", "storageClass", "cool", "serviceAccountName", "backups")));
    return store;
  }

  @Override
  protected String backupSpec() {
    return "{store: s3, fullEvery: 7 D}";
  }

  @Test
  @Order(2)
  void laterScheduledBackupsAreIncremental() {
    // A standby can take one only after a checkpoint that follows the full backup.
    cluster.edit(
        "UnitSet", SET, spec -> spec.put("parameters", Map.of("checkpoint_timeout", "30s")));
    cluster.edit(
        "UnitSet",
        SET,
        spec ->
            spec.put("backup", Map.of("store", "s3", "fullEvery", "7d", "schedule", "* * * * *")));
    cluster.await(
        "an incremental backup",
        () ->
            cluster.list("Backup").stream()
                .anyMatch(backup ->
                    "incremental".equals(Cluster.at(backup, "status", "values", "backupType"))));
    cluster.edit("UnitSet", SET, spec -> spec.put("backup", Map.of("store", "s3")));
  }

  @Test
  @Order(7)
  void theOriginalAndTheCopyHaveTheIdentityOfTheStore() {
    assertThat(List.of("orders-0", "copy-0"))
        .allMatch(pod ->
            cluster.pod(pod).orElseThrow().getSpec().getServiceAccountName().equals("backups"));
  }
}
