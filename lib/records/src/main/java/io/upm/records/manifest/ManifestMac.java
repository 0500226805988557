package io.upm.records.manifest;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.upm.records.catalog.CatalogKeys;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.EncryptionKey;
import io.upm.spi.store.StoredObject;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One line of {@link BackupManifest#MAC}, whose format {@code docs/internals/architecture.md}
 * specifies.
 *
 * @param digest the hexadecimal HMAC-SHA256
 * @param ended the end time of the manifest that was signed
 * @param location the folder that the manifest was written to
 */
record ManifestMac(String keyId, String digest, String ended, String location) {
  private static final String VERSION = "v1";

  static ManifestMac of(String location, BackupManifest manifest, EncryptionKey key) {
    String digest =
        KeyedDigests.of(key, "upm manifest " + VERSION, signedValues(location, manifest));
    return new ManifestMac(key.id(), digest, manifest.ended(), location);
  }

  static Optional<ManifestMac> parse(String text) {
    String[] words = text.split(" ", 5);
    return text.matches(VERSION + " [0-9a-f]{16} [0-9a-f]{64} \\S+ s3://[ -~]+")
        ? Optional.of(new ManifestMac(words[1], words[2], words[3], words[4]))
        : Optional.empty();
  }

  String text() {
    return String.join(" ", VERSION, keyId, digest, ended, location);
  }

  boolean matches(BackupManifest manifest, EncryptionKey key) {
    return MessageDigest.isEqual(
        text().getBytes(UTF_8), of(location, manifest, key).text().getBytes(UTF_8));
  }

  /**
   * Returns the end of the location that stays the same when a store is copied elsewhere. It starts
   * at the first folder that can be a set's, because the folders within an archive may be named
   * after values of an unauthenticated manifest.
   */
  String pathInStore(BackupManifest manifest) {
    String path = location.replaceAll("/+", "/");
    String set = Pattern.quote("/" + manifest.namespace() + "/" + manifest.set() + "/");
    Matcher start = Pattern.compile(set + "|/[^/]+/[^/_]+_(wal|logs|standby)/").matcher(path);
    return start.find() ? path.substring(start.start()) : path;
  }

  /**
   * Whether a plugin of 0.3.0 has copied this value from another manifest. It continues the
   * position of a log archive's head, and marks a gap with a backup's manifest.
   */
  boolean isInherited(String folder, BackupManifest manifest) {
    return location.endsWith("/" + CatalogKeys.LOG_HEAD + "/")
        ? !ended.equals(manifest.ended())
        : isGap(folder) && !isGap(location);
  }

  private static boolean isGap(String folder) {
    return folder.matches(".*_wal/[^/]+/gaps/\\d+/");
  }

  private static List<Object> signedValues(String location, BackupManifest manifest) {
    var position = new TreeMap<>(manifest.position());
    position.remove(BackupManifest.MAC);
    var values = new ArrayList<Object>();
    Collections.addAll(values, location, manifest.format(), manifest.engine(), manifest.version());
    Collections.addAll(values, manifest.method(), manifest.namespace(), manifest.set());
    Collections.addAll(values, manifest.unit(), manifest.began(), manifest.ended());
    Collections.addAll(values, manifest.compression(), manifest.keyId(), position.size());
    position.forEach((name, value) -> Collections.addAll(values, name, value));
    for (StoredObject object : manifest.objects()) {
      Collections.addAll(values, object.key(), object.storedBytes(), object.storedSha256());
      Collections.addAll(values, object.bytes(), object.sha256());
    }
    return values;
  }
}
