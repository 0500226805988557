package io.upm.plugin.zookeeper.engine;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * How much of a member's snapshots and transaction logs can be loaded. The check is stricter than a
 * server, which silently skips missing transactions.
 *
 * @param snapshot the latest one with a correct checksum
 * @param logs for each log that the snapshot needs, the number of bytes that are intact
 * @param lastZxid the last transaction that follows the snapshot without a gap
 * @param largestTransaction in bytes
 * @param damage the first fault that was found; a write that a crash interrupted doesn't count
 */
public record ZookeeperDataCheck(
    Optional<Path> snapshot,
    Map<Path, Long> logs,
    long lastZxid,
    int largestTransaction,
    Optional<String> damage) {
  public ZookeeperDataCheck {
    logs = Map.copyOf(logs);
  }

  /** Reads the files, which no server may write meanwhile. It needs little memory. */
  public static ZookeeperDataCheck of(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return withoutSnapshot(Optional.empty());
    }
    var files = new ZookeeperDataFiles(folder);
    Optional<String> damage = Optional.empty();
    var scan = new TransactionScan();
    for (Map.Entry<Long, Path> snapshot : files.completeSnapshots().reversed().entrySet()) {
      if (ZookeeperDataFiles.hasCorrectChecksum(snapshot.getValue())) {
        List<Path> logs = files.logsAfter(snapshot.getKey());
        scan.read(snapshot.getKey(), logs);
        return new ZookeeperDataCheck(
            Optional.of(snapshot.getValue()),
            scan.intactBytes(),
            scan.lastZxid(),
            scan.largestTransaction(),
            damage.or(scan::damage));
      }
      scan.mustReach(snapshot.getKey());
      damage = damage.or(() -> Optional.of(ZookeeperDataFiles.wrongChecksum(snapshot.getValue())));
    }
    if (damage.isEmpty() && !files.logsAfter(0).isEmpty()) {
      damage = Optional.of("there are transaction logs, but no complete snapshot");
    }
    return withoutSnapshot(damage);
  }

  private static ZookeeperDataCheck withoutSnapshot(Optional<String> damage) {
    return new ZookeeperDataCheck(Optional.empty(), Map.of(), 0, 0, damage);
  }

  /** The last zxid in ZooKeeper's notation. */
  public String position() {
    return "0x" + Long.toHexString(lastZxid);
  }

  /** Fills an empty folder with the intact part, and leaves the original files as they are. */
  public void copyIntactPart(Path target) throws IOException {
    if (snapshot.isPresent()) {
      Files.createLink(target.resolve(snapshot.get().getFileName()), snapshot.get());
    }
    for (Map.Entry<Path, Long> log : logs.entrySet()) {
      Path copy = Files.copy(log.getKey(), target.resolve(log.getKey().getFileName()));
      try (FileChannel file = FileChannel.open(copy, StandardOpenOption.WRITE)) {
        file.truncate(log.getValue());
      }
    }
  }
}
