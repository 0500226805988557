package io.upm.plugin.postgresql.backup;

import io.upm.plugin.kit.backup.DiscardBackup;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.backup.SourceParameters;
import io.upm.plugin.postgresql.archive.ArchivePruner;
import io.upm.plugin.postgresql.archive.BaseBackups;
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
          DiscardBase::isPart,
          (full, store) -> claimant(full, store).or(() -> increment(full, store)));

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
  public ActionResult run(SourceParameters wanted, ActionContext context) {
    ObjectStore store = wanted.store(context);
    Place place = Place.ofBackup("source", wanted.source(), store);
    Optional<BackupManifest> base =
        store.manifest(place.prefix()).filter(one -> one.method().equals(BaseBackups.METHOD));
    ActionResult result = discard.run(wanted, context);
    var users = new ArchiveUsers(place.parent(), store, context, clock.instant());
    var pruner = new ArchivePruner(place.parent(), store, users::isInUse);
    pruner.pruneKept();
    return base.filter(one -> one.position().containsKey("life"))
            .map(pruner::afterRemoving)
            .orElse(false)
        ? new ActionResult(
            result.message()
                + "; its WAL archive has no base backup left, but is kept because it may be in use",
            result.values())
        : result;
  }

  private static boolean isPart(String name) {
    return Set.of(BaseBackup.DATA, BaseBackup.FILES, DatabaseDump.DATA).contains(name)
        || name.matches(BaseBackup.CLAIM + "[^/]+");
  }

  /**
   * Finds an incremental backup in progress. This is checked first, so that one that finishes in
   * between is found as completed.
   */
  private static Optional<Place> claimant(Place full, ObjectStore store) {
    List<String> keys = store.list(full.parent().prefix());
    return keys.stream()
        .filter(key -> key.endsWith("/" + BaseBackup.claim(full)))
        .map(key -> key.substring(0, key.lastIndexOf('/') + 1))
        .filter(prefix -> !keys.contains(prefix + BackupManifest.NAME))
        .map(prefix -> new Place(full.bucket(), prefix))
        .findFirst();
  }

  private static Optional<String> life(Place place, ObjectStore store) {
    return store.manifest(place.prefix()).map(manifest -> manifest.position().get("life"));
  }

  private static Optional<Place> increment(Place full, ObjectStore store) {
    return life(full, store).stream()
        .flatMap(life -> BaseBackups.of(full.parent(), life, store))
        .filter(one -> BaseFiles.base(one.place(), one.manifest()).equals(Optional.of(full)))
        .map(BaseBackups.Listed::place)
        .findFirst();
  }
}
