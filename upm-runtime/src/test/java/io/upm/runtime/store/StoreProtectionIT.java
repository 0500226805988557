package io.upm.runtime.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.upm.api.Backup;
import io.upm.api.BackupStore;
import io.upm.api.BackupStoreSpec;
import io.upm.api.BackupStoreStatus;
import io.upm.api.Conditions;
import io.upm.api.Conditions.DesiredCondition;
import io.upm.runtime.testing.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests how new and existing BackupStores differ, on an API server without the webhook. */
@Tag("quick")
@Tag("side-by-side")
class StoreProtectionIT {
  private static final String GROUP = "upm.syntropycloud.io";
  private static final String OWN_GROUP = "stores.upm.test";
  private static final String ENCRYPTED = ", encryption: AES256, secretRef: {name: keys}";
  private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);
  private static final Duration LIMIT = Duration.ofSeconds(60);

  private TestCluster cluster;
  private KubernetesClient client;

  @BeforeEach
  void open() throws IOException {
    cluster = TestCluster.open();
    client = cluster.client();
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  /** The CRD is a copy, which starts as Kubernetes 1.29 reads it: without optionalOldSelf. */
  @Test
  void onlyANewStoreMustStateItsEncryption() throws IOException {
    String crd =
        Files.readString(Path.of("../crds/backupstores.%s.yaml".formatted(GROUP)))
            .replace(GROUP, OWN_GROUP);
    client
        .resource(crd.replace("optionalOldSelf: true", "optionalOldSelf: false"))
        .serverSideApply();
    try {
      await().atMost(LIMIT).ignoreExceptions().until(() -> copyOfKind("old", "").create() != null);
      copyOfKind("old", "").patch(MERGE, "{\"spec\": {\"prefix\": \"before\"}}");

      client.resource(crd).serverSideApply();

      await()
          .atMost(LIMIT)
          .untilAsserted(() ->
              assertThatThrownBy(() -> copyOfKind("new", "").dryRun().create())
                  .hasMessageContaining("spec.encryption", "set it to AES256"));
      copyOfKind("new", ", encryption: none").create();
      var old = copyOfKind("old", "");
      old.patch(MERGE, "{\"spec\": {\"prefix\": \"after\"}}");
      old.subresource("status").patch(MERGE, "{\"status\": {\"conditions\": []}}");
      old.patch(MERGE, "{\"spec\": {\"encryption\": \"none\"}}");
      assertThatThrownBy(() -> old.patch(MERGE, "{\"spec\": {\"encryption\": null}}"))
          .hasMessageContaining("it can't be removed");
    } finally {
      client.resource(crd).delete();
    }
  }

  @Test
  void aNewStoreKeepsRequiringAuthenticationUnlessItDeclines() {
    BackupStore store = createStore(ENCRYPTED);
    assertThat(effective(store).requiresAuthentication()).isTrue();

    report(store, StoreProtection.conditions(effective(store), Optional.empty()));
    addStoredBackup();

    assertThat(effective(store).requiresAuthentication()).isTrue();
    assertThat(store.effectiveSpec().requiresAuthentication()).isTrue();
    store.setSpec(store.getSpec().withProtection("AES256", false));
    assertThat(effective(store).requiresAuthentication()).isFalse();
    assertThat(openChoices(store)).isEmpty();
  }

  @Test
  void aStoreWithAnOlderStatusIsReportedAndNotChanged() {
    BackupStore store = createStore(ENCRYPTED);
    report(store, List.of(DesiredCondition.is("Writable", "Checked", "It works.")));

    assertThat(effective(store)).isEqualTo(store.getSpec());
    assertThat(openChoices(store)).containsExactly("Authenticated");
    store.setSpec(store.getSpec().withProtection(null, null));
    assertThat(openChoices(store)).containsExactly("Encrypted");
    store.setSpec(store.getSpec().withProtection("none", null));
    assertThat(openChoices(store)).isEmpty();
  }

  @Test
  void aStoreWithBackupsAndNoStatusIsNotNew() {
    BackupStore store = createStore(ENCRYPTED);
    addStoredBackup();

    assertThat(effective(store)).isEqualTo(store.getSpec());
  }

  private BackupStoreSpec effective(BackupStore store) {
    return StoreProtection.effectiveSpec(client, store);
  }

  private List<String> openChoices(BackupStore store) {
    report(store, StoreProtection.conditions(effective(store), Optional.empty()));
    return store.getStatus().openChoices().stream().map(one -> one.getType()).toList();
  }

  private static void report(BackupStore store, List<DesiredCondition> conditions) {
    store.setStatus(new BackupStoreStatus(Conditions.merge(null, conditions, 1L, Instant.now())));
  }

  private void addStoredBackup() {
    Backup backup =
        create(
            Backup.class,
            "{metadata: {name: first}, spec: {unitSet: db, type: acme, action: backup, store: s3}}");
    client
        .resource(backup)
        .subresource("status")
        .patch(MERGE, "{\"status\": {\"phase\": \"Succeeded\"}}");
  }

  private BackupStore createStore(String fields) {
    return create(BackupStore.class, manifest(GROUP, "s3", fields));
  }

  private <T extends HasMetadata> T create(Class<T> kind, String yaml) {
    return client.resource(parse(kind, yaml)).inNamespace(cluster.namespace()).create();
  }

  private Resource<GenericKubernetesResource> copyOfKind(String name, String fields) {
    return client
        .genericKubernetesResources(
            new ResourceDefinitionContext.Builder()
                .withGroup(OWN_GROUP)
                .withVersion("v1alpha1")
                .withKind("BackupStore")
                .withPlural("backupstores")
                .withNamespaced(true)
                .build())
        .inNamespace(cluster.namespace())
        .resource(parse(GenericKubernetesResource.class, manifest(OWN_GROUP, name, fields)));
  }

  private <T> T parse(Class<T> kind, String yaml) {
    return client.getKubernetesSerialization().unmarshal("---\n" + yaml, kind);
  }

  private static String manifest(String group, String name, String fields) {
    return "{apiVersion: %s/v1alpha1, kind: BackupStore, metadata: {name: %s}, spec: {bucket: backups%s}}"
        .formatted(group, name, fields);
  }
}
