package io.upm.runtime.store;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.config.informer.Informer;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.upm.api.Backup;
import io.upm.api.BackupStatus;
import io.upm.api.BackupStoreSpec;
import io.upm.api.GrpcCallSpec;
import io.upm.api.Names;
import io.upm.operations.backup.EncryptionKeyIds;
import io.upm.runtime.kube.MetadataPatch;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the only copy of an encryption key from being deleted while backups need it.
 *
 * <p>While a Secret has encrypted a backup and has a key that is not recorded as saved, it and its
 * namespace have an annotation. The chart's admission policy refuses to delete them, with that
 * annotation's text. The guard belongs to the Secret, because backups outlive their set and store.
 */
@ControllerConfiguration(
    name = "encryptionkey",
    generationAwareEventProcessing = false,
    informer = @Informer(labelSelector = Names.LABEL_ENCRYPTION_KEY))
public final class EncryptionKeyGuard implements Reconciler<Secret> {
  private static final Logger LOG = LoggerFactory.getLogger(EncryptionKeyGuard.class);
  private static final String USED = "used";
  private static final String UNUSED = "unused";
  private static final int MAX_ANNOTATION_NAME = 63;

  private final KubernetesClient client;
  private final Consumer<Secret> onChange;

  public EncryptionKeyGuard(KubernetesClient client, Consumer<Secret> onChange) {
    this.client = client;
    this.onChange = onChange;
  }

  /** Guards a Secret whose key encrypts a backup. */
  public static void markUsed(KubernetesClient client, Secret secret) {
    if (!isUsed(secret)) {
      label(client, secret, USED, Map.of());
    }
  }

  /** Covers a stored backup whose call ran before an upgrade, or before its Secret was replaced. */
  public static void markUsedBy(KubernetesClient client, Backup backup) {
    GrpcCallSpec call = backup.getSpec().call("", null);
    if (backup.getStatus() != null
        && backup.getStatus().phase() == BackupStatus.Phase.SUCCEEDED
        && encrypts(call)) {
      call.secretName()
          .map(name ->
              client
                  .secrets()
                  .inNamespace(backup.getMetadata().getNamespace())
                  .withName(name)
                  .get())
          .ifPresent(secret -> markUsed(client, secret));
    }
  }

  /** Whether the call's own parameters make it write encrypted data to a bucket. */
  public static boolean encrypts(GrpcCallSpec call) {
    return call.parameterTree().has(BackupStoreSpec.DESTINATION)
        && call.parameterTree()
            .path(BackupStoreSpec.ENCRYPTION)
            .asText()
            .strip()
            .equalsIgnoreCase("AES256");
  }

  /** Watches a Secret whose key will encrypt backups, without refusing its deletion yet. */
  public static void watch(KubernetesClient client, Secret secret) {
    if (!secret.getMetadata().getLabels().containsKey(Names.LABEL_ENCRYPTION_KEY)) {
      // The condition keeps this from overwriting the label of a backup that has just started.
      label(
          client,
          secret,
          UNUSED,
          Map.of("resourceVersion", secret.getMetadata().getResourceVersion()));
    }
  }

  public static boolean isUsed(Secret secret) {
    return USED.equals(secret.getMetadata().getLabels().get(Names.LABEL_ENCRYPTION_KEY));
  }

  /** A refusal must not stop a backup. The next backup or check of the store tries again. */
  private static void label(
      KubernetesClient client, Secret secret, String value, Map<String, Object> preconditions) {
    var metadata = new HashMap<>(preconditions);
    metadata.put("labels", Map.of(Names.LABEL_ENCRYPTION_KEY, value));
    try {
      MetadataPatch.merge(client, secret, metadata);
    } catch (KubernetesClientException e) {
      LOG.warn(
          "Secret {}/{} can't be labelled, so its deletion is not guarded yet: {}",
          secret.getMetadata().getNamespace(),
          secret.getMetadata().getName(),
          e.getMessage());
    }
  }

  @Override
  public UpdateControl<Secret> reconcile(Secret secret, Context<Secret> context) {
    String refusal = isUsed(secret) ? EncryptionKeyIds.adviceIfUnsaved(secret).orElse(null) : null;
    String annotation = annotationFor(secret.getMetadata().getName());
    // The Secret is released last, because nothing would release the namespace once it is gone.
    annotate(
        client.namespaces().withName(secret.getMetadata().getNamespace()).get(),
        annotation,
        refusal);
    annotate(secret, annotation, refusal);
    onChange.accept(secret);
    return UpdateControl.noUpdate();
  }

  private void annotate(@Nullable HasMetadata object, String annotation, @Nullable String value) {
    if (object != null
        && !Objects.equals(object.getMetadata().getAnnotations().get(annotation), value)) {
      MetadataPatch.merge(
          client,
          object,
          Map.of("annotations", JsonNodeFactory.instance.objectNode().put(annotation, value)));
    }
  }

  private static String annotationFor(String secret) {
    return Names.ANNOTATION_PREFIX_UNSAVED_KEY
        + (secret.length() <= MAX_ANNOTATION_NAME
            ? secret
            : "%.54s-%08x".formatted(secret, secret.hashCode()));
  }
}
