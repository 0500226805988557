package io.upm.operations.bucket;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.upm.api.BackupStoreSpec;
import io.upm.operations.ViewException;
import io.upm.operations.catalog.CatalogCodec;
import io.upm.operations.catalog.StoredBackup;
import io.upm.records.manifest.ManifestCheck;
import io.upm.records.manifest.ManifestCheck.Outcome;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.EncryptionKey;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Verifies the manifests that the tool and the hub read from a bucket.
 *
 * @param keys the current and previous encryption keys of the store's Secret
 * @param required whether the store has {@code spec.requireAuthentication}
 * @param startOfObject reads the first {@link #MARK_BYTES} of an object, given its URL
 */
record ManifestVerifier(
    List<EncryptionKey> keys, boolean required, Function<String, Optional<byte[]>> startOfObject) {
  /** Follows the first byte of a signed manifest's objects. See {@code agent/mover/mark.go}. */
  private static final String MARK = "upm:mac1";

  static final int MARK_BYTES = 1 + MARK.length();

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
  record Verification(boolean authenticated, Optional<String> refusal) {}

  static ManifestVerifier of(
      BackupStoreSpec store,
      Map<String, String> secret,
      Function<String, Optional<byte[]>> startOfObject) {
    return new ManifestVerifier(
        StoreEncryptionKeys.in(secret), store.requiresAuthentication(), startOfObject);
  }

  /**
   * Verifies a manifest.
   *
   * @param folder where it was read, as {@code s3://bucket/folder/}
   */
  Verification verify(String folder, JsonNode manifest) {
    ManifestCheck check = check(folder, manifest);
    boolean lacksOnlyTheKey =
        check.outcome() == Outcome.UNKNOWN_KEY && key(manifest.path("keyId").asText()).isEmpty();
    if (!check.isAuthentic()
        && check.refusal(required).isEmpty()
        && !lacksOnlyTheKey
        && hasMarkedData(folder, manifest)) {
      check = ManifestCheck.of(folder, Outcome.CHANGED);
    }
    return new Verification(check.isAuthentic(), check.refusal(required));
  }

  /** A claim names folders, so unlike a backup it counts only where it was written. */
  boolean acceptsClaim(String folder, JsonNode manifest) {
    return (keys.isEmpty() && !required) || check(folder, manifest).outcome() == Outcome.ORIGINAL;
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

  /**
   * Recognises a removed MAC before a Pod is created. The agent checks every object that it reads,
   * so this saves the requests for the thousands of log backups.
   */
  private boolean hasMarkedData(String folder, JsonNode manifest) {
    String object = manifest.path("objects").path(0).path("key").asText();
    return !manifest.path("keyId").asText().isEmpty()
        && object.matches("\\w[-\\w.]*")
        && CatalogCodec.fromManifest(object, folder, manifest, /* authenticated= */ false)
            .filter(StoredBackup::startsSet)
            .isPresent()
        && startsWithMark(folder + object);
  }

  private boolean startsWithMark(String url) {
    try {
      return startOfObject
          .apply(url)
          .filter(start -> new String(start, StandardCharsets.ISO_8859_1).startsWith(MARK, 1))
          .isPresent();
    } catch (ViewException unreadable) {
      // Data in an offline storage class must still be listed. It stays unauthenticated.
      return false;
    }
  }

  private Optional<EncryptionKey> key(String id) {
    return keys.stream().filter(key -> key.id().equals(id)).findFirst();
  }
}
