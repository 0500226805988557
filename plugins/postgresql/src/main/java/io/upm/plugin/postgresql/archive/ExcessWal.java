package io.upm.plugin.postgresql.archive;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.postgresql.wal.WalRecords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;

/**
 * The commits beyond a standby's target that were in {@code pg_wal} before that target was set. A
 * promotion would replay them. The server may have read them already, so they are erased before its
 * next start.
 */
public record ExcessWal(Path data) {
  private static final String FAILED = "the WAL beyond the standby's target can't be removed";

  /** Returns where the WAL must end, if it has a commit after the time that isn't replayed yet. */
  public OptionalLong find(long replayed, Instant time) {
    return FileWork.get(
        FAILED,
        () -> {
          var local = new LocalWal(data);
          long segmentBytes = local.segmentBytes();
          var files = new HashMap<Long, Path>();
          // The highest timeline comes last.
          local
              .writtenSegments()
              .forEach(name -> files.put(LocalWal.number(name, segmentBytes), local.file(name)));
          var due = new DueWal(replayed, segmentBytes, time);
          while (due.needsMore() && files.get(due.position() / segmentBytes) instanceof Path file) {
            due.read(file);
          }
          return due.hasFoundLaterCommit() ? OptionalLong.of(due.end()) : OptionalLong.empty();
        });
  }

  public void eraseAtNextStart(long from) {
    FileWork.run(FAILED, () -> Directories.write(request(), BasePoint.formatLsn(from)));
  }

  /** Withdraws the request, because the server's WAL will grow beyond that position. */
  public void keep() {
    FileWork.run(FAILED, () -> Files.deleteIfExists(request()));
  }

  /**
   * Does what was requested, but keeps the WAL that the stopped server's data files depend on.
   *
   * @param control the output of {@code pg_controldata}
   */
  public void eraseIfRequested(Map<String, String> control) {
    if (Files.exists(request())) {
      long needed =
          BasePoint.lsn(Objects.requireNonNull(control.get("Minimum recovery ending location")));
      FileWork.run(
          FAILED, () -> erase(Math.max(needed, BasePoint.lsn(Files.readString(request())))));
    }
  }

  private void erase(long from) throws IOException {
    var local = new LocalWal(data);
    long segmentBytes = local.segmentBytes();
    for (String name : local.segments().reversed()) {
      long offset = from - LocalWal.number(name, segmentBytes) * segmentBytes;
      if (offset >= segmentBytes) {
        continue;
      }
      Directories.deleteAll(local.file("archive_status"), name);
      if (offset <= 0) {
        Files.delete(local.file(name));
      } else {
        WalRecords.eraseFrom(local.file(name), offset);
        Directories.flush(local.file(name));
      }
    }
    Directories.flush(local.file(""));
    Files.delete(request());
    Directories.flush(data);
  }

  private Path request() {
    return data.resolve("upm.wal-end");
  }
}
