package io.upm.operations.bucket;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.operations.ViewException;
import io.upm.operations.catalog.CatalogCodec;
import io.upm.operations.catalog.StoredSet;
import io.upm.records.standby.SetHistory;
import io.upm.records.standby.StoredClaim;
import io.upm.records.standby.StoredClaimCodec;
import io.upm.spi.store.BackupManifest;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Reads the claims from which a {@link SetHistory} is found, by the same rules as the agents.
 *
 * @param skipped receives the claims and folders that can't be used
 */
record ClaimListing(BucketReader bucket, Set<StoredSet.Skipped> skipped) {
  /** Returns empty if the set's folder can't be read. */
  Optional<List<StoredClaim>> read(String set) {
    String parent = StoredClaimCodec.claimsOf(bucket.prefixOf(set));
    try {
      List<String> names =
          bucket.folders(parent).stream().filter(name -> name.matches("[-\\w]+")).sorted().toList();
      return Optional.of(
          names.stream()
              .skip(Math.max(0, names.size() - SetHistory.MAX_CLAIMS))
              .flatMap(name -> readClaim(parent + name + "/").stream())
              .toList());
    } catch (ViewException e) {
      skip(parent, "The history in %s can't be followed: %s".formatted(set, e.getMessage()));
      return Optional.empty();
    }
  }

  private Optional<StoredClaim> readClaim(String prefix) {
    String location = bucket.location(prefix);
    Optional<JsonNode> manifest =
        bucket.readManifest(prefix + BackupManifest.NAME).map(CatalogCodec::parse);
    Optional<StoredClaim> claim =
        manifest
            .filter(json -> bucket.verifier().acceptsClaim(location, json))
            .flatMap(json ->
                CatalogCodec.fromManifest(/* id= */ "", location, json, /* authenticated= */ false))
            .flatMap(stored -> StoredClaimCodec.decode(stored.position(), stored.time()));
    claim.map(StoredClaim::toString).ifPresent(bucket.limits()::admitText);
    if (claim.isEmpty() && manifest.isPresent()) {
      skip(
          prefix,
          "The record %s is damaged or not authenticated, so a restore doesn't cross that switchover. For a time on its other side, restore the other set."
              .formatted(location));
    }
    return claim;
  }

  private void skip(String prefix, String message) {
    bucket.limits().admitText(message);
    skipped.add(new StoredSet.Skipped(prefix, bucket.location(prefix), message));
  }
}
