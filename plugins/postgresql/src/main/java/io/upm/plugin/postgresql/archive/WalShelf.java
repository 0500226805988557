package io.upm.plugin.postgresql.archive;

import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.kit.backup.Place;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.ObjectStore;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The archived WAL of one life. Each file is an object with a manifest, whose folder is named after
 * the file's name and content: no file ever replaces another, whoever archives. They are grouped by
 * 4 GiB of WAL, and an index lists the groups, as an agent has no memory for all keys. For one
 * thread.
 */
public final class WalShelf {
  /** In the position of a history file's manifest: its content. */
  static final String HISTORY = "history";

  /** In that of a WAL file: see {@link #backlog}. */
  static final String BACKLOG = "backlog";

  private static final int GROUP_DIGITS = 16;
  private static final String TIMELINES = "timelines";
  private static final String INDEX = "index";

  private final Place place;
  private final ObjectStore store;
  private @Nullable Place listedGroup;
  private List<String> listed = List.of();
  private @Nullable Place indexedGroup;

  /**
   * Of a life of a set. It is beside the set's backups, which are listed often; no set has an
   * underscore in its name.
   *
   * @param set place of those backups
   */
  public WalShelf(Place set, String life, ObjectStore store) {
    this.place = new Place(set.bucket(), set.prefix().replaceFirst("/$", "_wal/")).below(life);
    this.store = store;
  }

  public Place place() {
    return place;
  }

  /** What goes on from a backup of this life. */
  public WalRoute route(BasePoint base) {
    // First: what is archived meanwhile must not look as if it lay beyond a gap.
    String newest =
        published(place.below(INDEX), "").reversed().stream()
            .flatMap(group -> published(place.below(group), "").reversed().stream().limit(1))
            .map(folder -> folder.substring(0, folder.indexOf('-')))
            .findFirst()
            .orElse("");
    List<TimelineHistory> latest = latestHistories();
    listedGroup = null;
    return WalRoute.find(base, latest, newest, name -> variants(name).size());
  }

  /** Several, if two servers have taken the same number for their timelines. */
  private List<TimelineHistory> latestHistories() {
    List<String> all = published(place.below(TIMELINES), "");
    return all.stream()
        .filter(folder -> folder.regionMatches(0, all.getLast(), 0, 8))
        .map(folder -> {
          String text = manifest(place.below(TIMELINES).below(folder)).position().get(HISTORY);
          return TimelineHistory.of(folder, Objects.requireNonNull(text));
        })
        .toList();
  }

  /** How many later files waited to be archived when a file of a route was. */
  public long backlog(String name) {
    return Long.parseLong(manifest(folder(name)).position().getOrDefault(BACKLOG, "0"));
  }

  private Place folder(String name) {
    return group(name).below(variants(name).stream().findFirst().orElseThrow(() -> removed(name)));
  }

  /** A file of a route, as a backup of one object. */
  public FoundBackup file(String name, ActionContext context) {
    return FoundBackup.of(group(name), manifest(folder(name)), store, context);
  }

  /** Removes the groups that end before a position. */
  public void removeBefore(long lsn) {
    for (String group : published(place.below(INDEX), "")) {
      if (Long.parseLong(group, 8, GROUP_DIGITS, 16) < lsn >>> 32) {
        store.remove(place.below(group).prefix());
        store.remove(place.below(INDEX).below(group).prefix());
      }
    }
  }

  /** Whether a file of that name is there now. */
  boolean has(String name) {
    return !published(group(name), name + "-").isEmpty();
  }

  /** Makes an archived file of an object that was put into its group. */
  void publish(String name, BackupManifest manifest) {
    if (!name.endsWith(TimelineHistory.SUFFIX) && !group(name).equals(indexedGroup)) {
      store.publish(place.below(INDEX).below(name.substring(0, GROUP_DIGITS)).prefix(), manifest);
      indexedGroup = group(name);
    }
    String content = manifest.objects().getFirst().sha256().substring(0, 16);
    store.publish(group(name).below(name + "-" + content).prefix(), manifest);
  }

  Place group(String name) {
    return place.below(
        name.endsWith(TimelineHistory.SUFFIX) ? TIMELINES : name.substring(0, GROUP_DIGITS));
  }

  private List<String> variants(String name) {
    if (!group(name).equals(listedGroup)) {
      listed = published(group(name), "");
      listedGroup = group(name);
    }
    return listed.stream().filter(folder -> folder.startsWith(name)).toList();
  }

  private List<String> published(Place below, String beginning) {
    return BaseBackups.published(below, store.list(below.prefix() + beginning));
  }

  private BackupManifest manifest(Place at) {
    return store.manifest(at.prefix()).orElseThrow(() -> removed(at.toString()));
  }

  private static PluginException removed(String what) {
    return PluginException.retryable(what + " was removed from the archive meanwhile", null);
  }
}
