package io.upm.plugin.postgresql.archive;

import io.upm.plugin.kit.archive.LogArchiveSettings;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.standby.SetHistories;
import io.upm.records.catalog.ArchiveReport;
import io.upm.records.catalog.ArchiveReport.Gap;
import io.upm.records.standby.SetHistory;
import io.upm.spi.action.ActionContext;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.store.ObjectStore;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks on a primary that the newest base backup and the WAL archive can restore the current
 * state, and finds where the recovery window starts and has gaps.
 */
record ArchiveAudit(LogArchiveSettings settings, AgentContext agent, KnownBaseBackups known) {
  private static final String NOT_RESTORABLE =
      "the current state can't be restored, because %s. To fix this, %s";
  private static final String BACK_UP = "take a physical-backup";

  /**
   * What an audit has found.
   *
   * @param advice what is wrong and what to do, or an empty string
   * @param earlierGaps see {@link RecordedGaps#read}
   */
  record Result(
      String advice, List<Gap> earlierGaps, boolean hasBaseBackup, ArchiveReport.Start start) {}

  Result run(ReadyWal ready) {
    ReleasedWal released = ReleasedWal.of(ready);
    String generation = ArchiveGeneration.of(ready.data());
    ObjectStore store = settings.store(agent);
    Place setLocation = settings.backupLocation(store);
    SetHistory history = new SetHistories(store, settings.mountedSecret(agent)).read(setLocation);
    List<BaseBackups.Entry> backups = known.list(history, store);
    ArchiveReport.Start start = startOf(backups, history);
    Optional<BaseBackups.Entry> newest =
        history.crossesFolders() || !known.hasManifests()
            ? backups.reversed().stream()
                .filter(backup -> backup.point().generation().equals(generation))
                .findFirst()
            : BaseBackups.of(setLocation, generation, store).findFirst();
    if (newest.isEmpty()) {
      return new Result(
          NOT_RESTORABLE.formatted(
              setLocation + " has no base backup of this data",
              BACK_UP + ", or wait if one is in progress"),
          findGaps(history, backups, store),
          /* hasBaseBackup= */ false,
          start);
    }
    var archive = new WalHistory(history, generation, store);
    WalReplayPath replayPath = archive.replayPath(newest.get().point());
    Optional<String> gap =
        replayPath
            .gap()
            .map(ArchiveAudit::adviceForGap)
            .or(() -> released.missingAfter(replayPath).map(ArchiveAudit::adviceForEarlyEnd));
    RecordedGaps gaps = new WalArchive(setLocation, generation, store).recordedGaps();
    if (!history.endsInOtherSet()) {
      // Otherwise the archive hasn't reached the newest backup, and earlier WAL may still arrive.
      if (gap.isPresent() || replayPath.files() > 0) {
        checkEarlierBackups(history, backups, store);
      }
      checkSwitchovers(history, backups, store);
      if (gap.isPresent()) {
        gaps.mark(newest.get());
      } else {
        gaps.unmark(newest.get());
      }
    }
    String advice =
        gap.or(() ->
                missingKey(newest.get(), archive.keyIds(replayPath))
                    .map(ArchiveAudit::adviceForKey))
            .orElse("");
    return new Result(advice, findGaps(history, backups, store), /* hasBaseBackup= */ true, start);
  }

  private static ArchiveReport.Start startOf(List<BaseBackups.Entry> backups, SetHistory history) {
    return backups.stream()
        .findFirst()
        .map(oldest ->
            ArchiveReport.Start.of(
                oldest.point().time(), oldest.place().parent().toString(), history))
        .orElse(ArchiveReport.Start.NONE);
  }

  /** Either set's retention may delete the WAL between the backups around a switchover. */
  private static void checkSwitchovers(
      SetHistory history, List<BaseBackups.Entry> backups, ObjectStore store) {
    for (int index = 1; history.crossesFolders() && index < backups.size(); index++) {
      BaseBackups.Entry earlier = backups.get(index - 1);
      BasePoint next = backups.get(index).point();
      if (earlier.point().generation().equals(next.generation())
          && !history.termAt(earlier.point().time()).includes(next.time())) {
        RecordedGaps gaps = recordedGaps(history.set(), next.generation(), store);
        if (new WalHistory(history, next.generation(), store).connects(earlier.point(), next)) {
          gaps.unmark(earlier);
        } else {
          gaps.mark(earlier);
        }
      }
    }
  }

  /**
   * Checks the WAL between neighbouring backups once, because no audit runs while archiving is off.
   * It withdraws no mark, since an audit may have had another reason for it than a missing file.
   */
  private void checkEarlierBackups(
      SetHistory history, List<BaseBackups.Entry> backups, ObjectStore store) {
    var archives = new HashMap<String, WalHistory>();
    for (int index = 1; index < backups.size(); index++) {
      BaseBackups.Entry earlier = backups.get(index - 1);
      BasePoint next = backups.get(index).point();
      if (earlier.point().generation().equals(next.generation()) && !known.isWalChecked(earlier)) {
        WalHistory archive =
            archives.computeIfAbsent(
                next.generation(), generation -> new WalHistory(history, generation, store));
        if (!archive.connects(earlier.point(), next)) {
          recordedGaps(history.set(), next.generation(), store).mark(earlier);
        }
        known.setWalChecked(earlier);
      }
    }
  }

  /** Returns the recorded gaps, and the time from each generation's end to the next backup. */
  private static List<Gap> findGaps(
      SetHistory history, List<BaseBackups.Entry> backups, ObjectStore store) {
    var gaps = new LinkedHashSet<Gap>();
    for (int index = 0; index < backups.size(); index++) {
      BasePoint last = backups.get(index).point();
      Optional<BasePoint> next =
          backups.stream().skip(index + 1L).findFirst().map(BaseBackups.Entry::point);
      if (next.filter(point -> point.generation().equals(last.generation())).isPresent()) {
        continue;
      }
      for (String folder : history.folders()) {
        gaps.addAll(recordedGaps(folder, last.generation(), store).read(backups.stream()));
      }
      var archive = new WalArchive(backups.get(index).place().parent(), last.generation(), store);
      next.ifPresent(
          point -> gaps.add(new Gap(archive.endTime().orElse(last.time()), point.time())));
    }
    return List.copyOf(gaps);
  }

  private static RecordedGaps recordedGaps(String folder, String generation, ObjectStore store) {
    return new WalArchive(SetHistories.placeOf(folder), generation, store).recordedGaps();
  }

  /**
   * If no WAL is encrypted, only the backup's Secret needs a key, and that Secret isn't mounted.
   */
  private Optional<String> missingKey(BaseBackups.Entry base, Set<String> walKeys) {
    if (walKeys.isEmpty() && settings.encoding(agent).keyId().isEmpty()) {
      return Optional.empty();
    }
    var needed = new TreeSet<>(walKeys);
    needed.add(base.manifest().keyId());
    ActionContext secret = settings.mountedSecret(agent);
    return needed.stream()
        .filter(id -> !id.isEmpty() && Place.decryptionKey(id, secret).isEmpty())
        .findFirst();
  }

  private static String adviceForGap(String gap) {
    return NOT_RESTORABLE.formatted(
        gap,
        gap.endsWith(WalArchive.UNKNOWN_TIMELINE)
            ? "do a switchover, and then take a physical-backup"
            : BACK_UP);
  }

  private static String adviceForEarlyEnd(String missing) {
    return NOT_RESTORABLE.formatted(
        missing,
        "run ALTER SYSTEM RESET for archive_command or archive_library if one is"
            + " set, and SELECT pg_reload_conf(); then "
            + BACK_UP);
  }

  private static String adviceForKey(String id) {
    return NOT_RESTORABLE.formatted(
        ("the newest base backup or its WAL is encrypted with key %s, which is not"
                + " in the Secret")
            .formatted(id),
        "add that key as %s, or %s".formatted(Place.PREVIOUS_KEYS, BACK_UP));
  }
}
