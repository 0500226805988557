package io.upm.plugin.postgresql.archive;

import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.standby.SetHistories;
import io.upm.plugin.kit.standby.StandbyRecords;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.ObjectStore;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Removes the archived WAL of a set that no base backup and no standby needs. An archive that may
 * still be in use is never removed as a whole. It is listed as having no backup, and checked again
 * on later calls.
 *
 * @param set the location of the set's backups
 * @param inUse whether a server or a running backup may still use the archive of a generation
 */
public record ArchivePruner(Place set, ObjectStore store, Predicate<String> inUse, Instant now) {
  private static final String GENERATION_PATTERN = "\\d+(-\\p{XDigit}+){0,2}";

  /**
   * Prunes the archive that a removed backup belonged to.
   *
   * @return whether the archive was kept although it has no base backup left
   */
  public boolean afterRemoving(BackupManifest backup) {
    String generation = BasePoint.of(backup.position()).generation();
    if (SetHistories.mayContinueOtherSet(set, store)
        && oldestBackup(generation).map(BasePoint::lsn).orElse(Long.MAX_VALUE)
            < BasePoint.of(backup.position()).lsn()) {
      return false;
    }
    boolean kept = !prune(generation) && !new WalArchive(set, generation, store).isEmpty();
    // A write-once bucket would refuse a second entry.
    if (kept && store.list(withoutBackup().below(generation).prefix()).isEmpty()) {
      store.publish(withoutBackup().below(generation).prefix(), backup);
    }
    return kept;
  }

  /** Removes the archives that were kept earlier and are no longer in use. */
  public void pruneKept() {
    for (String generation :
        BaseBackups.foldersWithManifest(withoutBackup(), store.list(withoutBackup().prefix()))) {
      if (generation.matches(GENERATION_PATTERN) && prune(generation)) {
        store.remove(withoutBackup().below(generation).prefix());
      }
    }
  }

  /** Returns false if the archive has no base backup, but is in use. */
  private boolean prune(String generation) {
    var archive = new WalArchive(set, generation, store);
    Optional<BasePoint> oldest = oldestBackup(generation);
    if (oldest.isPresent()) {
      archive.removeBefore(
          new StandbyRecords(set, store)
              .retainedStandbys(now).stream()
                  .mapToLong(standby ->
                      standby.position().isEmpty() ? 0 : BasePoint.lsn(standby.position()))
                  .reduce(oldest.get().lsn(), Math::min));
      archive.accidents().removeBefore(oldest.get().time().minus(WalAccidents.MAX_STANDBY_LAG));
      return true;
    }
    // A running backup may have been published since the first listing.
    if (inUse.test(generation) || oldestBackup(generation).isPresent()) {
      return false;
    }
    store.remove(archive.place().prefix());
    return true;
  }

  private Optional<BasePoint> oldestBackup(String generation) {
    return BaseBackups.of(set, generation, store)
        .map(BaseBackups.Entry::point)
        .min(Comparator.comparingLong(BasePoint::lsn));
  }

  private Place withoutBackup() {
    return WalArchive.archives(set).below("without-backup");
  }
}
