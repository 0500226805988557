package io.upm.plugin.mysql.engine;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.volume.SnapshotCopy;
import io.upm.plugin.mysql.MysqlDataLayout;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessRunner;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;

/**
 * Takes the data directory out of a volume snapshot, and recovers it as from a crash. It reads only
 * the redo log and the last binary log, and copies nothing. The directory loses all files that
 * identify its original server, and everything else in the snapshot is deleted.
 */
public record SnapshotFiles(Instance instance, ProcessRunner processes) {
  private static final List<String> OWN_FILES =
      List.of(
          LastBinlog.IDENTITY,
          DirectoryId.FILE,
          RelaxedDurability.PERSISTED,
          RelaxedDurability.PERSISTED + ".backup",
          CrashMarker.MARKER);

  /** The server generates new keys and certificates. */
  private static final String KEYS = "*.pem";

  /** Whether the volume still has a snapshot's data. */
  public boolean exist() {
    return new SnapshotCopy(instance).find(MysqlDataLayout.of(instance).server()).isPresent();
  }

  /**
   * Returns the recovered server.
   *
   * @param newData where the data directory is moved to
   * @param staging the working directory, which keeps the original's last binary log
   */
  public PrivateServer recover(Path newData, Path staging) throws IOException {
    MysqlDataLayout layout = MysqlDataLayout.of(instance);
    var copy = new SnapshotCopy(instance);
    Files.move(copy.require(layout.server()), newData, StandardCopyOption.ATOMIC_MOVE);
    Path index = Files.createDirectory(logFolder(staging)).resolve(LastBinlog.INDEX);
    Optional<Path> logs = copy.find(layout.binaryLogs());
    if (logs.isPresent()) {
      takeLastLog(logs.get(), index);
    }
    copy.discard();
    deleteIdentity(newData);
    Initialization.prepareDirectories(layout);
    return PrivateServer.openRecovering(
        instance, processes, newData, index.resolveSibling("binlog"), staging);
  }

  /** Deletes the binary logs of a recovered server that has stopped. */
  public static void deleteLogs(Path staging) throws IOException {
    Directories.delete(logFolder(staging));
  }

  private static Path logFolder(Path staging) {
    return staging.resolve("snapshot-binlog");
  }

  /** All transactions of the earlier files are committed in InnoDB. */
  private static void takeLastLog(Path logs, Path newIndex) throws IOException {
    Path index = logs.resolve(LastBinlog.INDEX);
    // The server replaces its index by deleting it, and then renaming the new one.
    Optional<Path> last =
        LastBinlog.lastIn(
            Files.exists(index) ? index : logs.resolve(LastBinlog.INDEX + "_crash_safe"));
    if (last.isPresent()) {
      Path moved =
          Files.move(
              last.get(),
              newIndex.resolveSibling(last.get().getFileName()),
              StandardCopyOption.ATOMIC_MOVE);
      Files.writeString(newIndex, moved + "\n");
    }
  }

  private static void deleteIdentity(Path data) throws IOException {
    for (String name : OWN_FILES) {
      Files.deleteIfExists(data.resolve(name));
    }
    try (DirectoryStream<Path> keys = Files.newDirectoryStream(data, KEYS)) {
      for (Path key : keys) {
        Files.delete(key);
      }
    }
  }
}
