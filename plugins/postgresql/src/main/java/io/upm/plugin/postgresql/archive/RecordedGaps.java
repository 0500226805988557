package io.upm.plugin.postgresql.archive;

import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.backup.RefusedManifests;
import io.upm.records.catalog.ArchiveReport.Gap;
import io.upm.records.catalog.CatalogKeys;
import io.upm.spi.PluginException;
import io.upm.spi.store.ObjectStore;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Marks the base backups after which an audit has found WAL missing. An audit starts at the newest
 * backup, so it would forget a gap with the next one. The marks are in the archive, where every
 * later primary finds them.
 */
record RecordedGaps(Place folder, ObjectStore store) {
  private static final Logger LOG = LoggerFactory.getLogger(RecordedGaps.class);

  /** Records that WAL is missing after the newest backup. */
  void mark(BaseBackups.Entry newest) {
    if (store.list(prefixOf(newest)).isEmpty()) {
      store.publish(prefixOf(newest), newest.manifest());
    }
  }

  /** Withdraws a mark, because the missing files have arrived. */
  void unmark(BaseBackups.Entry newest) {
    try {
      store.remove(prefixOf(newest));
    } catch (PluginException e) {
      // Archiving needs no permission to delete.
      LOG.debug("The mark of a closed gap can't be deleted.", e);
    }
  }

  /**
   * Returns the periods from each marked backup to the next one.
   *
   * @param backups read only if there is a mark
   */
  List<Gap> read(Stream<BaseBackups.Entry> backups) {
    List<String> marks = BaseBackups.foldersWithManifest(folder, store.list(folder.prefix()));
    if (marks.isEmpty()) {
      return List.of();
    }
    var times = new TreeSet<Instant>(backups.map(backup -> backup.point().time()).toList());
    return marks.stream()
        .filter(mark -> mark.matches("\\d{1,15}"))
        .filter(mark -> times.floor(endOf(mark)) != null && times.higher(endOf(mark)) != null)
        .map(mark -> new Gap(startOfGap(mark), Objects.requireNonNull(times.higher(endOf(mark)))))
        .toList();
  }

  /** A mark's name is the millisecond in which its backup ended. */
  private static Instant endOf(String mark) {
    return Instant.ofEpochMilli(Long.parseLong(mark) + 1).minusNanos(1);
  }

  /** The gap of a damaged mark starts at its backup's end. */
  private Instant startOfGap(String mark) {
    Instant backupEnd = Instant.ofEpochMilli(Long.parseLong(mark));
    try {
      return new RefusedManifests()
          .skipping(() -> store.manifest(folder.below(mark).prefix()))
          .flatMap(found -> found)
          .map(marked -> marked.position().getOrDefault(CatalogKeys.COMPLETE_UNTIL, marked.began()))
          .map(Instant::parse)
          .orElse(backupEnd);
    } catch (DateTimeException e) {
      return backupEnd;
    }
  }

  private String prefixOf(BaseBackups.Entry backup) {
    return folder.below(String.valueOf(backup.point().time().toEpochMilli())).prefix();
  }
}
