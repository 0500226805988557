package io.upm.plugin.postgresql.archive;

import java.util.List;
import java.util.Optional;

/**
 * The WAL that a primary considers archived. An archive without a gap can still end too early, for
 * example when an {@code archive_command} marks the files as done before the agent sees them.
 *
 * @param newestWritten the segment that the server has last written to, or an empty string
 * @param newestDone the newest segment that is marked as archived, or an empty string
 */
public record ReleasedWal(String newestWritten, String newestDone) {
  private static final ReleasedWal UNKNOWN = new ReleasedWal("", "");

  /**
   * Call this before listing the archive. While files are waiting to be archived, the result
   * reports nothing as missing.
   */
  public static ReleasedWal of(ReadyWal ready) {
    var local = new LocalWal(ready.data());
    List<String> written = local.writtenSegments();
    String done = local.newestDone();
    return written.isEmpty() || ready.isStandby() || !ready.names().isEmpty()
        ? UNKNOWN
        : new ReleasedWal(written.getLast(), done);
  }

  /**
   * Describes what is missing at the end of the archive, if the replay path ends before the
   * released WAL does.
   */
  public Optional<String> missingAfter(WalReplayPath replayPath) {
    String next = replayPath.nameAfterEnd(0);
    return next.compareTo(newestWritten) < 0 || next.compareTo(newestDone) <= 0
        ? Optional.of(
            "the server has released the WAL file %s without archiving it".formatted(next))
        : Optional.empty();
  }
}
