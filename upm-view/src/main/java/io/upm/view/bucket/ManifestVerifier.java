package io.upm.view.bucket;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.upm.api.BackupStoreSpec;
import io.upm.records.manifest.ManifestCheck;
import io.upm.records.manifest.ManifestCheck.Outcome;
import io.upm.spi.Password;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.EncryptionKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Verifies the manifests that the tool and the hub read from a bucket.
 *
 * @param keys the current and previous encryption keys of the store's Secret
 * @param required whether the store has {@code spec.requireAuthentication}
 */
public record ManifestVerifier(List<EncryptionKey> keys, boolean required) {
  public static final ManifestVerifier WITHOUT_KEYS =
      new ManifestVerifier(List.of(), /* required= */ false);

  private static final JsonMapper JSON =
      JsonMapper.builder()
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
          .build();

  /**
   * The result for one manifest.
   *
   * @param refusal the message for a manifest that must not be used
   */
  public record Verification(boolean authenticated, Optional<String> refusal) {}

  static ManifestVerifier of(BackupStoreSpec store, Map<String, String> secret) {
    return new ManifestVerifier(
        secret.entrySet().stream()
            .filter(entry -> entry.getKey().matches("encryptionKey(\\.[1-9]\\d?)?"))
            .flatMap(entry -> parseKey(entry.getValue()))
            .toList(),
        store.requiresAuthentication());
  }

  /** A listing needs no key. The actions that need a malformed one report it. */
  private static Stream<EncryptionKey> parseKey(String text) {
    try {
      return Stream.of(EncryptionKey.of(Password.of(text)));
    } catch (IllegalArgumentException malformed) {
      return Stream.empty();
    }
  }

  /**
   * Verifies a manifest.
   *
   * @param folder where it was read, as {@code s3://bucket/folder/}
   */
  public Verification verify(String folder, JsonNode manifest) {
    ManifestCheck check = check(folder, manifest);
    return new Verification(check.isAuthentic(), check.refusal(required));
  }

  private ManifestCheck check(String folder, JsonNode manifest) {
    if (!manifest.path("position").has(BackupManifest.MAC)) {
      return ManifestCheck.of(folder, Outcome.UNSIGNED);
    }
    try {
      return ManifestCheck.of(folder, JSON.treeToValue(manifest, BackupManifest.class), this::key);
    } catch (JsonProcessingException notAManifest) {
      return ManifestCheck.of(folder, Outcome.CHANGED);
    }
  }

  private Optional<EncryptionKey> key(String id) {
    return keys.stream().filter(key -> key.id().equals(id)).findFirst();
  }
}
