package io.upm.plugin.kit.backup;

import io.upm.records.manifest.ManifestCheck;
import io.upm.records.manifest.SignedManifests;
import io.upm.spi.action.ActionContext;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.EncryptionKey;
import java.util.List;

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
    return sign(folder, manifest, List.of(key));
  }

  /** Signs a manifest for readers that have any one of several keys. */
  public static BackupManifest sign(
      Place folder, BackupManifest manifest, List<EncryptionKey> keys) {
    return SignedManifests.sign(folder.toString(), manifest, keys);
  }

  /**
   * Verifies a manifest with the Secret's current and previous keys. It is authentic only in the
   * bucket and folder that it was signed for.
   */
  public static Verdict verify(Place folder, BackupManifest manifest, ActionContext context) {
    return switch (check(folder, manifest, context).outcome()) {
      case ORIGINAL -> Verdict.AUTHENTIC;
      case COPIED, MOVED, CHANGED -> Verdict.INVALID;
      case UNSIGNED -> Verdict.UNAUTHENTICATED;
      case UNKNOWN_KEY -> Verdict.UNKNOWN_KEY;
    };
  }

  /** Verifies a manifest, and distinguishes a copy of the store from a forgery. */
  public static ManifestCheck check(Place folder, BackupManifest manifest, ActionContext context) {
    return ManifestCheck.of(folder.toString(), manifest, id -> Place.decryptionKey(id, context));
  }

  /** Whether the BackupStore has {@code spec.requireAuthentication}. */
  public static boolean isRequired(ActionContext context) {
    return isTrue(BackupManifest.REQUIRE_AUTHENTICATION, context);
  }

  static boolean isTrue(String secret, ActionContext context) {
    return context
        .secret(secret)
        .filter(value -> value.reveal().strip().equalsIgnoreCase("true"))
        .isPresent();
  }
}
