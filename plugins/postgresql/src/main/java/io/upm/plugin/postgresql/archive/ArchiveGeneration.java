package io.upm.plugin.postgresql.archive;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.FileWork;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;

/**
 * Names the WAL history that a data directory belongs to. Different generations write WAL files
 * with the same names, so each has its own archive. initdb and pg_upgrade start a generation with a
 * new system identifier. A restore keeps the identifier, so it writes a file with a restore id,
 * which standbys get with their clone.
 *
 * <p>Manifests and file names call a generation {@code life}.
 */
public final class ArchiveGeneration {
  public static final String RESTORE_ID_FILE = "upm.life";
  static final String CONTROL_FILE = "global/pg_control";

  /** It has the timeline and the restore id from before a detachment. */
  private static final String DETACHMENT_FILE = "upm.detachment";

  private static final String UNREADABLE = "the data directory can't be read";

  private ArchiveGeneration() {}

  public static String of(Path data) {
    return of(data, FileWork.get(UNREADABLE, () -> readSystemIdentifier(data)));
  }

  static String of(Path data, long systemIdentifier) {
    Path restoreId = data.resolve(RESTORE_ID_FILE);
    return name(
        systemIdentifier,
        FileWork.get(UNREADABLE, () -> Files.exists(restoreId) ? Files.readString(restoreId) : ""));
  }

  /**
   * Returns the name for a system identifier and the content of {@link #RESTORE_ID_FILE}, which may
   * be empty.
   */
  public static String name(long systemIdentifier, String restoreId) {
    return Long.toUnsignedString(systemIdentifier)
        + (restoreId.isBlank() ? "" : "-" + restoreId.strip());
  }

  /** Starts a new generation in a data directory that is not in use yet. */
  public static void startNew(Path data) throws IOException {
    Directories.write(
        data.resolve(RESTORE_ID_FILE), UUID.randomUUID().toString().substring(0, 8) + "\n");
    FastChecksums.choose(data);
  }

  /**
   * Starts a new generation for a standalone or detached server, which may be running. The name
   * still starts with that of the last restore, which the timeline history has too.
   */
  public static void branch(Path data) throws IOException {
    Path file = data.resolve(RESTORE_ID_FILE);
    String restore =
        Files.exists(file) ? Files.readString(file).strip().split("-", 2)[0] + "-" : "";
    Directories.write(file, restore + UUID.randomUUID().toString().substring(0, 8) + "\n");
  }

  /** Starts the generation of a detached standby, which can be undone until its promotion. */
  public static void detach(Path data) throws IOException {
    Path file = data.resolve(RESTORE_ID_FILE);
    Directories.write(
        data.resolve(DETACHMENT_FILE),
        newestTimeline(data) + " " + (Files.exists(file) ? Files.readString(file) : ""));
    branch(data);
  }

  /**
   * Returns to the source's generation if a crash has interrupted a detachment. A promotion starts
   * a timeline, so data on the same timeline is still the source's.
   */
  public static void undoUnfinishedDetachment(Path data) throws IOException {
    Path marker = data.resolve(DETACHMENT_FILE);
    if (Files.notExists(marker)) {
      return;
    }
    String[] before = Files.readString(marker).split(" ", 2);
    if (Long.parseLong(before[0]) == newestTimeline(data)) {
      if (before[1].isEmpty()) {
        Files.deleteIfExists(data.resolve(RESTORE_ID_FILE));
      } else {
        Directories.write(data.resolve(RESTORE_ID_FILE), before[1]);
      }
    }
    Files.delete(marker);
  }

  private static long newestTimeline(Path data) {
    return new LocalWal(data).segments().stream().mapToLong(LocalWal::timeline).max().orElse(0);
  }

  /**
   * Reads the first field of ControlFileData (pg_control.h), which is the same in every major
   * version.
   */
  private static long readSystemIdentifier(Path data) throws IOException {
    try (InputStream control = Files.newInputStream(data.resolve(CONTROL_FILE))) {
      byte[] first = control.readNBytes(Long.BYTES);
      if (first.length < Long.BYTES) {
        throw new IOException("pg_control is empty");
      }
      return ByteBuffer.wrap(first).order(ByteOrder.nativeOrder()).getLong();
    }
  }
}
