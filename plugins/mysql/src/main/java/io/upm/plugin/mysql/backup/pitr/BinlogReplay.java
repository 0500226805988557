package io.upm.plugin.mysql.backup.pitr;

import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.mysql.backup.PrivateServer;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.spi.PluginException;
import io.upm.spi.instance.ProcessSpec;
import io.upm.spi.store.Feed;
import io.upm.spi.store.StoredObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;

/**
 * Replays archived binary logs into a private server after a full backup. The logs are streamed
 * through {@code mysqlbinlog} and {@code mysql}. Only files that may contain the target are
 * downloaded first, and scanned for the transactions to include.
 */
public final class BinlogReplay {
  private final PrivateServer server;
  private final Path directory;
  private final LongConsumer progress;
  private long replayedBytes;

  /**
   * @param directory the directory for temporary files
   * @param progress receives the number of bytes replayed so far
   */
  public BinlogReplay(PrivateServer server, Path directory, LongConsumer progress) {
    this.server = server;
    this.directory = directory;
    this.progress = progress;
  }

  /**
   * Replays the logs.
   *
   * @return the server's GTID set, which is verified to be exactly the expected one
   */
  public GtidSet run(PointInTimePlan history) throws IOException {
    server.loadGrantTables();
    for (FoundBackup backup : history.whole()) {
      for (StoredObject object : backup.manifest().objects()) {
        replay(backup, object, List.of());
      }
    }
    GtidSet expected = history.route().gtidsBeforePartial();
    if (history.partial().isPresent()) {
      expected = replayUpToTarget(history.partial().get(), history.until(), expected);
    }
    GtidSet found = server.executed();
    if (!found.equals(expected)) {
      throw PluginException.user(
          "replaying the archived binary logs gave the transactions %s instead of %s"
              .formatted(found, expected));
    }
    return found;
  }

  private GtidSet replayUpToTarget(FoundBackup backup, BinlogRecoveryTarget until, GtidSet before)
      throws IOException {
    GtidSet restored = before;
    for (StoredObject object : backup.manifest().objects()) {
      var cut = new RecoveryStopPoint(until, restored);
      scan(backup, object, cut);
      GtidSet expected = cut.included();
      if (!expected.isEmpty()) {
        replay(backup, object, List.of("--include-gtids=" + expected));
      }
      restored = restored.plus(expected);
      if (cut.ended()) {
        break;
      }
    }
    return restored;
  }

  private void scan(FoundBackup backup, StoredObject object, RecoveryStopPoint cut)
      throws IOException {
    Path file = directory.resolve("binlog");
    backup.getFile(object.key(), file, bytes -> {});
    LogScan.read(file, cut);
    Files.delete(file);
  }

  private void replay(FoundBackup backup, StoredObject object, List<String> filter) {
    var command =
        new ArrayList<>(List.of("mysqlbinlog", "--no-defaults", "--verify-binlog-checksum"));
    command.addAll(filter);
    command.add("-");
    long before = replayedBytes;
    backup.get(
        object.key(),
        Feed.through(new ProcessSpec(command, Map.of(), directory), server.client()),
        bytes -> progress.accept(before + bytes));
    replayedBytes += object.bytes();
  }
}
