package io.upm.records.manifest;

import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.EncryptionKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Adds MACs to a manifest. They are in its position, one per line, because agents and tools of
 * every version keep that map, and ignore the keys that they don't know.
 */
public final class SignedManifests {
  private SignedManifests() {}

  /**
   * Replaces a manifest's MACs by one for each key. A reader needs any one of the keys.
   *
   * @param folder where it will be published, as {@code s3://bucket/folder/}
   */
  public static BackupManifest sign(
      String folder, BackupManifest manifest, List<EncryptionKey> keys) {
    if (keys.isEmpty()) {
      return without(BackupManifest.MAC, manifest);
    }
    var position = new HashMap<>(manifest.position());
    position.put(
        BackupManifest.MAC,
        keys.stream()
            .map(key -> ManifestMac.of(folder, manifest, key).text())
            .collect(Collectors.joining("\n")));
    return withPosition(manifest, position);
  }

  /** Whether a manifest has a MAC, which may be invalid. */
  public static boolean hasMac(BackupManifest manifest) {
    return manifest.position().containsKey(BackupManifest.MAC);
  }

  static List<ManifestMac> wellFormedMacs(BackupManifest manifest) {
    return manifest
        .position()
        .getOrDefault(BackupManifest.MAC, "")
        .lines()
        .map(ManifestMac::parse)
        .flatMap(Optional::stream)
        .toList();
  }

  /** Returns the manifest without a key of its position, such as {@link BackupManifest#MAC}. */
  public static BackupManifest without(String positionKey, BackupManifest manifest) {
    var position = new HashMap<>(manifest.position());
    position.remove(positionKey);
    return withPosition(manifest, position);
  }

  private static BackupManifest withPosition(
      BackupManifest manifest, Map<String, String> position) {
    return new BackupManifest(
        manifest.format(),
        manifest.engine(),
        manifest.version(),
        manifest.method(),
        manifest.namespace(),
        manifest.set(),
        manifest.unit(),
        manifest.began(),
        manifest.ended(),
        position,
        manifest.compression(),
        manifest.keyId(),
        manifest.objects());
  }
}
