package io.upm.plugin.elasticsearch.backup;

import io.upm.plugin.elasticsearch.client.LocalServer;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.backup.SourceParameters;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.ObjectStore;
import java.time.Duration;
import java.util.Map;

/**
 * Deletes a backup. Snapshots share files, so only the cluster that writes to a repository can
 * delete a snapshot. Any other cluster deletes only the manifest, and deletes the whole repository
 * together with its last manifest.
 */
public final class DiscardSnapshot implements AgentAction<SourceParameters> {
  @Override
  public ActionDescriptor<SourceParameters> descriptor() {
    return new ActionDescriptor<>(
        "discard-backup", SourceParameters.class, true, ActionDescriptor.Engine.RUNNING, false);
  }

  @Override
  public String description() {
    return "Deletes a backup's snapshot and its manifest.";
  }

  @Override
  public ActionResult run(SourceParameters parameters, ActionContext context) {
    ObjectStore store = parameters.store(context);
    Place place = Place.ofBackup("source", parameters.source(), store);
    if (store.manifest(place.prefix()).isEmpty()) {
      return new ActionResult("There is no backup at %s.".formatted(place), Map.of());
    }
    StoredSnapshot snapshot = StoredSnapshot.find(parameters, context);
    if (snapshot.isFromClusterOf(context.instance())) {
      LocalServer server = LocalServer.of(context.instance());
      snapshot.repository().register(server, context);
      server.connect().withTimeout(Duration.ofHours(1)).deleteIfExists(snapshot.path());
    } else if (isLastBackupInRepository(snapshot, store)) {
      store.remove(S3Repository.placeFor(place, snapshot.clusterUuid()).prefix());
    }
    store.remove(place.prefix() + BackupManifest.NAME);
    return new ActionResult("Backup %s is removed.".formatted(place), Map.of());
  }

  private static boolean isLastBackupInRepository(StoredSnapshot snapshot, ObjectStore store) {
    Place own = snapshot.backup().place();
    return StoredSnapshot.listBackups(own.parent(), store)
        .filter(other -> !other.equals(own))
        .flatMap(other -> store.manifest(other.prefix()).stream())
        .noneMatch(manifest ->
            StoredSnapshot.position(manifest, StoredSnapshot.CLUSTER_UUID)
                .equals(snapshot.clusterUuid()));
  }
}
