package io.upm.operations.backup;

import io.fabric8.kubernetes.api.model.Secret;
import io.upm.api.Names;
import io.upm.operations.bucket.StoreEncryptionKeys;
import io.upm.spi.store.EncryptionKey;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Compares the encryption keys in a Secret with those that its annotation records as saved. The
 * record has the keys' ids, so it doesn't cover a key that is added later.
 */
public final class EncryptionKeyIds {
  private EncryptionKeyIds() {}

  /** Returns the id of a key; empty for an invalid one, which can't have encrypted anything. */
  public static Optional<String> idOf(String key) {
    return StoreEncryptionKeys.parse(key).map(EncryptionKey::id);
  }

  /** Returns the ids of the current key and the previous ones. */
  public static List<String> in(Secret secret) {
    Map<String, String> values =
        secret.getData().entrySet().stream()
            .collect(
                Collectors.toMap(
                    Map.Entry::getKey,
                    entry ->
                        new String(
                            Base64.getDecoder().decode(entry.getValue()), StandardCharsets.UTF_8)));
    return StoreEncryptionKeys.in(values).stream()
        .map(EncryptionKey::id)
        .distinct()
        .sorted()
        .toList();
  }

  /** Says how to save the keys and record that; empty if all are recorded as saved. */
  public static Optional<String> adviceIfUnsaved(Secret secret) {
    List<String> ids = in(secret);
    String saved =
        secret.getMetadata().getAnnotations().getOrDefault(Names.ANNOTATION_SAVED_KEYS, "");
    if (List.of(saved.split("[,\\s]+", -1)).containsAll(ids)) {
      return Optional.empty();
    }
    return Optional.of(
        ("Secret %1$s has an encryption key that is not recorded as saved, and backups can't be restored without it."
                + " Keep the output of \"kubectl get secret %1$s -n %2$s -o yaml\" outside the cluster."
                + " Then run: kubectl annotate secret %1$s -n %2$s --overwrite %3$s=%4$s")
            .formatted(
                secret.getMetadata().getName(),
                secret.getMetadata().getNamespace(),
                Names.ANNOTATION_SAVED_KEYS,
                String.join(",", ids)));
  }
}
