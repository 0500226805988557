package io.upm.plugin.kit.backup;

import io.upm.spi.action.ActionContext;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.EncryptionKey;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Signs manifests with the encryption key, and verifies them. {@link NewBackup}, {@link
 * FoundBackup} and the kit's stores already do both, so only records with a policy of their own
 * need this class.
 */
public final class ManifestAuthentication {
  /** What a manifest's MAC proves. */
  public enum Verdict {
    /** A holder of one of the Secret's keys wrote this content for this location. */
    AUTHENTIC,
    /** It has no MAC, like all manifests of 0.3.0. Anyone who can write the bucket can write it. */
    UNAUTHENTICATED,
    /** It was changed or moved after it was signed. */
    INVALID,
    /** The Secret lacks the key that it names, so it proves no more than one without a MAC. */
    UNKNOWN_KEY
  }

  private ManifestAuthentication() {}

  /** Returns the manifest with a MAC for a folder, which replaces any previous one. */
  public static BackupManifest sign(Place folder, BackupManifest manifest, EncryptionKey key) {
    var position = new HashMap<>(manifest.position());
    position.put(BackupManifest.MAC, ManifestMac.of(folder.toString(), manifest, key).text());
    return withPosition(manifest, position);
  }

  /**
   * Verifies a manifest with the Secret's current and previous keys. It is authentic only in the
   * bucket and folder that it was signed for.
   */
  public static Verdict verify(Place folder, BackupManifest manifest, ActionContext context) {
    return verify(folder, manifest, context, mac -> mac.location().equals(folder.toString()));
  }

  /** Verifies a manifest whose store may have been copied to another bucket or prefix. */
  public static Verdict verifyInAnyStore(
      Place folder, BackupManifest manifest, ActionContext context) {
    String path = folder.toString().replaceAll("/+", "/");
    return verify(folder, manifest, context, mac -> path.endsWith(mac.pathInStore(manifest)));
  }

  static Verdict verify(
      Place folder,
      BackupManifest manifest,
      ActionContext context,
      Predicate<ManifestMac> isAtItsLocation) {
    if (!manifest.position().containsKey(BackupManifest.MAC)) {
      return Verdict.UNAUTHENTICATED;
    }
    ManifestMac mac = macOf(manifest).orElse(null);
    if (mac == null) {
      return Verdict.INVALID;
    }
    if (mac.isInherited(folder, manifest)) {
      return Verdict.UNAUTHENTICATED;
    }
    return Place.decryptionKey(mac.keyId(), context)
        .map(key -> mac.matches(manifest, key) && isAtItsLocation.test(mac))
        .map(isIntact -> isIntact ? Verdict.AUTHENTIC : Verdict.INVALID)
        .orElse(Verdict.UNKNOWN_KEY);
  }

  /** Whether the BackupStore has {@code spec.requireAuthentication}. */
  public static boolean isRequired(ActionContext context) {
    return context.secret(BackupManifest.REQUIRE_AUTHENTICATION).isPresent();
  }

  static Optional<ManifestMac> macOf(BackupManifest manifest) {
    return Optional.ofNullable(manifest.position().get(BackupManifest.MAC))
        .flatMap(ManifestMac::parse);
  }

  /** Returns the manifest without a key of its position, such as {@link BackupManifest#MAC}. */
  public static BackupManifest without(String positionKey, BackupManifest manifest) {
    var position = new HashMap<>(manifest.position());
    position.remove(positionKey);
    return withPosition(manifest, position);
  }

  private static BackupManifest withPosition(BackupManifest manifest, Map<String, String> position) {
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
