package io.upm.plugin.zookeeper.backup;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.backup.BackupParameters;
import io.upm.plugin.kit.backup.NewBackup;
import io.upm.plugin.kit.ownership.GuardedBackupAction;
import io.upm.plugin.kit.volume.StagingFolder;
import io.upm.plugin.zookeeper.ZookeeperEngine;
import io.upm.plugin.zookeeper.client.FourLetterWords;
import io.upm.plugin.zookeeper.client.ServingMember;
import io.upm.plugin.zookeeper.engine.MemberDirectory;
import io.upm.plugin.zookeeper.engine.ZookeeperDataFiles;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionResult;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Set;

/**
 * Backs up a server's latest snapshot and the transactions after it. Snapshots are fuzzy, so only
 * both together are a consistent state. The server is not asked for a new snapshot, which 3.8
 * doesn't support.
 */
public final class SnapshotBackup extends GuardedBackupAction<BackupParameters> {
  static final String SNAPSHOT = "snapshot";
  static final String LOG = "log";
  static final String SNAPSHOT_ZXID = "snapshotZxid";
  static final String LARGEST = "largestTransaction";
  public static final Set<String> OBJECTS = Set.of(SNAPSHOT, LOG);

  public SnapshotBackup(InstantSource clock) {
    super(ZookeeperEngine.DESCRIPTOR, "backup", BackupParameters.class, clock);
  }

  @Override
  public String description() {
    return "Uploads the latest snapshot and the transactions after it to an object store.";
  }

  @Override
  public ActionResult run(BackupParameters parameters, ActionContext context) {
    Instance instance = context.instance();
    try (NewBackup backup = begin(parameters, context)) {
      return FileWork.get(
          "the data can't be read",
          () -> {
            try (var staging = StagingFolder.make(instance.layout().data(), ".backup-")) {
              Map<String, String> position = stageFiles(instance, staging.path());
              backup.putFile(SNAPSHOT, staging.path().resolve(SNAPSHOT));
              backup.putFile(LOG, staging.path().resolve(LOG));
              backup.publish(position);
              return backup.result(position);
            }
          });
    }
  }

  private static Map<String, String> stageFiles(Instance instance, Path staging)
      throws IOException {
    var history = new ZookeeperDataFiles(MemberDirectory.of(instance).versionDirectory());
    ServingMember before = serving(instance);
    long from = history.linkSnapshot(staging.resolve(SNAPSHOT));
    // This zxid is committed and covers the whole snapshot. The end of the log may be uncommitted.
    ServingMember after = serving(instance);
    int largest = history.copyLog(from, after.zxid(), staging.resolve(LOG));
    // A new leader may have made the server truncate its log or load another snapshot.
    if (before.zxid() >> 32 != serving(instance).zxid() >> 32) {
      throw PluginException.retryable("a new leader was elected during the backup", null);
    }
    return Map.of(
        "zxid",
        after.position(),
        SNAPSHOT_ZXID,
        "0x" + Long.toHexString(from),
        LARGEST,
        String.valueOf(largest));
  }

  private static ServingMember serving(Instance instance) throws IOException {
    return FourLetterWords.local(instance, Duration.ofSeconds(10))
        .read()
        .orElseThrow(() ->
            PluginException.retryable("the server has no leader, so its data may be stale", null));
  }
}
