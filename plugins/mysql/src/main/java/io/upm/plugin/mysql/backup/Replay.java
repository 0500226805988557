package io.upm.plugin.mysql.backup;

import io.upm.plugin.kit.backup.FoundBackup;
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
final class Replay {
  private final PrivateServer server;
  private final Path directory;
  private final LongConsumer progress;
  private long done;

  /**
   * @param directory the directory for temporary files
   * @param progress receives the number of bytes replayed so far
   */
  Replay(PrivateServer server, Path directory, LongConsumer progress) {
    this.server = server;
    this.directory = directory;
    this.progress = progress;
  }

  /**
   * Replays the logs.
   *
   * @return the server's GTID set, which is verified to be exactly the expected one
   */
  GtidSet run(BinlogHistory history) throws IOException {
    server.admitAccounts();
    for (FoundBackup link : history.whole()) {
      for (StoredObject object : link.manifest().objects()) {
        feed(link, object, List.of());
      }
    }
    GtidSet wanted = history.route().beforeCut();
    if (history.cut().isPresent()) {
      wanted = cut(history.cut().get(), history.until(), wanted);
    }
    GtidSet found = server.executed();
    if (!found.equals(wanted)) {
      throw PluginException.user(
          "replaying the archived binary logs gave the transactions %s instead of %s"
              .formatted(found, wanted));
    }
    return found;
  }

  private GtidSet cut(FoundBackup link, Until until, GtidSet before) throws IOException {
    GtidSet there = before;
    for (StoredObject object : link.manifest().objects()) {
      var cut = new Cut(until, there);
      look(link, object, cut);
      GtidSet wanted = cut.wanted();
      if (!wanted.isEmpty()) {
        feed(link, object, List.of("--include-gtids=" + wanted));
      }
      there = there.plus(wanted);
      if (cut.ended()) {
        break;
      }
    }
    return there;
  }

  private void look(FoundBackup link, StoredObject object, Cut cut) throws IOException {
    Path file = directory.resolve("binlog");
    link.getFile(object.key(), file, bytes -> {});
    LogScan.read(file, cut);
    Files.delete(file);
  }

  private void feed(FoundBackup link, StoredObject object, List<String> only) {
    var command =
        new ArrayList<>(List.of("mysqlbinlog", "--no-defaults", "--verify-binlog-checksum"));
    command.addAll(only);
    command.add("-");
    long before = done;
    link.get(
        object.key(),
        Feed.through(new ProcessSpec(command, Map.of(), directory), server.client()),
        bytes -> progress.accept(before + bytes));
    done += object.bytes();
  }
}
