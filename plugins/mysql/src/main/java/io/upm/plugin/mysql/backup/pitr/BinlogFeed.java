package io.upm.plugin.mysql.backup.pitr;

import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.standby.ReplayLimit;
import io.upm.plugin.kit.standby.SetHistories;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.records.standby.SetHistory;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.store.ObjectStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/** Finds and downloads the archived binary logs that a standby of another set needs next. */
public final class BinlogFeed {
  private final Deque<Place> links = new ArrayDeque<>();

  /** A point in an archive. */
  public record Position(GtidSet gtids, Instant until) {}

  /**
   * The part of a downloaded file that a server applies.
   *
   * @param offset where its first transaction starts
   * @param end where the server is afterwards
   */
  public record Part(long offset, Position end) {}

  /**
   * A file that a server lacks.
   *
   * @param base the transactions that must be applied before it
   */
  public record Link(FoundBackup file, Position base, Position end) {
    /**
     * Downloads the file, and cuts it before an incomplete transaction or the first commit after a
     * time.
     */
    public Part download(Path target, GtidSet executed, Instant until) throws IOException {
      file.getFile(file.manifest().objects().getFirst().key(), target, _ -> {});
      var isCut = new AtomicBoolean();
      ReplayRange range =
          ReplayRange.find(
              target,
              executed,
              next -> {
                isCut.set(next.time().isAfter(until));
                return !isCut.get();
              },
              _ -> {});
      GtidSet reached = executed.plus(range.transactions());
      if (!isCut.get() && !reached.contains(end.gtids())) {
        throw PluginException.user(
            "%s lacks transactions that its manifest lists.".formatted(file.place()));
      }
      range.truncate(target);
      return new Part(range.start(), isCut.get() ? new Position(reached, until) : end);
    }
  }

  /**
   * The end of a set's archive.
   *
   * @param written by the clock of that set
   * @param isDetached whether the set was a detached standby then
   */
  public record Head(GtidSet gtids, Instant until, Instant written, boolean isDetached) {}

  /** Returns the end of a set's archive, if it has one. */
  public static Optional<Head> head(Place set, ObjectStore store) {
    return new BinlogArchive(set, store)
        .head()
        .map(head ->
            new Head(
                head.gtids(),
                head.until(),
                Instant.parse(head.manifest().ended()),
                !head.position(PromotionPoint.DETACHED).isEmpty()));
  }

  /**
   * Returns a set's full backup for a standby with this limit, if its archive leads from there to a
   * source with these transactions.
   */
  public static Optional<ArchivedBackup> continuedBackup(
      SetHistory history, ObjectStore store, GtidSet source, Optional<ReplayLimit> limit) {
    Place set = SetHistories.placeOf(history.set());
    var archive = new BinlogArchive(set, store);
    return archive
        .head()
        .flatMap(head ->
            ReplayLimit.chooseSeed(
                limit,
                () ->
                    BackupArchive.open(set, store)
                        .fullNewestFirst()
                        .filter(full -> !history.isFromDrill(history.set(), full.until())),
                ArchivedBackup::until,
                full -> source.contains(full.maxGtids()) && archive.isComplete(full, head)));
  }

  /** Returns the first link of the archive's current history that the server hasn't applied. */
  public Optional<Link> next(Place set, ObjectStore store, GtidSet executed, ActionContext secret) {
    var archive = new BinlogArchive(set, store);
    ArchivedBackup head =
        archive.head().orElseThrow(() -> PluginException.retryable(set + " has no archive.", null));
    return firstUnapplied(archive, head, executed)
        .or(() -> {
          links.addAll(archive.nextLinks(executed, head));
          return firstUnapplied(archive, head, executed);
        })
        .map(link ->
            new Link(
                FoundBackup.of(link.place(), link.manifest(), store, secret),
                new Position(link.baseGtids(), link.baseUntil()),
                new Position(link.gtids(), link.until())));
  }

  private Optional<ArchivedBackup> firstUnapplied(
      BinlogArchive archive, ArchivedBackup head, GtidSet executed) {
    while (!links.isEmpty()) {
      ArchivedBackup link = archive.read(links.removeFirst());
      if (!executed.contains(link.gtids()) && head.gtids().contains(link.gtids())) {
        if (executed.contains(link.baseGtids())) {
          links.addFirst(link.place());
        } else {
          // The missing links may be put back.
          links.clear();
        }
        return Optional.of(link);
      }
    }
    return Optional.empty();
  }
}
