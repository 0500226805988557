package io.upm.runtime.store;

import static io.upm.api.BackupStoreStatus.AUTHENTICATED;
import static io.upm.api.BackupStoreStatus.ENCRYPTED;
import static io.upm.api.BackupStoreStatus.KEY_SAVED;
import static io.upm.api.Reasons.NOT_CHOSEN;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.Backup;
import io.upm.api.BackupStatus;
import io.upm.api.BackupStore;
import io.upm.api.BackupStoreSpec;
import io.upm.api.Conditions.DesiredCondition;
import io.upm.operations.backup.EncryptionKeyIds;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides and reports whether a BackupStore's backups are encrypted and must be authenticated.
 *
 * <p>A store that is created with AES256 requires authentication by default. The condition
 * Authenticated records that. An existing store doesn't get this default, because it would restart
 * units and refuse older backups.
 */
public final class StoreProtection {
  private StoreProtection() {}

  /** Returns the spec with its defaults, also before the store's first status has recorded them. */
  public static BackupStoreSpec effectiveSpec(KubernetesClient client, BackupStore store) {
    BackupStoreSpec spec = store.effectiveSpec();
    return spec.leavesAuthenticationOpen() && isNew(client, store)
        ? spec.withProtection(spec.encryption(), true)
        : spec;
  }

  /** UPM 0.2.0 wrote no status. A newer runtime does, long before a backup can end. */
  private static boolean isNew(KubernetesClient client, BackupStore store) {
    if (store.getStatus() != null && !store.getStatus().conditions().isEmpty()) {
      return false;
    }
    String created = store.getMetadata().getCreationTimestamp();
    return created == null
        || client
            .resources(Backup.class)
            .inNamespace(store.getMetadata().getNamespace())
            .list()
            .getItems()
            .stream()
            .filter(backup -> isStoredIn(backup, store))
            .noneMatch(
                backup -> backup.getMetadata().getCreationTimestamp().compareTo(created) >= 0);
  }

  /** Whether the backup has succeeded, and names the store. */
  public static boolean isStoredIn(Backup backup, BackupStore store) {
    return backup.getSpec() != null
        && store.getMetadata().getName().equals(backup.getSpec().store())
        && backup.getStatus() != null
        && backup.getStatus().phase() == BackupStatus.Phase.SUCCEEDED;
  }

  /**
   * Returns the conditions Encrypted and Authenticated, and KeySaved if there is a key.
   *
   * @param spec the effective spec
   * @param keys the store's Secret, if it encrypts or has encrypted backups
   */
  public static List<DesiredCondition> conditions(BackupStoreSpec spec, Optional<Secret> keys) {
    return Stream.concat(
            Stream.of(encrypted(spec), authenticated(spec)),
            keys
                .filter(secret -> !EncryptionKeyIds.in(secret).isEmpty())
                .map(StoreProtection::keySaved)
                .stream())
        .toList();
  }

  private static DesiredCondition encrypted(BackupStoreSpec spec) {
    if (spec.encrypts()) {
      return DesiredCondition.is(ENCRYPTED, "AES256", "New backups and logs are encrypted.");
    }
    return spec.encryption() == null
        ? DesiredCondition.not(
            ENCRYPTED,
            NOT_CHOSEN,
            "Backups are not encrypted, so any reader of the bucket can read them. Set spec.encryption to AES256, which needs an encryptionKey in the store's Secret and restarts units that archive logs. To keep them unencrypted, set it to none.")
        : DesiredCondition.not(ENCRYPTED, "Declined", "spec.encryption is none.");
  }

  private static DesiredCondition authenticated(BackupStoreSpec spec) {
    if (!spec.encrypts()) {
      return DesiredCondition.not(
          AUTHENTICATED, "NotEncrypted", "Only encrypted backups can be authenticated.");
    }
    if (spec.requiresAuthentication()) {
      return DesiredCondition.is(
          AUTHENTICATED,
          "Required",
          "Backups and logs that the encryption key doesn't authenticate are refused.");
    }
    return spec.leavesAuthenticationOpen()
        ? DesiredCondition.not(
            AUTHENTICATED,
            NOT_CHOSEN,
            "Restores accept unauthenticated backups, which any writer of the bucket can create. Set spec.requireAuthentication to true, which restarts units that archive logs. While you need unencrypted backups or those of UPM 0.3.0, set it to false.")
        : DesiredCondition.not(AUTHENTICATED, "Declined", "spec.requireAuthentication is false.");
  }

  private static DesiredCondition keySaved(Secret keys) {
    return EncryptionKeyIds.adviceIfUnsaved(keys)
        .map(advice -> DesiredCondition.not(KEY_SAVED, "NotRecorded", advice))
        .orElseGet(() ->
            DesiredCondition.is(
                KEY_SAVED, "Recorded", "All encryption keys are recorded as saved."));
  }
}
