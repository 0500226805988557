package io.upm.acceptance.node.common;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Pod;
import io.upm.acceptance.node.support.Advised;
import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.HostStore;
import io.upm.acceptance.node.support.Tool;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Follows an encryption key from its new store to the deletion of its namespace. */
@Tag("postgresql")
@Tag("side-by-side")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class BackupEncryptionIT {
  private static final String FIRST_KEY = "A".repeat(43) + "=";
  private static final String SECOND_KEY = "B".repeat(42) + "A=";
  private static final String UNSAVED = "not recorded as saved";

  private Cluster cluster;
  private HostStore store;

  @BeforeAll
  void open(@TempDir Path directory) throws IOException {
    cluster = Cluster.inNamespace("acceptance-encryption");
    store = HostStore.start(cluster.client.getMasterUrl().getHost(), directory);
    cluster.apply(store.secret("keys", FIRST_KEY));
  }

  @AfterAll
  void close() throws Exception {
    try (var _ = store) {
      cluster.close();
    }
  }

  @Test
  @Order(1)
  void nothingIgnoresAKeyWithoutSayingSo() {
    assertThatThrownBy(() -> cluster.applyOnce(storeWith("")))
        .hasMessageContaining("spec.encryption", "set it to AES256");
    String backup =
        "type: postgresql, action: physical-backup, secretRef: {name: keys}, parameters: {destination: 's3://backups/'%s}";
    for (String object :
        new String[] {
          "kind: GrpcCall\nspec: {targetUnit: db-0, %s}",
          "kind: Backup\nspec: {unitSet: db, %s}",
          "kind: BackupSchedule\nspec: {schedule: '0 0 1 1 *', backup: {unitSet: db, %s}}"
        }) {
      String manifest =
          "apiVersion: upm.syntropycloud.io/v1alpha1\nmetadata: {name: direct}\n"
              + object.formatted(backup);
      assertThatThrownBy(() -> dryRun(manifest.formatted("")))
          .hasMessageContaining("parameters.encryption", "encryptionKey of Secret keys");
      dryRun(manifest.formatted(", encryption: none"));
    }
  }

  @Test
  @Order(2)
  void aKeyWithoutBackupsBlocksNothing() {
    cluster.apply(storeWith(", encryption: AES256").replace("name: s3", "name: unused"));
    cluster.await("the store's status", () -> cluster.is("BackupStore", "unused", "Encrypted"));

    assertThat(refusalToDelete("namespace " + cluster.namespace)).isEmpty();
    assertThat(refusalToDelete("secret keys")).isEmpty();
  }

  @Test
  @Order(3)
  void aNewStoreRequiresAuthenticationFromTheFirstPodOn() {
    cluster.apply(
        storeWith(", encryption: AES256")
            + """
            ---
            apiVersion: upm.syntropycloud.io/v1alpha2
            kind: UnitSet
            metadata: {name: db}
            spec: {type: postgresql, units: 1, storageSize: 1Gi, resources: {requests: {cpu: 50m}, limits: {memory: 1Gi}}, backup: {store: s3}}
            """);
    cluster.await("a Pod", () -> cluster.pod("db-0").isPresent());
    Pod first = cluster.pod("db-0").orElseThrow();
    cluster.await(
        "the first backup", () -> cluster.is("BackupSchedule", "db-backup", "LastBackupSucceeded"));

    assertThat(first.getSpec().getContainers().getFirst().getEnv())
        .contains(new EnvVar("BACKUP_REQUIRE_AUTHENTICATION", "true", null));
    assertThat(cluster.pod("db-0").orElseThrow().getMetadata().getUid())
        .isEqualTo(first.getMetadata().getUid());
    assertThat(cluster.is("BackupStore", "s3", "Authenticated")).isTrue();
  }

  @Test
  @Order(4)
  void statusSaysHowToRecordTheKeyAsSaved() {
    awaitStatus(UNSAVED);
    assertThat(refusalToDelete("namespace " + cluster.namespace)).contains(UNSAVED);
    assertThat(refusalToDelete("secret keys")).contains(UNSAVED);
    assertThatThrownBy(() -> cluster.applyOnce(store.secret("keys", SECOND_KEY)))
        .hasMessageContaining(UNSAVED);
    assertThat(status()).doesNotContain("No problems found", FIRST_KEY);

    recordAsSaved(status());

    cluster.await("a saved key", () -> cluster.is("BackupStore", "s3", "KeySaved"));
    assertThat(status()).doesNotContain(UNSAVED);
  }

  @Test
  @Order(5)
  void aStoreThatAcceptsUnauthenticatedBackupsMustSaySo() {
    // This leaves the store as 0.4.0 did. The pause keeps the change from replacing the Pod.
    cluster.edit("UnitSet", "db", spec -> spec.put("pause", true));
    cluster.edit("BackupStore", "s3", spec -> spec.put("requireAuthentication", false));
    cluster.await("the choice", () -> !cluster.is("BackupStore", "s3", "Authenticated"));
    cluster.edit("BackupStore", "s3", spec -> spec.remove("requireAuthentication"));

    awaitStatus("Set spec.requireAuthentication to true");
    assertThat(status()).contains("Authenticated=False", "edit backupstore s3");

    cluster.edit("BackupStore", "s3", spec -> spec.put("requireAuthentication", false));
    cluster.await(
        "no problem", Duration.ofSeconds(1), () -> !status().contains("Authenticated=False"));
  }

  @Test
  @Order(6)
  void aRotatedKeyIsGuardedEvenAfterItsSetAndStoreAreGone() {
    kubectl(
        "patch secret keys -p '{\"stringData\": {\"encryptionKey\": \"%s\", \"encryptionKey.1\": \"%s\"}}'"
            .formatted(SECOND_KEY, FIRST_KEY));
    awaitStatus(UNSAVED);

    assertThatThrownBy(
            () -> kubectl("delete unitset/db backupstore/s3 backupstore/unused secret/keys"))
        .hasMessageContaining(UNSAVED);

    assertThat(cluster.list("BackupStore")).isEmpty();
    assertThat(refusalToDelete("secret keys")).contains(UNSAVED);
    String refusal = refusalToDelete("namespace " + cluster.namespace);
    Advised.shell(refusal.replaceFirst("(?s).*run instead: ([^)]*).*", "$1"), "");
    assertThat(refusalToDelete("namespace " + cluster.namespace)).isEmpty();
    kubectl("annotate namespace %s upm.io/allow-data-loss-".formatted(cluster.namespace));
    recordAsSaved(refusal);
  }

  private void recordAsSaved(String advice) {
    Advised.shell(advice.replaceFirst("(?s).*Then run: (.*?saved-keys=[0-9a-f,]+).*", "$1"), "");
    cluster.await("a deletable Secret", () -> refusalToDelete("secret keys").isEmpty());
    assertThat(refusalToDelete("namespace " + cluster.namespace)).isEmpty();
  }

  private String storeWith(String fields) {
    return """
    apiVersion: upm.syntropycloud.io/v1alpha1
    kind: BackupStore
    metadata: {name: s3}
    spec: {bucket: %s, endpoint: "%s", secretRef: {name: keys}%s}
    """
        .formatted(HostStore.BUCKET, store.endpoint(), fields);
  }

  private void dryRun(String manifest) {
    cluster.client.resource(manifest).inNamespace(cluster.namespace).dryRun().create();
  }

  /** Returns nothing if the API server would delete the object. */
  private String refusalToDelete(String object) {
    return kubectl("delete %s --dry-run=server 2>&1 | grep ^Error || true".formatted(object))
        .strip();
  }

  private String kubectl(String arguments) {
    return Advised.shell("kubectl -n %s %s".formatted(cluster.namespace, arguments), "");
  }

  private void awaitStatus(String words) {
    cluster.await(words, Duration.ofSeconds(1), () -> status().contains(words));
  }

  private String status() {
    return new Tool(cluster.namespace).runInProcess("status", "db").out().replaceAll("\\s+", " ");
  }
}
