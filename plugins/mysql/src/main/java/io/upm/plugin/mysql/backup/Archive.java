package io.upm.plugin.mysql.backup;

import io.upm.plugin.kit.backup.DiscardBackup;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.spi.PluginException;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.ObjectStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The stored backups of one UnitSet. The object store's listing is the only catalog. */
public final class Archive {
  private static final String MANIFEST = "/" + BackupManifest.NAME;

  private final ObjectStore store;
  private final Set<String> keys;
  private final List<Place> places;

  private Archive(ObjectStore store, Set<String> keys, List<Place> places) {
    this.store = store;
    this.keys = keys;
    this.places = places;
  }

  /**
   * Lists the backups.
   *
   * @param set the folder with all backups of the set
   */
  static Archive open(Place set, ObjectStore store) {
    List<String> keys = store.list(set.prefix());
    return new Archive(
        store,
        Set.copyOf(keys),
        keys.stream()
            .map(key -> key.substring(set.prefix().length()))
            .filter(key -> key.endsWith(MANIFEST))
            .filter(key -> key.indexOf('/') == key.length() - MANIFEST.length())
            .map(key -> key.substring(0, key.indexOf('/')))
            .sorted()
            .map(set::below)
            .toList());
  }

  /** Returns the action that deletes a backup unless binary log backups depend on it. */
  public static DiscardBackup discarding() {
    return new DiscardBackup(
        Archive::isObject,
        (place, store) -> open(place.parent(), store).dependent(place).map(Archived::place));
  }

  /** Whether one of the backup methods creates objects with this name. */
  static boolean isObject(String name) {
    return name.equals(LogicalBackup.DATA)
        || name.equals(PhysicalBackup.DATA)
        || BinlogBackup.FILE.matcher(name).matches();
  }

  /** Returns the newest full or binary log backup. Names start with the time. */
  Optional<Archived> newest() {
    return places.reversed().stream()
        .map(this::read)
        .filter(one -> one.isFull() || one.isLink())
        .findFirst();
  }

  /**
   * Returns the GTID set from which the next binary log backup should continue. After a full
   * backup, that is the end of the previous binary log backup, so that no time between the two
   * becomes unrecoverable.
   */
  GtidSet archived(Archived newest) {
    if (newest.isLink()) {
      return newest.gtids();
    }
    return places.reversed().stream()
        .filter(place -> place.prefix().compareTo(newest.place().prefix()) < 0)
        .map(this::read)
        .filter(Archived::isLink)
        .findFirst()
        .map(Archived::gtids)
        .filter(newest.gtids()::contains)
        .orElse(newest.gtids());
  }

  /** Returns a binary log backup that continues from this backup, and is useless without it. */
  Optional<Archived> dependent(Place base) {
    return places.stream()
        .filter(place -> place.prefix().compareTo(base.prefix()) > 0)
        .map(this::read)
        .filter(Archived::isLink)
        .findFirst()
        .filter(link -> base.toString().equals(link.manifest().position().get(BinlogBackup.BASE)));
  }

  /**
   * Finds the backups that lead from a full backup to a recovery target.
   *
   * @param text the target as the user wrote it
   * @throws PluginException of kind USER if the target can't be reached or an object is missing
   */
  Chain.Route route(Archived full, Until until, String text) {
    List<Archived> later = new ArrayList<>();
    List<Archived> earlier = earlier(full);
    for (Place place : places) {
      if (place.prefix().compareTo(full.place().prefix()) <= 0) {
        continue;
      }
      Archived one = read(place);
      later.add(one);
      if (isBeyond(one, until)) {
        Optional<Chain.Route> route = chain(full, later, earlier).to(until);
        if (route.isPresent()) {
          return complete(route.get());
        }
      }
    }
    Chain chain = chain(full, later, earlier);
    return complete(
        chain
            .to(until)
            .orElseThrow(() ->
                Place.wrong(
                    "until",
                    text,
                    chain.points(later.stream().filter(Archived::isFull).toList()))));
  }

  private static Chain chain(Archived full, List<Archived> later, List<Archived> earlier) {
    var candidates = new ArrayList<>(later);
    candidates.addAll(earlier);
    return Chain.of(full, candidates);
  }

  /**
   * A full backup may come from a lagging replica, so binary logs archived shortly before it may
   * contain later transactions.
   */
  private List<Archived> earlier(Archived full) {
    var found = new ArrayList<Archived>();
    for (Place place : places.reversed()) {
      if (place.prefix().compareTo(full.place().prefix()) >= 0) {
        continue;
      }
      Archived one = read(place);
      if (!one.isLink()) {
        break;
      }
      found.addFirst(one);
      if (full.gtids().contains(one.gtids())) {
        break;
      }
    }
    return found;
  }

  private static boolean isBeyond(Archived one, Until until) {
    return one.isLink()
        && switch (until) {
          case Until.Time(var time) -> one.last().filter(time::isBefore).isPresent();
          case Until.Transaction(var gtid) -> one.gtids().contains(gtid);
        };
  }

  private Chain.Route complete(Chain.Route route) {
    for (Archived link : route.links()) {
      link.manifest().objects().stream()
          .map(object -> link.place().prefix() + object.key())
          .filter(key -> !keys.contains(key))
          .findFirst()
          .ifPresent(key -> {
            throw PluginException.user(
                "%s of the backup %s is missing in the object store".formatted(key, link.place()));
          });
    }
    return route;
  }

  private Archived read(Place place) {
    return new Archived(
        place,
        store
            .manifest(place.prefix())
            .orElseThrow(() ->
                PluginException.retryable(
                    "backup %s was deleted in the meantime".formatted(place), null)));
  }
}
