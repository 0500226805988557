package io.upm.plugin.postgresql.archive;

import io.upm.plugin.kit.backup.Place;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.ObjectStore;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * Removes the archived WAL of a set that no base backup needs. An archive that may still be in use
 * is never removed as a whole. It is listed as having no backup, and checked again on later calls.
 *
 * @param set the location of the set's backups
 * @param inUse whether a server or a running backup may still use the archive of a generation
 */
public record ArchivePruner(Place set, ObjectStore store, Predicate<String> inUse) {
  private static final String LIFE = "\\d+(-\\p{XDigit}+)?";

  /**
   * Prunes the archive that a removed backup belonged to.
   *
   * @return whether the archive was kept although it has no base backup left
   */
  public boolean afterRemoving(BackupManifest backup) {
    String life = BasePoint.of(backup.position()).life();
    boolean kept = !prune(life) && !new WalShelf(set, life, store).isEmpty();
    if (kept) {
      store.publish(withoutBackup().below(life).prefix(), backup);
    }
    return kept;
  }

  /** Removes the archives that were kept earlier and are no longer in use. */
  public void pruneKept() {
    for (String life :
        BaseBackups.published(withoutBackup(), store.list(withoutBackup().prefix()))) {
      if (life.matches(LIFE) && prune(life)) {
        store.remove(withoutBackup().below(life).prefix());
      }
    }
  }

  /** Returns false if the archive has no base backup, but is in use. */
  private boolean prune(String life) {
    var shelf = new WalShelf(set, life, store);
    OptionalLong oldest = oldestBackup(life);
    if (oldest.isPresent()) {
      shelf.removeBefore(oldest.getAsLong());
      return true;
    }
    // A running backup may have been published since the first listing.
    if (inUse.test(life) || oldestBackup(life).isPresent()) {
      return false;
    }
    store.remove(shelf.place().prefix());
    return true;
  }

  private OptionalLong oldestBackup(String life) {
    return BaseBackups.of(set, life, store).mapToLong(one -> one.point().lsn()).min();
  }

  private Place withoutBackup() {
    return WalShelf.archives(set).below("without-backup");
  }
}
