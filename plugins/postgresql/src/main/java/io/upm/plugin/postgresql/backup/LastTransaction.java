package io.upm.plugin.postgresql.backup;

import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.postgresql.archive.BasePoint;
import io.upm.plugin.postgresql.archive.UnarchivedWal;
import io.upm.plugin.postgresql.archive.WalHistory;
import io.upm.plugin.postgresql.archive.WalReplayPath;
import io.upm.plugin.postgresql.client.PostgresPrograms;
import io.upm.spi.action.ActionContext;
import io.upm.spi.instance.ProcessSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the last commit or abort record before a WAL position. It reads the segments backwards with
 * {@code pg_waldump}, and keeps two at a time, because a record may continue in the next segment.
 */
record LastTransaction(
    WalReplayPath replayPath, WalHistory archive, UnarchivedWal unarchived, ActionContext context) {
  /**
   * Filters in the shell, because a segment can have many thousands of records. Values are passed
   * as arguments.
   */
  private static final String LAST_RECORD =
      "\"$@\" 2>/dev/null | grep -aE 'desc: (COMMIT|ABORT)' | tail -n 1 | cut -c 1-200";

  private static final Pattern POSITION = Pattern.compile("lsn: (\\p{XDigit}+/\\p{XDigit}+)");

  /**
   * Returns where that record starts, or empty if no transaction ended after the backup.
   *
   * @param folder an empty folder for the segments
   */
  OptionalLong before(long end, Path folder) throws IOException {
    long bytes = replayPath.base().segmentBytes();
    long first = replayPath.base().lsn() / bytes;
    for (long segment = (end - 1) / bytes;
        segment >= first && end > replayPath.base().lsn();
        segment--) {
      fetch(segment - first, file(segment, folder));
      Files.deleteIfExists(file(segment + 2, folder));
      OptionalLong found =
          scan(
              folder,
              Math.max(replayPath.base().lsn(), segment * bytes),
              Math.min(end, (segment + 2) * bytes));
      if (found.isPresent()) {
        return found;
      }
    }
    return OptionalLong.empty();
  }

  /** {@code pg_waldump} follows no timeline switch, so all files are named for timeline 1. */
  private Path file(long segment, Path folder) {
    return folder.resolve(WalReplayPath.segmentName(1, segment, replayPath.base().segmentBytes()));
  }

  private void fetch(long index, Path file) throws IOException {
    long beyondArchive = index - replayPath.files();
    if (beyondArchive < 0) {
      FoundBackup stored = archive.file(replayPath.name(index), context);
      stored.getFile(stored.manifest().objects().getFirst().key(), file, bytes -> {});
    } else if (beyondArchive < unarchived.files().size()) {
      Files.copy(unarchived.files().get((int) beyondArchive), file);
    }
  }

  private OptionalLong scan(Path folder, long from, long to) {
    ProcessSpec dump =
        PostgresPrograms.of(context.instance())
            .spec(
                "pg_waldump",
                List.of(
                    "--path=" + folder,
                    "--rmgr=Transaction",
                    "--start=" + BasePoint.formatLsn(from),
                    "--end=" + BasePoint.formatLsn(to)));
    var command = new ArrayList<>(List.of("bash", "-c", LAST_RECORD, "scan"));
    command.addAll(dump.command());
    var pipeline = new ProcessSpec(command, dump.environment(), dump.directory());
    Matcher position =
        POSITION.matcher(
            context.processes().run(pipeline, new byte[0], PrivateRecovery.UNLIMITED).output());
    return position.find()
        ? OptionalLong.of(BasePoint.lsn(position.group(1)))
        : OptionalLong.empty();
  }
}
