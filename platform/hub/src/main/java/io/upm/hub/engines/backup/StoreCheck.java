package io.upm.hub.engines.backup;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.api.BackupStoreSpec;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.HubPermission;
import io.upm.hub.fleet.PlannedChange;
import io.upm.hub.fleet.UserCluster;
import io.upm.operations.bucket.BucketAccess;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Tries a backup store before it is saved. Only an answer that a database's Pod would get too
 * refuses the change, because the Pods may have routes and an identity that the hub lacks.
 */
record StoreCheck(BucketReads buckets) {
  private static final String LATER = "A database tests it once its backups are scheduled there.";

  /**
   * Adds the result to a change.
   *
   * @param spec the store's spec after the change
   * @param keys the entries of its Secret after the change
   */
  PlannedChange addTo(PlannedChange change, JsonNode spec, Map<String, String> keys) {
    // The API server refuses all others later, and they must not make the hub connect anywhere.
    if (!change.cluster().may(HubPermission.OWN, change.project())) {
      return change;
    }
    if (keys.getOrDefault("accessKey", "").isBlank() && !keys.containsKey("accessToken")) {
      return change.warn(
          "The store was not tested, because the hub can't use the Pods' identity. " + LATER);
    }
    Optional<BucketAccess.Obstacle> obstacle =
        buckets.test(UserCluster.convert(spec, BackupStoreSpec.class), keys);
    if (obstacle.isEmpty()) {
      return change.explain(List.of("The hub has listed the bucket with these settings."));
    }
    obstacle
        .get()
        .certain()
        .ifPresent(wrong -> {
          throw switch (wrong) {
            case BUCKET ->
                ApiProblem.invalid(
                    "bucket",
                    "The object store has no such bucket. Create it first, or check the name.");
            case REGION ->
                ApiProblem.invalid(
                    "region", "The object store expects another region for this bucket.");
            case ACCESS_KEY ->
                ApiProblem.invalid("accessKey", "The object store doesn't know this access key.");
            case SECRET_KEY ->
                ApiProblem.invalid(
                    "secretKey",
                    "The object store has refused the signature, so this is not the secret key of that access key.");
          };
        });
    return change.warn(
        "The hub can't read the bucket: %s Check the endpoint, the CA and the keys' rights, unless only the databases' Pods may reach it. %s"
            .formatted(obstacle.get().message().replaceFirst("\\.?$", "."), LATER));
  }
}
