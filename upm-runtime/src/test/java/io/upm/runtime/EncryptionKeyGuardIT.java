package io.upm.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.upm.api.BackupStore;
import io.upm.api.Conditions;
import io.upm.api.Names;
import io.upm.runtime.store.EncryptionKeyGuard;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the annotations by which the chart's policy refuses to delete an encryption key. */
@Tag("quick")
@Tag("side-by-side")
class EncryptionKeyGuardIT {
  /** It is too long for the name of an annotation. */
  private static final String SECRET = "keys-" + "x".repeat(70);

  @Test
  void guardsEachUsedKeyUntilItIsRecordedAsSaved() throws IOException {
    try (var scene = new ControllerScene()) {
      scene
          .cluster()
          .client()
          .resourceList(
              """
              apiVersion: v1
              kind: Secret
              metadata: {name: %1$s}
              stringData: {encryptionKey: "%2$s="}
              ---
              apiVersion: upm.syntropycloud.io/v1alpha1
              kind: BackupStore
              metadata: {name: s3}
              spec: {bucket: backups, encryption: AES256, secretRef: {name: %1$s}}
              """
                  .formatted(SECRET, "A".repeat(43)))
          .inNamespace(scene.cluster().namespace())
          .create();
      eventually(() -> assertThat(reason(scene, "KeySaved")).isEqualTo("NotRecorded"));
      assertThat(reason(scene, "Authenticated")).isEqualTo("Required");
      assertThat(refusals(scene)).isEmpty();

      EncryptionKeyGuard.markUsed(
          scene.cluster().client(), scene.cluster().get(Secret.class, SECRET));
      recordAsSaved(scene);
      eventually(() -> assertThat(reason(scene, "KeySaved")).isEqualTo("Recorded"));

      scene.cluster().remove(BackupStore.class, "s3");
      patchSecret(scene, "{'stringData': {'encryptionKey.1': '%sA='}}".formatted("B".repeat(42)));
      recordAsSaved(scene);
    }
  }

  private static void recordAsSaved(ControllerScene scene) {
    eventually(() -> assertThat(refusals(scene)).hasSize(2));
    String ids = refusals(scene).getFirst().replaceFirst(".*saved-keys=", "");
    patchSecret(scene, "{'metadata': {'annotations': {'upm.io/saved-keys': '%s'}}}".formatted(ids));
    eventually(() -> assertThat(refusals(scene)).isEmpty());
  }

  private static String reason(ControllerScene scene, String type) {
    return Optional.ofNullable(scene.cluster().get(BackupStore.class, "s3").getStatus())
        .flatMap(status -> Conditions.find(status.conditions(), type))
        .map(Condition::getReason)
        .orElse("");
  }

  private static void patchSecret(ControllerScene scene, String json) {
    scene
        .cluster()
        .client()
        .secrets()
        .inNamespace(scene.cluster().namespace())
        .withName(SECRET)
        .patch(PatchContext.of(PatchType.JSON_MERGE), json.replace('\'', '"'));
  }

  /** Returns those of the Secret and of its namespace. */
  private static List<String> refusals(ControllerScene scene) {
    KubernetesClient client = scene.cluster().client();
    return Stream.<HasMetadata>of(
            scene.cluster().get(Secret.class, SECRET),
            client.namespaces().withName(scene.cluster().namespace()).require())
        .flatMap(object -> object.getMetadata().getAnnotations().entrySet().stream())
        .filter(entry -> entry.getKey().startsWith(Names.ANNOTATION_PREFIX_UNSAVED_KEY))
        .map(entry -> entry.getValue())
        .toList();
  }

  private static void eventually(ThrowingRunnable assertion) {
    await().atMost(Duration.ofSeconds(60)).untilAsserted(assertion);
  }
}
