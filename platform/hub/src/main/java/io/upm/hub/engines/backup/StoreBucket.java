package io.upm.hub.engines.backup;

import io.fabric8.kubernetes.api.model.Secret;
import io.upm.api.BackupStore;
import io.upm.api.BackupStoreSpec;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.HubPermission;
import io.upm.hub.fleet.UserCluster;
import io.upm.operations.ViewException;
import io.upm.operations.bucket.BackupCatalog;
import io.upm.operations.bucket.BucketReader;
import io.upm.operations.catalog.StoredSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the backups in a BackupStore's bucket, with the keys in a Secret that the user may read.
 */
public record StoreBucket(BucketReads reads, UserCluster cluster, String project, String store) {
  static final String USE_THE_TOOL = "Use upm backups and upm restore instead.";

  /** Returns the set with this {@code NAMESPACE/NAME}. */
  public Optional<StoredSet> find(String path) {
    return read(path).stream().filter(set -> set.path().equals(path)).findFirst();
  }

  /** Returns the sets that a {@linkplain BackupCatalog#read selector} matches. */
  public List<StoredSet> read(String selector) {
    BackupStoreSpec spec = cluster.require(BackupStore.class, project, store).effectiveSpec();
    if (!cluster.may(HubPermission.OWN, project)) {
      throw new ApiProblem(
          ApiProblem.Reason.FORBIDDEN,
          "Reading a bucket needs the role owner in project %s.".formatted(project));
    }
    Map<String, String> keys =
        spec.secretName()
            .map(name -> BucketReader.keysIn(cluster.require(Secret.class, project, name)))
            .orElse(Map.of());
    if (keys.getOrDefault("accessKey", "").isBlank()) {
      throw ApiProblem.conflict(
          "%s has no access key, and the hub can't use the Pods' identity. %s"
              .formatted(store, USE_THE_TOOL));
    }
    try {
      return reads.read(cluster.name() + "/" + project, spec, keys, selector);
    } catch (ViewException e) {
      throw ApiProblem.conflict(
          "The hub can't read the bucket of %s: %s".formatted(store, e.apiMessage()));
    }
  }
}
