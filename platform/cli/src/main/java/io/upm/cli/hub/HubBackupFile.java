package io.upm.cli.hub;

import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.zip.GZIPInputStream;

/** A backup of the hub's data on this machine. */
final class HubBackupFile {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss").withZone(ZoneOffset.UTC);

  private HubBackupFile() {}

  static String nameFor(String prefix) {
    return "%s-%s.db.gz".formatted(prefix, TIME.format(Instant.now()));
  }

  /** Refuses a path at which no new file can be written. */
  static void requireNew(Path file) {
    if (Files.exists(file)) {
      throw new CliException(ExitCodes.USAGE, "%s already exists. Name a new file".formatted(file));
    }
    Path folder = folderOf(file);
    if (!Files.isDirectory(folder) || !Files.isWritable(folder)) {
      throw new CliException(
          ExitCodes.USAGE,
          "%s can't be written: %s is not a writable folder".formatted(file, folder));
    }
  }

  /**
   * Takes a backup, and returns whether that has succeeded. Only its owner can read the file, and
   * it gets its name only when it is complete.
   */
  static boolean write(HubDataPod pod, Path file) throws IOException, InterruptedException {
    Path draft = Files.createTempFile(folderOf(file), ".upm-hub", ".part");
    try (FileChannel channel = FileChannel.open(draft, StandardOpenOption.WRITE)) {
      if (!pod.run(
          List.of("backup"), InputStream.nullInputStream(), Channels.newOutputStream(channel))) {
        return false;
      }
      channel.force(/* metaData= */ true);
      if (!isComplete(draft)) {
        throw new CliException(ExitCodes.FAILURE, "the backup arrived incomplete. Try again");
      }
      Files.move(draft, file);
      return true;
    } finally {
      Files.deleteIfExists(draft);
    }
  }

  /** Checks the file's length and checksum. */
  static boolean isComplete(Path file) {
    try (InputStream bytes = Files.newInputStream(file);
        var content = new GZIPInputStream(bytes)) {
      return content.transferTo(OutputStream.nullOutputStream()) > 0;
    } catch (IOException e) {
      return false;
    }
  }

  private static Path folderOf(Path file) {
    return file.toAbsolutePath().resolve("..").normalize();
  }
}
