package io.upm.plugin.postgresql.archive;

import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.backup.RefusedManifests;
import io.upm.plugin.kit.standby.SetHistories;
import io.upm.records.standby.SetHistory;
import io.upm.records.standby.SetHistory.Term;
import io.upm.spi.action.ActionContext;
import io.upm.spi.store.ObjectStore;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * The WAL of one generation in all folders of a {@link SetHistory}. Only the last primary's archive
 * says which timelines lead to the present. The others just supply files, so the WAL that an old
 * primary wrote after a fork is never replayed. Only {@link #file} is thread-safe.
 */
public final class WalHistory {
  /** A set starts its timeline within this time after it has stopped following. */
  private static final Duration PROMOTION_TIME = Duration.ofMinutes(1);

  private final SetHistory history;

  /** By folder, starting with that of the last term. */
  private final Map<String, WalArchive> archives = new LinkedHashMap<>();

  private final Map<WalArchive, List<Long>> timelines = new ConcurrentHashMap<>();

  public WalHistory(SetHistory history, String generation, ObjectStore store) {
    this.history = history;
    for (Term term : history.terms().reversed()) {
      archives.computeIfAbsent(
          term.folder(), folder -> new WalArchive(SetHistories.placeOf(folder), generation, store));
    }
  }

  /** Returns the WAL that leads from a backup to the latest state. */
  public WalReplayPath replayPath(BasePoint base) {
    return archiveOf(lastTerm()).replayPath(base, this::countVariants);
  }

  /**
   * Returns the WAL that leads to a time. It continues beyond that time's term if it can, because a
   * recovery needs a later commit to know that it has reached its target.
   */
  public WalReplayPath replayPath(BasePoint base, Instant target) {
    Term term = history.termAt(target);
    if (!history.crossesFolders()) {
      return archiveOf(term).replayPath(base, target);
    }
    WalReplayPath latest = replayPath(base);
    if (!term.includes(base.time()) && target.isBefore(term.since().plus(PROMOTION_TIME))) {
      // The term's archive would take the old primary's lost WAL for a rollback of its own.
      return latest;
    }
    WalReplayPath ofTerm = archiveOf(term).replayPath(base, target, this::countVariants);
    return ofTerm.files() > latest.files()
            || latest.history().map(ofTerm::isAbandonedBy).orElse(true)
        ? ofTerm
        : latest;
  }

  /** Whether the WAL is complete between two backups. It lists none of the later files. */
  boolean connects(BasePoint first, BasePoint second) {
    String end = WalReplayPath.none(second).name(0);
    ToIntFunction<String> beforeEnd = name -> name.compareTo(end) < 0 ? countVariants(name) : 0;
    Predicate<WalReplayPath> reachesEnd = path -> path.nameAfterEnd(0).compareTo(end) >= 0;
    // Most neighbours are on one timeline. They share a listing, and need no further request.
    return reachesEnd.test(WalReplayPath.find(first, List.of(), /* newest= */ "", beforeEnd))
        || new RefusedManifests()
            .skipping(() -> archiveOf(lastTerm()).replayPath(first, second.time(), beforeEnd))
            .filter(reachesEnd)
            .isPresent();
  }

  /** Returns a file of a replay path, as a backup with one object. */
  public FoundBackup file(String name, ActionContext context) {
    return holderOf(name).file(name, context);
  }

  /** See {@link WalArchive#backlog}. */
  public long backlog(String name) {
    return holderOf(name).backlog(name);
  }

  /** Returns the location of the newest WAL. */
  public Place place() {
    return archiveOf(lastTerm()).place();
  }

  /** Returns the ids of the keys that the files of a replay path are encrypted with. */
  Set<String> keyIds(WalReplayPath path) {
    var ids = new TreeSet<String>();
    if (path.files() > 0) {
      List<String> ends = List.of(path.name(0), path.lastName());
      ends.forEach(name -> ids.add(holderOf(name).keyId(name)));
      ids.addAll(holderOf(path.lastName()).keyIdsSince(path.name(0)));
    }
    ids.remove("");
    return ids;
  }

  /** Returns the last term that has archived a timeline of this generation. */
  private Term lastTerm() {
    List<Term> terms = history.terms();
    int index = terms.size() - 1;
    while (history.crossesFolders()
        && index > 0
        && !hasStartedTimeline(terms.get(index), terms.get(index - 1))) {
      index--;
    }
    return terms.get(index);
  }

  private boolean hasStartedTimeline(Term term, Term previous) {
    List<Long> own = timelinesOf(archiveOf(term));
    if (own.isEmpty()) {
      // A major upgrade starts a generation that has no history file.
      return !archiveOf(term).isEmpty() && archiveOf(previous).isEmpty();
    }
    return timelinesOf(archiveOf(previous)).stream()
        .filter(timeline -> timeline > own.getLast())
        .noneMatch(timeline -> previous.includes(archiveOf(previous).promotionTime(timeline)));
  }

  private int countVariants(String name) {
    return holderOf(name).countVariants(name);
  }

  /**
   * A file comes from the last set that has started its timeline, because a fenced set may have
   * used the same number. A set that has only followed that timeline may have a copy.
   */
  private WalArchive holderOf(String name) {
    WalArchive last = archiveOf(history.terms().getLast());
    if (archives.size() == 1) {
      return last;
    }
    Predicate<WalArchive> hasStarted = one -> timelinesOf(one).contains(LocalWal.timeline(name));
    Optional<WalArchive> writer = archives.values().stream().filter(hasStarted).findFirst();
    return Stream.concat(writer.stream(), archives.values().stream().filter(hasStarted.negate()))
        .filter(archive -> archive.countVariants(name) > 0)
        .findFirst()
        .orElse(writer.orElse(last));
  }

  private List<Long> timelinesOf(WalArchive archive) {
    return timelines.computeIfAbsent(archive, WalArchive::primaryTimelines);
  }

  private WalArchive archiveOf(Term term) {
    return Objects.requireNonNull(archives.get(term.folder()));
  }
}
