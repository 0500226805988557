package io.upm.plugin.postgresql.archive;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.OwnerOnly;
import io.upm.plugin.kit.archive.LogArchiveSettings;
import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.kit.standby.ReplayLimit;
import io.upm.plugin.kit.standby.Upstream;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.Instance;
import io.upm.spi.store.ObjectStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Supplies a running standby with the WAL of another set's archive. The server's {@link
 * #RESTORE_COMMAND} names the file that it needs, and takes it if it is there. So this needs no
 * session, which a server may refuse until it has replayed more. Like a {@link WalReplayPath}, it
 * supplies only files of the source's current history. With a limit, they pass a {@link WalGate}.
 */
public final class WalFeed {
  /** It runs in the data directory. */
  public static final String RESTORE_COMMAND =
      ": >../standby-wal/wanted/%f; test -e ../standby-wal/fetched/%f && mv ../standby-wal/fetched/%f %p";

  static final int PREFETCH_FILES = 4;
  private static final long MAX_RECORD_BYTES = 1L << 30;

  /** A server keeps asking for an incomplete file, but may also have lost one in a crash. */
  private static final Duration REDELIVERY_INTERVAL = Duration.ofMinutes(1);

  /** After a failover, the new primary first archives what the old one had left. */
  private static final Duration GAP_CONFIRMATION = Duration.ofSeconds(15);

  private final AgentContext agent;
  private final Path folder;
  private final LocalWal local;
  private final long segmentBytes;
  private final Map<String, Instant> delivered = new HashMap<>();
  private Optional<TimelineHistory> history = Optional.empty();
  private Optional<ReplayLimit> limit = Optional.empty();
  private Optional<WalGate> gate = Optional.empty();
  private long wantedSegment = -1;
  private String missing = "";
  private Instant lastGapCheck = Instant.EPOCH;
  private boolean isGap;

  /**
   * The result of a round.
   *
   * @param hasNews whether the server has files to take, or more may be due
   * @param gap the missing file, if the archive has later ones
   */
  public record Supply(boolean hasNews, boolean isDiverged, Optional<String> gap) {
    public static final Supply NOTHING = new Supply(false, false, Optional.empty());
  }

  public WalFeed(Instance instance, AgentContext agent) throws IOException {
    this.agent = agent;
    this.folder = folderOf(instance);
    this.local = new LocalWal(PostgresLayout.of(instance).data());
    this.segmentBytes = local.segmentBytes();
    createFolders(instance);
    Directories.deleteAll(folder.resolve("held"), "");
  }

  private static void createFolders(Instance instance) throws IOException {
    OwnerOnly.directory(folderOf(instance).resolve("wanted"));
    OwnerOnly.directory(folderOf(instance).resolve("held"));
    OwnerOnly.directory(folderOf(instance).resolve("fetched"));
  }

  /** Leaves the folders of {@link #RESTORE_COMMAND} empty. */
  public static void clear(Instance instance) throws IOException {
    createFolders(instance);
    Directories.deleteAll(folderOf(instance).resolve("fetched"), "");
    Directories.deleteAll(folderOf(instance).resolve("wanted"), "");
    Directories.deleteAll(folderOf(instance).resolve("held"), "");
  }

  private static Path folderOf(Instance instance) {
    return instance.layout().data().resolve("standby-wal");
  }

  /** Returns the latest timeline of which the server has any WAL. */
  public long timeline() {
    return LocalWal.timeline(local.segments().getLast());
  }

  /** Sets the limit, and takes back the supplied files if it is stricter than the last one. */
  public void limitTo(Optional<ReplayLimit> next) throws IOException {
    if (next.isEmpty() && limit.isPresent()) {
      gate = Optional.empty();
      Directories.deleteAll(folder.resolve("held"), "");
    } else if (next.isPresent()
        && limit.stream().allMatch(last -> last.time().isAfter(next.get().time()))) {
      gate = Optional.empty();
      delivered.clear();
      for (Path file : fetchedFiles()) {
        Files.deleteIfExists(file);
      }
    }
    limit = next;
    gate.ifPresent(open -> open.advanceTo(next.orElseThrow()));
  }

  /** Whether the next commit after this position is known to be beyond the limit. */
  public boolean isAtLimit(long replayed) {
    return replayedDueWal(replayed).filter(DueWal::hasFoundLaterCommit).isPresent();
  }

  /** Whether the WAL that is held back shows that no transaction before this one is left. */
  public boolean hasEndOfAllBefore(long xid, long replayed) {
    return replayedDueWal(replayed).filter(due -> due.hasEndOfAllBefore(xid)).isPresent();
  }

  private Optional<DueWal> replayedDueWal(long replayed) {
    return gate.map(WalGate::due).filter(due -> due.end() <= replayed);
  }

  /**
   * Downloads the next few files.
   *
   * @param replayed the server's position, if it could be read
   */
  public Supply supply(Upstream source, ObjectStore store, OptionalLong replayed)
      throws IOException {
    var archive = new WalArchive(source.folder(), ArchiveGeneration.of(local.data()), store);
    long timeline = timeline();
    updateHistory(archive, timeline);
    Optional<TimelineHistory> later = history.filter(one -> one.timeline() > timeline);
    if (later.isPresent()
        && later
            .get()
            .forkFrom(timeline)
            .filter(fork -> fork.lsn() >= replayed.orElse(0))
            .isEmpty()) {
      return new Supply(/* hasNews= */ false, /* isDiverged= */ true, Optional.empty());
    }
    long wanted = readWantedSegment();
    long first = replayed.isPresent() ? replayed.getAsLong() / segmentBytes : wanted;
    if (first < 0) {
      return Supply.NOTHING;
    }
    long alreadyRead = Math.clamp(wanted - first, 0, MAX_RECORD_BYTES / segmentBytes);
    var path =
        new WalReplayPath(
            new BasePoint(
                ArchiveGeneration.of(local.data()),
                timeline,
                first * segmentBytes,
                Instant.EPOCH,
                segmentBytes),
            history,
            alreadyRead + PREFETCH_FILES,
            Optional.empty());
    // A server that is beyond the fork would no longer start with the later history.
    boolean mayLeaveTimeline =
        later.isEmpty()
            || replayed.isPresent()
            || local.end() <= later.get().forkFrom(timeline).orElseThrow().lsn();
    WalGate.Download download =
        (name, target) ->
            (mayLeaveTimeline || LocalWal.timeline(name) <= timeline)
                && download(name, archive, source, target);
    Optional<String> lacking =
        limit.isPresent()
            ? supplyDue(path, replayed.orElse(path.base().lsn()), alreadyRead, download)
            : supplyWhole(path, path.files(), alreadyRead, download);
    return new Supply(
        hasFetched()
            || (lacking.isEmpty() && gate.filter(open -> open.due().needsMore()).isPresent()),
        /* isDiverged= */ false,
        lacking.flatMap(name -> confirmedGap(name, archive)));
  }

  /** Supplies the first files of a path, and returns the one that the archive lacks. */
  private Optional<String> supplyWhole(
      WalReplayPath path, long files, long alreadyRead, WalGate.Download download)
      throws IOException {
    discardOthers(path);
    for (long index = 0; index < files; index++) {
      String name = path.name(index);
      Path held = folder.resolve("held").resolve(name);
      if (isSupplied(name)) {
        continue;
      }
      if (Files.exists(held) || download.copy(name, held)) {
        deliver(held, name);
        delivered.put(name, agent.clock().instant());
      } else if (index >= alreadyRead) {
        return Optional.of(name);
      }
    }
    return Optional.empty();
  }

  private Optional<String> supplyDue(
      WalReplayPath path, long position, long alreadyRead, WalGate.Download download)
      throws IOException {
    WalGate open =
        gate.filter(one -> one.due().position() >= position)
            .orElseGet(() ->
                new WalGate(folder.resolve("held"), position, segmentBytes, limit.orElseThrow()));
    gate = Optional.of(open);
    Optional<String> unread = open.readAhead(path, download);
    long whole = open.end() / segmentBytes - position / segmentBytes;
    Optional<String> lacking =
        supplyWhole(path, Math.min(whole, path.files()), alreadyRead, download);
    if (lacking.isPresent()
        || open.end() <= position
        || whole >= path.files()
        || open.end() % segmentBytes == 0) {
      return lacking.or(() -> unread);
    }
    String last = path.name(whole);
    if (!open.hold(last, download)) {
      return Optional.of(last);
    }
    // The file replaces the server's own, which may be longer.
    String name = open.nameOfDuePart(history, timeline());
    if (!open.isDuePartIn(folder.resolve("fetched").resolve(name), last)
        && !open.isDuePartIn(local.file(name), last)) {
      open.copyDuePart(last, folder.resolve("due"));
      deliver(folder.resolve("due"), name);
    }
    return unread;
  }

  private void deliver(Path file, String name) throws IOException {
    installHistory(LocalWal.timeline(name));
    Files.move(file, folder.resolve("fetched").resolve(name), StandardCopyOption.ATOMIC_MOVE);
  }

  private void updateHistory(WalArchive archive, long timeline) throws IOException {
    if (history.filter(known -> known.timeline() >= timeline).isEmpty()) {
      history = local.history(timeline);
    }
    archive
        .primaryHistoryAfter(history.map(TimelineHistory::timeline).orElse(timeline))
        .ifPresent(newer -> {
          history = Optional.of(newer);
          // It may have read beyond the fork.
          gate = Optional.empty();
        });
  }

  /**
   * The replay position stays before a record that spans several files, so the server's requests
   * count too.
   */
  private long readWantedSegment() throws IOException {
    wantedSegment =
        Directories.deleteAll(folder.resolve("wanted"), "").stream()
            .filter(name -> name.matches(LocalWal.SEGMENT))
            .mapToLong(name -> LocalWal.number(name, segmentBytes))
            .max()
            .orElse(wantedSegment);
    return wantedSegment;
  }

  private void discardOthers(WalReplayPath path) throws IOException {
    var needed = new HashSet<String>();
    path.names().forEach(needed::add);
    gate.ifPresent(open -> needed.add(open.nameOfDuePart(history, timeline())));
    delivered
        .entrySet()
        .removeIf(entry ->
            !needed.contains(entry.getKey())
                || entry.getValue().plus(REDELIVERY_INTERVAL).isBefore(agent.clock().instant()));
    for (Path file : fetchedFiles()) {
      if (!needed.contains(file.getFileName().toString())) {
        Files.deleteIfExists(file);
      }
    }
  }

  private boolean isSupplied(String name) {
    return delivered.containsKey(name) || Files.exists(folder.resolve("fetched").resolve(name));
  }

  /**
   * A unit that was down while its set handed over finds the rest of the old timeline in its own
   * archive.
   */
  private boolean download(String name, WalArchive archive, Upstream source, Path target)
      throws IOException {
    WalArchive holder = archive;
    if (!archive.hasOne(name)
        && history.filter(one -> one.timeline() > LocalWal.timeline(name)).isPresent()) {
      LogArchiveSettings own = ArchiveSettings.of(source.instance());
      holder =
          new WalArchive(
              own.backupLocation(), ArchiveGeneration.of(local.data()), own.store(agent));
    }
    if (!holder.hasOne(name)) {
      return false;
    }
    Path partial = folder.resolve("downloading");
    Files.deleteIfExists(partial);
    FoundBackup file = holder.file(name, source.context());
    file.getFile(file.manifest().objects().getFirst().key(), partial, _ -> {});
    Files.move(partial, target, StandardCopyOption.ATOMIC_MOVE);
    return true;
  }

  /**
   * The server finds a timeline only if each lower number has a history file, so the highest is
   * written first. It gets no history without WAL, because a promotion would name it as the parent.
   */
  private void installHistory(long target) throws IOException {
    for (long number = target; number > timeline(); number--) {
      TimelineHistory newest = history.orElseThrow();
      TimelineHistory one =
          number == newest.timeline()
              ? newest
              : newest
                  .ofAncestor(number)
                  .orElse(new TimelineHistory(number, TimelineHistory.SKIPPED_TIMELINE + "\n"));
      if (!local.history(number).map(TimelineHistory::forks).equals(Optional.of(one.forks()))) {
        Directories.write(local.file(one.name()), one.text());
      }
    }
  }

  private Optional<String> confirmedGap(String name, WalArchive archive) {
    Instant now = agent.clock().instant();
    if (!name.equals(missing)) {
      missing = name;
      lastGapCheck = now;
      isGap = false;
    }
    // This takes two listings, so a standby that only waits for the next file checks rarely.
    if (isGap || Duration.between(lastGapCheck, now).abs().compareTo(GAP_CONFIRMATION) > 0) {
      // The file may have been archived since the listing.
      isGap = archive.newestFile().compareTo(name) > 0 && !archive.has(name);
      lastGapCheck = now;
    }
    return Optional.of(name).filter(_ -> isGap);
  }

  private boolean hasFetched() throws IOException {
    return !fetchedFiles().isEmpty();
  }

  private List<Path> fetchedFiles() throws IOException {
    try (Stream<Path> files = Files.list(folder.resolve("fetched"))) {
      return files.toList();
    }
  }
}
