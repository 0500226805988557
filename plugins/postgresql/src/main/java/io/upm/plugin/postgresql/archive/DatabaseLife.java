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
 * Names the history that a data directory belongs to. Each life writes WAL files of the same names,
 * so each has an archive of its own. initdb and pg_upgrade begin one by a new system identifier. A
 * restore keeps that, so it leaves a note, which replicas get with their copy.
 */
public final class DatabaseLife {
  public static final String NOTE = "upm.life";
  static final String CONTROL = "global/pg_control";

  private static final String UNREADABLE = "the data directory can't be read";

  private DatabaseLife() {}

  public static String of(Path data) {
    return of(data, FileWork.get(UNREADABLE, () -> identifier(data)));
  }

  static String of(Path data, long systemIdentifier) {
    Path note = data.resolve(NOTE);
    return name(
        systemIdentifier,
        FileWork.get(UNREADABLE, () -> Files.exists(note) ? Files.readString(note) : ""));
  }

  /** The name for a system identifier and the content of {@link #NOTE}, which may be empty. */
  public static String name(long systemIdentifier, String note) {
    return Long.toUnsignedString(systemIdentifier) + (note.isBlank() ? "" : "-" + note.strip());
  }

  /** Begins another one, in data that nobody uses yet. */
  public static void begin(Path data) throws IOException {
    Directories.write(data.resolve(NOTE), UUID.randomUUID().toString().substring(0, 8) + "\n");
  }

  /** The first field of ControlFileData in pg_control.h, in every series. */
  private static long identifier(Path data) throws IOException {
    try (InputStream control = Files.newInputStream(data.resolve(CONTROL))) {
      byte[] first = control.readNBytes(Long.BYTES);
      if (first.length < Long.BYTES) {
        throw new IOException("pg_control is empty");
      }
      return ByteBuffer.wrap(first).order(ByteOrder.nativeOrder()).getLong();
    }
  }
}
