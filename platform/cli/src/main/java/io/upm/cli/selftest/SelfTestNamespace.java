package io.upm.cli.selftest;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.upm.api.Names;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import java.net.HttpURLConnection;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The temporary namespace. Everything that a self-test creates is in it, is a volume that it
 * claims, or is in the bucket's folder of the same name. The cleanup touches nothing else.
 */
record SelfTestNamespace(KubernetesClient client, String name, SelfTestSteps steps) {
  private static final String PREFIX = "upm-selftest-";
  private static final String LABEL = "upm.io/selftest";
  private static final String PROVISIONED_BY = "pv.kubernetes.io/provisioned-by";
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  static String randomName() {
    return PREFIX + HexFormat.of().toHexDigits(new SecureRandom().nextInt());
  }

  /** Checks the value of {@code --cleanup}, which also selects a folder of the bucket. */
  static String requireOwnName(String name) {
    if (!name.matches(PREFIX + "[0-9a-f]{8}")) {
      throw notOwn(name);
    }
    return name;
  }

  /** Refuses an existing namespace that no self-test has created. */
  void requireOwnLabel() {
    Namespace live = client.namespaces().withName(name).get();
    if (live != null && !live.getMetadata().getLabels().containsKey(LABEL)) {
      throw notOwn(name);
    }
  }

  private static CliException notOwn(String name) {
    return new CliException(
        ExitCodes.USAGE,
        "--cleanup: \"%s\" is not the namespace of a self-test. To list those, run: kubectl get namespaces -l %s"
            .formatted(name, LABEL));
  }

  /** Creates the namespace with copies of the user's objects. If that fails, nothing is left. */
  void create(List<HasMetadata> originals) {
    client
        .resource(
            new NamespaceBuilder()
                .withNewMetadata()
                .withName(name)
                .addToLabels(LABEL, "true")
                // Its encryption key is only a copy.
                .addToAnnotations(Names.ANNOTATION_ALLOW_DATA_LOSS, "true")
                .endMetadata()
                .build())
        .create();
    try {
      for (HasMetadata original : originals) {
        HasMetadata copy = client.getKubernetesSerialization().clone(original);
        copy.setMetadata(
            new ObjectMetaBuilder()
                .withName(original.getMetadata().getName())
                .withNamespace(name)
                .build());
        client.resource(copy).create();
      }
    } catch (KubernetesClientException e) {
      client.namespaces().withName(name).delete();
      throw e;
    }
  }

  /** Deletes the namespace, and waits until it is gone. */
  void delete() throws InterruptedException {
    client.namespaces().withName(name).delete();
    while (client.namespaces().withName(name).get() != null) {
      steps.progress("waiting: namespace %s is being deleted".formatted(name));
      Thread.sleep(POLL_INTERVAL);
    }
  }

  /**
   * Has the provisioner delete the volumes, even if their storage class retains them. A volume that
   * an administrator has created stays.
   *
   * @return a sentence that says what happened to the volumes
   */
  String deleteVolumes() throws InterruptedException {
    List<PersistentVolume> claimed;
    try {
      claimed =
          client.persistentVolumes().list().getItems().stream()
              .filter(this::isClaimedHere)
              .toList();
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
        throw e;
      }
      return "You may not list PersistentVolumes, so any that the storage class retains are left.";
    }
    var kept = new ArrayList<String>();
    for (PersistentVolume volume : claimed) {
      if (volume.getMetadata().getAnnotations().containsKey(PROVISIONED_BY)) {
        deleteVolume(volume);
      } else {
        kept.add(volume.getMetadata().getName());
      }
    }
    return kept.isEmpty()
        ? "No volume is left."
        : "These PersistentVolumes have no provisioner, so reclaim them yourself: %s."
            .formatted(String.join(", ", kept));
  }

  private void deleteVolume(PersistentVolume volume) throws InterruptedException {
    if (!"Delete".equals(volume.getSpec().getPersistentVolumeReclaimPolicy())) {
      client
          .resource(volume)
          .patch(
              PatchContext.of(PatchType.JSON_MERGE),
              "{\"spec\":{\"persistentVolumeReclaimPolicy\":\"Delete\"}}");
    }
    // A provisioner of local disks publishes the wiped disk again under the same name.
    while (isClaimedHere(client.resource(volume).get())) {
      steps.progress(
          "waiting: PersistentVolume %s is being deleted"
              .formatted(volume.getMetadata().getName()));
      Thread.sleep(POLL_INTERVAL);
    }
  }

  private boolean isClaimedHere(@Nullable PersistentVolume volume) {
    return volume != null
        && volume.getSpec().getClaimRef() != null
        && name.equals(volume.getSpec().getClaimRef().getNamespace());
  }
}
