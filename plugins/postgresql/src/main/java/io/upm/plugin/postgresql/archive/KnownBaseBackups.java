package io.upm.plugin.postgresql.archive;

import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.backup.RefusedManifests;
import io.upm.plugin.kit.standby.SetHistories;
import io.upm.records.catalog.CatalogKeys;
import io.upm.records.standby.SetHistory;
import io.upm.spi.action.BackupDescriptor;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.ObjectStore;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Lists the usable base backups of a history for successive audits. A manifest never changes, so
 * each is read once. Thread-safe.
 */
final class KnownBaseBackups {
  private final Map<Place, BackupManifest> manifests = new ConcurrentHashMap<>();
  private final Set<Place> withCheckedWal = ConcurrentHashMap.newKeySet();
  private volatile boolean hasManifests;

  /** Whether the last listing had any manifest, even a refused one. */
  boolean hasManifests() {
    return hasManifests;
  }

  /** Whether an audit has checked the WAL from this backup to the next one. */
  boolean isWalChecked(BaseBackups.Entry backup) {
    return withCheckedWal.contains(backup.place());
  }

  void setWalChecked(BaseBackups.Entry backup) {
    withCheckedWal.add(backup.place());
  }

  /** Returns the backups of all generations, oldest first. It skips refused manifests. */
  List<BaseBackups.Entry> list(SetHistory history, ObjectStore store) {
    var listed = new HashSet<Place>();
    var backups = new ArrayList<BaseBackups.Entry>();
    for (String folder : history.folders()) {
      Place set = SetHistories.placeOf(folder);
      List<String> keys = store.list(set.prefix());
      Set<String> stored = Set.copyOf(keys);
      for (String name : BaseBackups.foldersWithManifest(set, keys)) {
        listed.add(set.below(name));
        read(set.below(name), store)
            .filter(backup -> isComplete(backup, stored))
            .filter(backup -> history.includes(folder, backup.point().time()))
            .ifPresent(backups::add);
      }
    }
    manifests.keySet().retainAll(listed);
    withCheckedWal.retainAll(listed);
    hasManifests = !listed.isEmpty();
    backups.sort(Comparator.comparing(backup -> backup.point().time()));
    return backups;
  }

  private Optional<BaseBackups.Entry> read(Place place, ObjectStore store) {
    if (!manifests.containsKey(place)) {
      new RefusedManifests()
          .skipping(() -> store.manifest(place.prefix()))
          .flatMap(found -> found)
          .ifPresent(manifest -> manifests.put(place, manifest));
    }
    return Optional.ofNullable(manifests.get(place))
        .filter(manifest -> manifest.method().equals(BaseBackups.METHOD))
        .filter(manifest -> manifest.position().containsKey(CatalogKeys.GENERATION))
        .map(manifest -> new BaseBackups.Entry(place, manifest));
  }

  /** A lifecycle rule may delete only the large objects, or the base of an incremental backup. */
  private static boolean isComplete(BaseBackups.Entry backup, Set<String> keys) {
    Stream<Place> full =
        Stream.ofNullable(backup.manifest().position().get(BackupDescriptor.BASE))
            .map(base -> backup.place().parent().below(base.replaceFirst(".*/([^/]+)/$", "$1")));
    return Stream.concat(
            backup.manifest().objects().stream().map(one -> backup.place().prefix() + one.key()),
            full.map(place -> place.prefix() + BackupManifest.NAME))
        .allMatch(keys::contains);
  }
}
