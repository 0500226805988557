package io.upm.plugin.mysql.backup;

import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.mysql.MysqlDataLayout;
import io.upm.plugin.mysql.backup.pitr.ArchivedBackup;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.engine.DataDirectoryInitializer;
import io.upm.plugin.mysql.engine.PrivateServer;
import io.upm.plugin.mysql.engine.SnapshotFiles;
import io.upm.plugin.mysql.engine.TimeZones;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;

/** Loads a logical or physical full backup, or a volume snapshot, into a private server. */
final class BackupLoader {
  private BackupLoader() {}

  /**
   * Loads the backup and returns the running server.
   *
   * @param source the backup
   * @param newData the new data directory, which doesn't exist yet
   * @param staging the working directory
   * @param progress receives the number of bytes loaded so far
   */
  static PrivateServer open(
      FoundBackup source,
      boolean trustsOwners,
      Path newData,
      Path staging,
      ActionContext context,
      LongConsumer progress)
      throws IOException {
    PrivateServer server =
        ArchivedBackup.of(source).isPhysical()
            ? loadPhysical(source, newData, staging, context, progress)
            : loadDump(source, trustsOwners, newData, staging, context, progress);
    try {
      fillTimeZones(server);
      return server;
    } catch (RuntimeException e) {
      server.close();
      throw e;
    }
  }

  /**
   * Recovers the snapshot on the volume and returns the running server.
   *
   * @param position what was recorded before the snapshot
   */
  static PrivateServer openSnapshot(
      Map<String, String> position, Path newData, Path staging, ActionContext context)
      throws IOException {
    context.progress(new ActionContext.Progress(0, 0, "recovering the snapshot"));
    PrivateServer server =
        new SnapshotFiles(context.instance(), context.processes()).recover(newData, staging);
    try {
      GtidSet missing =
          GtidSet.parse(position.getOrDefault(ArchivedBackup.GTID_SET, ""))
              .minus(server.executed());
      if (!missing.isEmpty()) {
        throw PluginException.user(
            "The snapshot is incomplete: it lacks the transactions %s, which were committed before it. Its driver may not take atomic snapshots."
                .formatted(missing));
      }
      removeChannels(server);
      fillTimeZones(server);
      return server;
    } catch (RuntimeException e) {
      server.close();
      throw e;
    }
  }

  /** The replication channels belong to the original server. */
  private static void removeChannels(PrivateServer server) {
    server.execute("RESET REPLICA ALL;\n", "the copy can't be opened");
  }

  /** The backup brings its own time zone tables, which are empty if UPM didn't load them there. */
  private static void fillTimeZones(PrivateServer server) {
    if (server.queryStrings("CONCAT(COUNT(*))", "mysql.time_zone_name").equals(List.of("0"))) {
      server.execute(TimeZones.script(TimeZones.reloadStatements()), "time zones can't be loaded");
    }
  }

  private static PrivateServer loadDump(
      FoundBackup source,
      boolean trustsOwners,
      Path newData,
      Path staging,
      ActionContext context,
      LongConsumer progress)
      throws IOException {
    Instance instance = context.instance();
    new DataDirectoryInitializer(context.processes(), MysqlDataLayout.of(instance))
        .initialize(newData, staging, new byte[0]);
    try (PrivateServer server =
        PrivateServer.openRestoring(instance, context.processes(), newData, staging)) {
      var load = new MysqlDumpLoad(source, staging);
      if (!trustsOwners) {
        load.refuseTampering(server::openVerbatimSession, context);
      }
      load.run(server.client(), server::openVerbatimSession, progress);
      server.stop("");
    }
    // A dump contains the grant tables of its server, and an earlier release of the same series may
    // have different ones (manual, 3.4).
    return PrivateServer.openUpgrading(instance, context.processes(), newData, staging);
  }

  private static PrivateServer loadPhysical(
      FoundBackup source, Path newData, Path staging, ActionContext context, LongConsumer progress)
      throws IOException {
    Files.createDirectory(
        newData,
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwxr-x---")));
    source.unpack(ArchivedBackup.CLONE_OBJECT, newData, progress);
    PrivateServer server =
        PrivateServer.openRestoring(context.instance(), context.processes(), newData, staging);
    try {
      requireTransactions(ArchivedBackup.of(source).gtids(), server.executed());
      removeChannels(server);
      return server;
    } catch (RuntimeException e) {
      server.close();
      throw e;
    }
  }

  private static void requireTransactions(GtidSet expected, GtidSet found) {
    if (!found.contains(expected)) {
      throw PluginException.user(
          ("the restored data has the transactions %s, but lacks some of %s, which its"
                  + " manifest lists")
              .formatted(found, expected));
    }
  }
}
