package io.upm.plugin.zookeeper.backup;

import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.kit.backup.RestoreParameters;
import io.upm.plugin.kit.volume.DataExchange;
import io.upm.plugin.zookeeper.ZookeeperEngine;
import io.upm.plugin.zookeeper.config.ZookeeperConfig;
import io.upm.plugin.zookeeper.engine.MemberDirectory;
import io.upm.plugin.zookeeper.engine.SnapshotLoader;
import io.upm.plugin.zookeeper.engine.ZookeeperDataCheck;
import io.upm.plugin.zookeeper.engine.ZookeeperVolumeState;
import io.upm.plugin.zookeeper.engine.ZookeeperVolumeState.Status;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;

/**
 * Restores a backup to a Unit's volume, as the data that a new ensemble starts from. The server
 * doesn't start until the topology has made all other members set their data aside.
 */
public record SnapshotRestore(InstantSource clock) implements AgentAction<RestoreParameters> {
  private static final String NAME = "restore";

  @Override
  public String description() {
    return "Restores a backup, which then replaces the data of all members.";
  }

  @Override
  public ActionDescriptor<RestoreParameters> descriptor() {
    return new ActionDescriptor<>(
        NAME, RestoreParameters.class, true, ActionDescriptor.Engine.STOPPED, true);
  }

  @Override
  public boolean restores() {
    return true;
  }

  @Override
  public void precheck(RestoreParameters parameters, ActionContext context) {
    DataExchange exchange = MemberDirectory.of(context.instance()).exchange();
    exchange.checkOverwrite(parameters.overwrite());
    exchange.checkRoom(findReadableBackup(parameters, context).bytes());
  }

  /**
   * Checks the log's largest transaction from the manifest. The snapshot is test-loaded after the
   * download.
   */
  private static FoundBackup findReadableBackup(
      RestoreParameters parameters, ActionContext context) {
    FoundBackup backup = FoundBackup.find(parameters.from(), ZookeeperEngine.DESCRIPTOR, context);
    long largest =
        Long.parseLong(backup.manifest().position().getOrDefault(SnapshotBackup.LARGEST, "0"));
    ZookeeperConfig.requireBuffer(context.instance(), largest, "the backup");
    return backup;
  }

  @Override
  public ActionResult run(RestoreParameters parameters, ActionContext context) {
    DataExchange exchange = MemberDirectory.of(context.instance()).exchange();
    return exchange
        .resume(NAME, parameters.overwrite())
        .orElseGet(() -> {
          FoundBackup backup = findReadableBackup(parameters, context);
          // restoreFrom also restores to every Unit that is added later or has lost its volume.
          // That must not roll back the ensemble.
          Status status = exchange.hasData() ? Status.CHOSEN : Status.RESTORED;
          return exchange.replace(
              DataExchange.REPLACED,
              backup.bytes(),
              clock,
              (target, _) -> {
                var folder = new MemberDirectory(target);
                load(backup, Files.createDirectories(folder.versionDirectory()), context);
                folder.write(ZookeeperVolumeState.unassigned(status));
                return new ActionResult(
                    "backup %s is restored".formatted(backup.place()),
                    backup.manifest().position());
              });
        });
  }

  private static void load(FoundBackup backup, Path history, ActionContext context)
      throws IOException {
    long zxid =
        Long.decode(backup.manifest().position().getOrDefault(SnapshotBackup.SNAPSHOT_ZXID, ""));
    Path snapshot = history.resolve("snapshot." + Long.toHexString(zxid));
    backup.getFile(
        SnapshotBackup.SNAPSHOT,
        snapshot,
        bytes ->
            context.progress(new ActionContext.Progress(bytes, backup.bytes(), "downloading")));
    backup.getFile(
        SnapshotBackup.LOG, history.resolve("log." + Long.toHexString(zxid + 1)), _ -> {});
    context.progress(new ActionContext.Progress(0, 0, "checking"));
    Optional<String> damage = ZookeeperDataCheck.of(history).damage();
    if (damage.isPresent()) {
      throw PluginException.user(
          "the backup can't be loaded, because %s: restore another one".formatted(damage.get()));
    }
    Optional<String> error = SnapshotLoader.errorOf(snapshot, context);
    if (error.isPresent()) {
      throw PluginException.user(
          "the backup can't be read with this unit's memory and jute_maxbuffer: " + error.get());
    }
  }
}
