package io.upm.records.manifest;

import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.EncryptionKey;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The result of verifying a manifest's MAC. Agents, the tool and the hub all decide by it. Has no
 * side effects.
 *
 * @param folder where the manifest was read, as {@code s3://bucket/folder/}
 * @param detail the id of an unknown key, or the path that a moved manifest belongs to
 */
public record ManifestCheck(String folder, Outcome outcome, String detail) {
  /** What the MAC proves. */
  public enum Outcome {
    /** It is intact, and where it was written. */
    ORIGINAL,
    /** It is intact, and at its path in a store with another bucket or prefix. */
    COPIED,
    /** It is intact, but belongs to another set, backup or log file. */
    MOVED,
    CHANGED,
    UNSIGNED,
    /** Anyone can name an unknown key, so this proves no more than {@link #UNSIGNED}. */
    UNKNOWN_KEY
  }

  /** Verifies a manifest with the first of its keys that the reader has. */
  public static ManifestCheck of(
      String folder, BackupManifest manifest, Function<String, Optional<EncryptionKey>> keyById) {
    List<ManifestMac> macs = SignedManifests.wellFormedMacs(manifest);
    if (macs.isEmpty()) {
      return of(folder, SignedManifests.hasMac(manifest) ? Outcome.CHANGED : Outcome.UNSIGNED);
    }
    if (macs.getFirst().isInherited(folder, manifest)) {
      return of(folder, Outcome.UNSIGNED);
    }
    for (ManifestMac mac : macs) {
      Optional<EncryptionKey> key = keyById.apply(mac.keyId());
      if (key.isPresent()) {
        return mac.matches(manifest, key.get())
            ? checkLocation(folder, mac, manifest)
            : of(folder, Outcome.CHANGED);
      }
    }
    return new ManifestCheck(folder, Outcome.UNKNOWN_KEY, macs.getFirst().keyId());
  }

  /** Returns a result that has no detail. */
  public static ManifestCheck of(String folder, Outcome outcome) {
    return new ManifestCheck(folder, outcome, /* detail= */ "");
  }

  private static ManifestCheck checkLocation(
      String folder, ManifestMac mac, BackupManifest manifest) {
    if (folder.equals(mac.location())) {
      return of(folder, Outcome.ORIGINAL);
    }
    String path = mac.pathInStore(manifest);
    return folder.replaceAll("/+", "/").endsWith(path)
        ? of(folder, Outcome.COPIED)
        : new ManifestCheck(folder, Outcome.MOVED, path);
  }

  public boolean isAuthentic() {
    return outcome == Outcome.ORIGINAL || outcome == Outcome.COPIED;
  }

  /**
   * Returns the message for a manifest that must not be used.
   *
   * @param required whether the BackupStore has {@code spec.requireAuthentication}
   */
  public Optional<String> refusal(boolean required) {
    Optional<String> problem =
        switch (outcome) {
          case ORIGINAL, COPIED -> Optional.empty();
          case MOVED ->
              Optional.of(
                  "fails authentication: it was written for another location. Move the backup to a folder that ends with %s, or delete it."
                      .formatted(detail));
          case CHANGED ->
              Optional.of(
                  "fails authentication: it was changed after UPM wrote it. Put back its original version or delete it, and check who can write to the bucket.");
          case UNSIGNED ->
              Optional.of(
                      "is not authenticated, and the BackupStore requires that. Use a newer backup, or set its spec.requireAuthentication to false if you trust the bucket's content.")
                  .filter(_ -> required);
          case UNKNOWN_KEY ->
              Optional.of(
                      "can't be authenticated without the key %s. Add that key to the BackupStore's Secret, as one of encryptionKey.1 to encryptionKey.99."
                          .formatted(detail))
                  .filter(_ -> required);
        };
    return problem.map(text -> folder + BackupManifest.NAME + " " + text);
  }
}
