package io.upm.link.gateway;

import io.upm.link.FeedItem;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The rows of one cluster, and the feeds that are told of each change. */
final class FleetRows {
  /** Log backups make thousands of objects, so only this many of a set's latest are remembered. */
  private static final int BACKUPS_PER_SET = 3;

  private final Map<String, FeedItem.SetSummary> sets = new HashMap<>();
  private final Map<String, FeedItem> others = new HashMap<>();

  /** By set, and then by kind and key. Objects that add nothing to a row are absent. */
  private final Map<String, Map<String, FeedItem.Related>> related = new HashMap<>();

  /** By set, and then by the key of a Unit: since when it has had its volumes. */
  private final Map<String, Map<String, String>> volumesCreated = new HashMap<>();

  private final List<FeedStream> feeds = new ArrayList<>();
  private @Nullable FeedItem state;

  synchronized InputStream subscribe() {
    var feed = new FeedStream();
    others.values().forEach(feed::offer);
    sets.keySet().forEach(key -> feed.offer(row(key)));
    if (state != null) {
      feed.offer(state);
    }
    feeds.add(feed);
    return feed;
  }

  synchronized void putSet(String key, FeedItem.@Nullable SetSummary set) {
    if (set == null) {
      sets.remove(key);
    } else {
      sets.put(key, set);
    }
    publish(row(key));
  }

  synchronized void retainSets(Set<String> keys) {
    List.copyOf(sets.keySet()).stream()
        .filter(key -> !keys.contains(key))
        .forEach(key -> putSet(key, null));
  }

  /** Stores or removes a project or an engine. */
  synchronized void put(FeedItem item) {
    if (item.project() == null && item.engine() == null) {
      others.remove(item.type() + "/" + item.key());
    } else {
      others.put(item.type() + "/" + item.key(), item);
    }
    publish(item);
  }

  synchronized void retain(FeedItem.Type type, Set<String> keys) {
    List.copyOf(others.values()).stream()
        .filter(item -> item.type() == type && !keys.contains(item.key()))
        .forEach(item -> put(FeedItem.ofChange(type, item.key())));
  }

  synchronized void putRelated(String setKey, String kind, String key, FeedItem.Related facts) {
    FeedItem before = row(setKey);
    Map<String, FeedItem.Related> ofSet = related.computeIfAbsent(setKey, _ -> new HashMap<>());
    ofSet.put(kind + "/" + key, facts);
    ofSet.values().removeIf(FeedItem.Related.NONE::equals);
    ofSet.entrySet().stream()
        .filter(entry -> !entry.getValue().lastBackup().isEmpty())
        .sorted(
            Comparator.comparing(
                    (Map.Entry<String, FeedItem.Related> entry) -> entry.getValue().lastBackup())
                .reversed())
        .skip(BACKUPS_PER_SET)
        .map(Map.Entry::getKey)
        .toList()
        .forEach(ofSet::remove);
    if (ofSet.isEmpty()) {
      related.remove(setKey);
    }
    FeedItem after = row(setKey);
    publish(after.equals(before) ? FeedItem.ofChange(FeedItem.Type.SET_CHANGED, setKey) : after);
  }

  synchronized void retainRelated(String kind, Set<String> keys) {
    for (var ofSet : Map.copyOf(related).entrySet()) {
      List.copyOf(ofSet.getValue().keySet()).stream()
          .filter(id -> id.startsWith(kind + "/"))
          .map(id -> id.substring(kind.length() + 1))
          .filter(key -> !keys.contains(key))
          .forEach(key -> putRelated(ofSet.getKey(), kind, key, FeedItem.Related.NONE));
    }
  }

  /**
   * Records since when a Unit has had its volumes.
   *
   * @param time empty if that is unknown, or the Unit is gone
   */
  synchronized void putVolumes(String setKey, String key, String time) {
    FeedItem before = row(setKey);
    Map<String, String> ofSet = volumesCreated.computeIfAbsent(setKey, _ -> new HashMap<>());
    ofSet.put(key, time);
    ofSet.values().removeIf(String::isEmpty);
    if (ofSet.isEmpty()) {
      volumesCreated.remove(setKey);
    }
    FeedItem after = row(setKey);
    if (!after.equals(before)) {
      publish(after);
    }
  }

  synchronized void retainVolumes(Set<String> keys) {
    Map.copyOf(volumesCreated)
        .forEach((setKey, ofSet) ->
            List.copyOf(ofSet.keySet()).stream()
                .filter(key -> !keys.contains(key))
                .forEach(key -> putVolumes(setKey, key, /* time= */ "")));
  }

  synchronized void setState(@Nullable String outage) {
    FeedItem next = FeedItem.ofState(outage);
    if (!next.equals(state)) {
      state = next;
      publish(next);
    }
  }

  synchronized void publish(FeedItem item) {
    feeds.removeIf(FeedStream::isClosed);
    feeds.forEach(feed -> feed.offer(item));
  }

  synchronized void closeFeeds() {
    feeds.forEach(FeedStream::close);
  }

  private FeedItem row(String key) {
    FeedItem.SetSummary set = sets.get(key);
    if (set == null) {
      return FeedItem.ofSet(key, null);
    }
    // A backup from before the set and all of its volumes is that of a deleted namesake.
    String since =
        volumesCreated.getOrDefault(key, Map.of()).values().stream()
            .min(Comparator.naturalOrder())
            .map(volumes -> Collections.min(List.of(volumes, set.created())))
            .orElse("");
    FeedItem.Related others =
        merge(
            related.getOrDefault(key, Map.of()).values().stream()
                .filter(one -> one.lastBackup().isEmpty() || one.lastBackup().compareTo(since) >= 0)
                .toList());
    // The set's own warning is old and lasts, so it must not hide a new problem.
    return FeedItem.ofSet(
        key, set.with(others.warning().isEmpty() ? merge(List.of(others, set.related())) : others));
  }

  private static FeedItem.Related merge(Collection<FeedItem.Related> all) {
    FeedItem.Related oldestProblem =
        all.stream()
            .filter(one -> !one.warning().isEmpty())
            .min(
                Comparator.comparing(FeedItem.Related::warningSince)
                    .thenComparing(FeedItem.Related::warning))
            .orElse(FeedItem.Related.NONE);
    return new FeedItem.Related(
        all.stream().map(FeedItem.Related::lastBackup).max(Comparator.naturalOrder()).orElse(""),
        all.stream().anyMatch(FeedItem.Related::backupScheduled),
        oldestProblem.warning(),
        oldestProblem.warningSince());
  }
}
