package io.upm.plugin.postgresql.archive;

import io.upm.plugin.kit.archive.LogArchiveSettings;
import io.upm.plugin.kit.backup.Place;
import io.upm.records.catalog.ArchiveReport.Gap;
import io.upm.spi.action.ActionContext;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.store.ObjectStore;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks on a primary that the newest base backup and the WAL archive can restore the current
 * state.
 */
record ArchiveAudit(LogArchiveSettings settings, AgentContext agent) {
  private static final String NOT_RESTORABLE =
      "the current state can't be restored, because %s. To fix this, %s";
  private static final String BACK_UP = "take a physical-backup";

  /**
   * What an audit has found.
   *
   * @param advice what is wrong and what to do, or an empty string
   * @param earlierGaps see {@link RecordedGaps#read}
   */
  record Result(String advice, List<Gap> earlierGaps, boolean hasBaseBackup) {}

  Result run(ReadyWal ready) {
    ReleasedWal released = ReleasedWal.of(ready);
    String generation = ArchiveGeneration.of(ready.data());
    ObjectStore store = settings.store(agent);
    Place setLocation = settings.backupLocation(store);
    Optional<BaseBackups.Entry> newest = BaseBackups.of(setLocation, generation, store).findFirst();
    if (newest.isEmpty()) {
      return new Result(
          NOT_RESTORABLE.formatted(setLocation + " has no base backup of this data", BACK_UP),
          /* earlierGaps= */ List.of(),
          /* hasBaseBackup= */ false);
    }
    var archive = new WalArchive(setLocation, generation, store);
    WalReplayPath replayPath = archive.replayPath(newest.get().point());
    Optional<String> gap =
        replayPath
            .gap()
            .map(ArchiveAudit::adviceForGap)
            .or(() -> released.missingAfter(replayPath).map(ArchiveAudit::adviceForEarlyEnd));
    RecordedGaps gaps = archive.recordedGaps();
    if (gap.isPresent()) {
      gaps.mark(newest.get());
    } else {
      gaps.unmark(newest.get());
    }
    String advice =
        gap.or(() ->
                missingKey(newest.get(), archive.keyIds(replayPath))
                    .map(ArchiveAudit::adviceForKey))
            .orElse("");
    return new Result(
        advice,
        gaps.read(BaseBackups.readable(setLocation, generation, store)),
        /* hasBaseBackup= */ true);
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
