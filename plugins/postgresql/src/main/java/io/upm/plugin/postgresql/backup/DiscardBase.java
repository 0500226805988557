package io.upm.plugin.postgresql.backup;

import io.upm.plugin.kit.backup.AuthenticatedStore;
import io.upm.plugin.kit.backup.DiscardBackup;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.backup.SourceParameters;
import io.upm.plugin.kit.ownership.FolderGuard;
import io.upm.plugin.postgresql.archive.ArchivePruner;
import io.upm.plugin.postgresql.archive.BaseBackups;
import io.upm.records.catalog.CatalogKeys;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.ObjectStore;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Removes a backup. With a base backup it also removes the WAL that no remaining backup needs. */
public final class DiscardBase implements AgentAction<SourceParameters> {
  private final DiscardBackup discard =
      new DiscardBackup(
          DiscardBase::isBackupObject,
          (full, store) -> runningIncrement(full, store).or(() -> completedIncrement(full, store)));

  private final InstantSource clock;

  public DiscardBase(InstantSource clock) {
    this.clock = clock;
  }

  @Override
  public ActionDescriptor<SourceParameters> descriptor() {
    return discard.descriptor();
  }

  @Override
  public String description() {
    return "Removes a backup from its object store, together with the WAL that no"
        + " other backup needs.";
  }

  @Override
  public ActionResult run(SourceParameters parameters, ActionContext context) {
    new FolderGuard().checkDeletion(parameters, context);
    ObjectStore store = AuthenticatedStore.forHousekeeping(parameters.store(context));
    Place place = Place.ofBackup("source", parameters.source(), store);
    Optional<BackupManifest> base =
        store.manifest(place.prefix()).filter(entry -> entry.method().equals(BaseBackups.METHOD));
    ActionResult result = discard.run(parameters, context);
    var usage = new ArchiveUsage(place.parent(), store, context, clock.instant());
    var pruner = new ArchivePruner(place.parent(), store, usage::isInUse, clock.instant());
    pruner.pruneKept();
    return base.filter(entry -> entry.position().containsKey(CatalogKeys.GENERATION))
            .map(pruner::afterRemoving)
            .orElse(false)
        ? new ActionResult(
            result.message()
                + "; its WAL archive has no base backup left, but is kept because it may be in use",
            result.values())
        : result;
  }

  private static boolean isBackupObject(String name) {
    return Set.of(BaseBackup.DATA, BaseBackup.PG_MANIFEST).contains(name)
        || DatabaseDump.isDumpObject(name)
        || name.matches(BaseBackup.BASE_MARKER_PREFIX + "[^/]+");
  }

  /**
   * Finds an incremental backup in progress. This is checked first, so that one that finishes in
   * between is found as completed.
   */
  private static Optional<Place> runningIncrement(Place full, ObjectStore store) {
    List<String> keys = store.list(full.parent().prefix());
    return keys.stream()
        .filter(key -> key.endsWith("/" + BaseBackup.baseMarker(full)))
        .map(key -> key.substring(0, key.lastIndexOf('/') + 1))
        .filter(prefix -> !keys.contains(prefix + BackupManifest.NAME))
        .map(prefix -> new Place(full.bucket(), prefix))
        .findFirst();
  }

  private static Optional<String> generation(Place place, ObjectStore store) {
    return store
        .manifest(place.prefix())
        .map(manifest -> manifest.position().get(CatalogKeys.GENERATION));
  }

  private static Optional<Place> completedIncrement(Place full, ObjectStore store) {
    return generation(full, store).stream()
        .flatMap(generation -> BaseBackups.of(full.parent(), generation, store))
        .filter(entry -> BaseFiles.base(entry.place(), entry.manifest()).equals(Optional.of(full)))
        .map(BaseBackups.Entry::place)
        .findFirst();
  }
}
