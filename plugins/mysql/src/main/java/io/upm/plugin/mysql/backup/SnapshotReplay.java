package io.upm.plugin.mysql.backup;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.volume.SnapshotCopy;
import io.upm.plugin.mysql.MysqlDataLayout;
import io.upm.plugin.mysql.backup.pitr.ArchivedBackup;
import io.upm.plugin.mysql.backup.pitr.PointInTimePlan;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.engine.PrivateServer;
import io.upm.plugin.mysql.engine.SnapshotFiles;
import io.upm.plugin.mysql.event.DisabledEvents;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Starts a point-in-time recovery from the snapshot on the volume instead of the backup.
 *
 * <p>The result is the same if the snapshot has all of the backup's transactions, and the replay
 * ends with exactly the transactions of the target. That set follows from the archive alone, so the
 * replay fails if the snapshot is past the target, or has a transaction of another history.
 */
record SnapshotReplay(MysqlRestore.Plan plan, ActionContext context) {
  /**
   * Returns empty and leaves no data if there is no snapshot, or it doesn't lead to the target. The
   * snapshot is gone afterwards.
   *
   * @param finish gets the server at the target, and stops it
   */
  Optional<MysqlRestore.Reached> tryRun(Path newData, Path staging, Consumer<PrivateServer> finish)
      throws IOException {
    Instance instance = context.instance();
    if (!new SnapshotFiles(instance, context.processes()).exist()) {
      return Optional.empty();
    }
    Set<Path> ownFiles = list(staging);
    try {
      MysqlRestore.Reached reached = run(newData, staging, finish);
      context.log("The recovery has started from the snapshot instead of the backup.");
      return Optional.of(reached);
    } catch (PluginException e) {
      if (context.cancelled() || Thread.currentThread().isInterrupted()) {
        throw e;
      }
      context.log(
          "The backup is restored from the bucket, because the snapshot can't be used: "
              + e.getMessage());
    }
    new SnapshotCopy(instance).discard();
    for (Path file : list(staging)) {
      if (!ownFiles.contains(file)) {
        Directories.delete(file);
      }
    }
    MysqlDataLayout.of(instance).exchange().checkRoom(plan.source().bytes() + plan.stagingBytes());
    return Optional.empty();
  }

  private MysqlRestore.Reached run(Path newData, Path staging, Consumer<PrivateServer> finish)
      throws IOException {
    PointInTimePlan logs =
        plan.history().orElseThrow(() -> PluginException.user("the target is the backup itself"));
    Map<String, String> position = new SnapshotCopy(context.instance()).position();
    PointInTimePlan rest;
    try (PrivateServer server = BackupLoader.openSnapshot(position, newData, staging, context)) {
      GtidSet executed = server.executed();
      if (!executed.contains(ArchivedBackup.of(plan.source()).gtids())) {
        throw PluginException.user("it lacks transactions of the backup");
      }
      rest =
          logs.continuing(executed)
              .orElseThrow(() ->
                  PluginException.user(
                      "it has transactions that are not on the way to the target"));
      // With a binary log, the server would log a transaction of its own when it opens a MEMORY
      // table.
      server.stop("");
    }
    SnapshotFiles.deleteLogs(staging);
    try (PrivateServer server =
        PrivateServer.openRestoring(context.instance(), context.processes(), newData, staging)) {
      MysqlRestore.Reached reached =
          new MysqlRestore.Plan(plan.source(), plan.trustsOwners(), Optional.of(rest))
              .replayLogs(server, DisabledEvents.fromPosition(position), context);
      finish.accept(server);
      return reached;
    }
  }

  private static Set<Path> list(Path folder) throws IOException {
    try (Stream<Path> entries = Files.list(folder)) {
      return entries.collect(Collectors.toSet());
    }
  }
}
