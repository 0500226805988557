package io.upm.plugin.mysql.backup.pitr;

import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.store.ObjectStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/** Finds and downloads the archived binary logs that a standby of another set needs next. */
public final class BinlogFeed {
  private final Deque<Place> links = new ArrayDeque<>();

  /** The end of an archive, or of one file in it. */
  public record Position(GtidSet gtids, Instant until) {}

  /**
   * A file that a server lacks.
   *
   * @param base the transactions that must be applied before it
   */
  public record Link(FoundBackup file, Position base, Position end) {
    /**
     * Downloads the file without an incomplete last transaction, and returns the offset of the
     * first one that the server lacks.
     */
    public long download(Path target, GtidSet executed) throws IOException {
      file.getFile(file.manifest().objects().getFirst().key(), target, _ -> {});
      ReplayRange range = ReplayRange.find(target, executed, _ -> true, _ -> {});
      if (!executed.plus(range.transactions()).contains(end.gtids())) {
        throw PluginException.user(
            "%s lacks transactions that its manifest lists.".formatted(file.place()));
      }
      range.truncate(target);
      return range.start();
    }
  }

  /** Returns the end of a set's archive, if it has one. */
  public static Optional<Position> head(Place set, ObjectStore store) {
    return new BinlogArchive(set, store)
        .head()
        .map(head -> new Position(head.gtids(), head.until()));
  }

  /**
   * Returns a set's newest full backup, if its archive leads from there to a source with these
   * transactions.
   */
  public static Optional<ArchivedBackup> continuedBackup(
      Place set, ObjectStore store, GtidSet source) {
    var archive = new BinlogArchive(set, store);
    return archive
        .head()
        .flatMap(head ->
            BackupArchive.open(set, store)
                .newestFull()
                .filter(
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
