package io.upm.view.bucket;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.EncryptionKey;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Verifies the MACs that the plugin kit writes into manifests, as {@code
 * docs/internals/architecture.md} specifies them. It shares no code with the kit: this module runs
 * no plugin code, and the kit can't use what an older agent's SPI lacks.
 *
 * @param keys the current and previous encryption keys of the store's Secret
 * @param required whether the store has {@code spec.requireAuthentication}
 */
public record ManifestVerifier(List<EncryptionKey> keys, boolean required) {
  public static final ManifestVerifier WITHOUT_KEYS =
      new ManifestVerifier(List.of(), /* required= */ false);

  private static final Pattern MAC =
      Pattern.compile(
          "v1 (?<key>[0-9a-f]{16}) (?<digest>[0-9a-f]{64}) (?<ended>\\S+) (?<folder>s3://[ -~]+)");
  private static final String GAP = ".*_wal/[^/]+/gaps/\\d+/";

  /**
   * The result for one manifest.
   *
   * @param refusal the message for a manifest that must not be used
   */
  public record Verification(boolean authenticated, Optional<String> refusal) {}

  /**
   * Verifies a manifest.
   *
   * @param folder where it was read, as {@code s3://bucket/folder/}
   */
  public Verification verify(String folder, JsonNode manifest) {
    JsonNode value = manifest.path("position").path(BackupManifest.MAC);
    Matcher mac = MAC.matcher(value.asText());
    if (value.isMissingNode() || (mac.matches() && isInherited(mac, folder, manifest))) {
      return unauthenticated(
          folder,
          "is not authenticated, and the BackupStore has spec.requireAuthentication. Use a newer backup, or remove that field if you trust the bucket's content.");
    }
    if (!mac.matches()) {
      return changed(folder);
    }
    Optional<EncryptionKey> key = key(mac.group("key"));
    if (key.isEmpty()) {
      return unauthenticated(
          folder,
          "is signed with the key %s. Add that key to the BackupStore's Secret, as one of encryptionKey.1 to encryptionKey.99."
              .formatted(mac.group("key")));
    }
    byte[] derived = hmac(key.get().bytes(), encode(List.of("upm manifest v1")));
    byte[] expected = hmac(derived, encode(signedValues(mac.group("folder"), manifest)));
    if (!MessageDigest.isEqual(expected, HexFormat.of().parseHex(mac.group("digest")))
        || !mac.group("ended").equals(manifest.path("ended").asText())) {
      return changed(folder);
    }
    String path = pathInStore(mac.group("folder"), manifest);
    return folder.replaceAll("/+", "/").endsWith(path)
        ? new Verification(/* authenticated= */ true, Optional.empty())
        : refused(
            folder,
            "was written for %s. A copy must be in a folder that ends with %s."
                .formatted(mac.group("folder"), path));
  }

  Optional<EncryptionKey> key(String id) {
    return keys.stream().filter(key -> key.id().equals(id)).findFirst();
  }

  /** A plugin of 0.3.0 copies the position of a log archive's head, and of a backup before a gap. */
  private static boolean isInherited(Matcher mac, String folder, JsonNode manifest) {
    return mac.group("folder").endsWith("/00000000T000000Z-logs/")
        ? !mac.group("ended").equals(manifest.path("ended").asText())
        : folder.matches(GAP) && !mac.group("folder").matches(GAP);
  }

  private static String pathInStore(String signedFolder, JsonNode manifest) {
    String path = signedFolder.replaceAll("/+", "/");
    String set = "/" + String.join("/", texts(manifest, "namespace", "set"));
    int start = Math.max(path.lastIndexOf(set + "/"), path.lastIndexOf(set + "_"));
    return start < 0 ? path : path.substring(start);
  }

  private Verification unauthenticated(String folder, String problem) {
    return required
        ? refused(folder, problem)
        : new Verification(/* authenticated= */ false, Optional.empty());
  }

  private static Verification changed(String folder) {
    return refused(
        folder,
        "fails authentication: it was changed after UPM wrote it. Put back its original version or delete it, and check who can write to the bucket.");
  }

  private static Verification refused(String folder, String problem) {
    return new Verification(
        /* authenticated= */ false, Optional.of(folder + BackupManifest.NAME + " " + problem));
  }

  private static List<String> signedValues(String signedFolder, JsonNode manifest) {
    var position = new TreeMap<String, JsonNode>();
    manifest.path("position").forEachEntry(position::put);
    position.remove(BackupManifest.MAC);
    var values = new ArrayList<>(List.of(signedFolder));
    values.addAll(texts(manifest, "format", "engine", "version", "method", "namespace", "set"));
    values.addAll(texts(manifest, "unit", "began", "ended", "compression", "keyId"));
    values.add(String.valueOf(position.size()));
    position.forEach((name, value) -> values.addAll(List.of(name, value.asText())));
    for (JsonNode object : manifest.path("objects")) {
      values.addAll(texts(object, "key", "storedBytes", "storedSha256", "bytes", "sha256"));
    }
    return values;
  }

  private static List<String> texts(JsonNode object, String... fields) {
    return Stream.of(fields).map(field -> object.path(field).asText()).toList();
  }

  private static byte[] encode(List<String> values) {
    return values.stream()
        .map(value -> value.getBytes(UTF_8).length + ":" + value)
        .collect(Collectors.joining())
        .getBytes(UTF_8);
  }

  static byte[] hmac(byte[] key, byte[] message) {
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(key, mac.getAlgorithm()));
      return mac.doFinal(message);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }
}
