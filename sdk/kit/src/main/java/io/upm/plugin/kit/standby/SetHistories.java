package io.upm.plugin.kit.standby;

import io.upm.plugin.kit.backup.ManifestAuthentication;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.backup.RefusedManifests;
import io.upm.plugin.kit.folder.FolderRecords;
import io.upm.records.standby.SetHistory;
import io.upm.records.standby.StoredClaim;
import io.upm.records.standby.StoredClaimCodec;
import io.upm.records.time.StoredTime;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.ObjectStore;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads a {@link SetHistory} from a bucket. A claim counts only if a key of the Secret
 * authenticates it, unless the Secret has no key.
 */
public record SetHistories(ObjectStore store, ActionContext secret) {
  /** Describes the parameter {@link SetHistory#PARAMETER}. */
  public static final String DESCRIPTION =
      "Folder of the set whose history to restore, if the backup is from another set that was the"
          + " primary before or after it. Defaults to the backup's set.";

  /** Takes one listing for a set whose role has never changed. */
  public SetHistory read(Place set) {
    return SetHistory.of(set.toString(), this::readClaims);
  }

  /**
   * Returns the history that continues a backup.
   *
   * @param set the parameter {@link SetHistory#PARAMETER}
   * @throws PluginException of kind USER if the backup isn't part of that set's history
   */
  public SetHistory continuing(Place backup, Instant time, @Nullable String set) {
    Place own = backup.parent();
    Place wanted = set == null || set.isBlank() ? own : Place.of(SetHistory.PARAMETER, set.strip());
    SetHistory history = read(wanted);
    if (history.includes(own.toString(), time)) {
      return history;
    }
    if (wanted.equals(own)) {
      return SetHistory.alone(own.toString());
    }
    throw Place.wrong(
        SetHistory.PARAMETER,
        set,
        "the folder of a set for which upm backups lists the backup " + backup);
  }

  /**
   * Whether the logs before a set's oldest backup may continue another set's backups. They must
   * then stay as long as that backup does.
   */
  public static boolean mayContinueOtherSet(Place set, ObjectStore store) {
    return !claimFolders(set, store).isEmpty();
  }

  /** Parses a folder of a history. Unlike {@link Place#of}, it keeps repeated slashes. */
  public static Place placeOf(String folder) {
    String[] parts = folder.split("/", 4);
    return new Place(parts[2], parts[3]);
  }

  private Optional<List<StoredClaim>> readClaims(String set) {
    var refused = new RefusedManifests();
    Optional<List<StoredClaim>> claims =
        refused
            .skipping(() -> claimFolders(placeOf(set), store))
            .map(folders ->
                folders.stream()
                    .skip(Math.max(0, folders.size() - SetHistory.MAX_CLAIMS))
                    .flatMap(folder -> refused.skipping(() -> readClaim(folder)).stream())
                    .toList());
    refused
        .last()
        .ifPresent(e -> secret.log("Warning: a switchover may not be followed. " + e.getMessage()));
    return claims;
  }

  private static List<Place> claimFolders(Place set, ObjectStore store) {
    return store.list(StoredClaimCodec.claimsOf(set.prefix())).stream()
        .filter(key -> key.endsWith("/" + BackupManifest.NAME))
        .map(key -> new Place(set.bucket(), key.substring(0, key.lastIndexOf('/') + 1)))
        .toList();
  }

  private StoredClaim readClaim(Place folder) {
    return store
        .manifest(folder.prefix())
        .filter(manifest ->
            FolderRecords.isAuthentic(folder, manifest, secret)
                || (Place.allKeys(secret).isEmpty() && !ManifestAuthentication.isRequired(secret)))
        .flatMap(manifest ->
            StoredTime.parse(manifest.ended())
                .flatMap(written -> StoredClaimCodec.decode(manifest.position(), written)))
        .orElseThrow(() ->
            PluginException.user(
                "The record %s is damaged or not authenticated.".formatted(folder)));
  }
}
