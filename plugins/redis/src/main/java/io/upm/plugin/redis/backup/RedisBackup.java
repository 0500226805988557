package io.upm.plugin.redis.backup;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.backup.BackupParameters;
import io.upm.plugin.kit.backup.NewBackup;
import io.upm.plugin.kit.ownership.GuardedBackupAction;
import io.upm.plugin.redis.RedisDataLayout;
import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.action.RedisSnapshot;
import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisInfo;
import io.upm.plugin.redis.client.RedisLogin;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.plugin.redis.config.ConfFile;
import io.upm.plugin.redis.importing.ImportHold;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionResult;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;

/**
 * Uploads an RDB snapshot to an object store. The server first writes it to its volume, and stays
 * online.
 */
public final class RedisBackup extends GuardedBackupAction<BackupParameters> {
  /** The name of the backup's only object. */
  public static final String DATA = "dump.rdb";

  private static final String LINK_NAME = ".backup.rdb";
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  public RedisBackup(InstantSource clock) {
    super(RedisEngine.DESCRIPTOR, "backup", BackupParameters.class, clock);
  }

  @Override
  public String description() {
    return "Uploads an RDB snapshot to an object store.";
  }

  @Override
  public ActionResult run(BackupParameters parameters, ActionContext context) {
    if (RedisEngine.isCluster(context.instance().mode())) {
      throw PluginException.user(
          "UnitSet %s is a Redis Cluster, so this backup would have the keys of only one shard. Use the action %s."
              .formatted(context.instance().identity().set(), ClusterBackup.NAME));
    }
    refuseIncompleteData(context);
    try (NewBackup backup = begin(parameters, context)) {
      RedisInfo info = RedisSnapshot.write(context);
      FileWork.run("the snapshot can't be read", () -> upload(backup, context.instance()));
      String keys = String.valueOf(info.keys());
      backup.publish(
          Map.of(
              "history", info.get("master_replid"),
              "offset", info.get("master_repl_offset"),
              "keys", keys));
      return backup.result(Map.of("keys", keys));
    }
  }

  /**
   * An empty replica's backup would pass verification, be the newest one, and restore an empty
   * database.
   */
  private static void refuseIncompleteData(ActionContext context) {
    RedisLogin login = RedisLogin.administrator(context.instance(), context.accounts());
    try (RedisSession session = RedisSession.open(login, TIMEOUT)) {
      RedisInfo info = session.info();
      if (ImportHold.isRequired(session)) {
        throw PluginException.user(
            "unit %s has the data of an unfinished import, which would stay read-only after a restore: back it up after the cutover"
                .formatted(context.instance().identity().unit()));
      }
      if (!info.hasRole() && info.keys() == 0) {
        throw PluginException.user(
            "unit %s has no keys and isn't connected to a source, so its backup would be empty: back up another unit"
                .formatted(context.instance().identity().unit()));
      }
    } catch (RedisFailure e) {
      throw e.toRetryable("server");
    }
  }

  /** Uploads the snapshot through a hard link, because the next snapshot replaces the file. */
  private static void upload(NewBackup backup, Instance instance) throws IOException {
    Path snapshot = RedisDataLayout.of(instance).server().resolve(RedisDataLayout.SNAPSHOT);
    Path link = snapshot.resolveSibling(LINK_NAME);
    Files.deleteIfExists(link);
    Files.createLink(link, snapshot);
    try {
      if (usesOnlyAof(instance)) {
        Files.delete(snapshot);
      }
      backup.putFile(DATA, link);
    } finally {
      Files.deleteIfExists(link);
    }
  }

  /**
   * With only an AOF, the snapshot would waste disk space, and a restart would load its old data
   * once the AOF is disabled.
   */
  private static boolean usesOnlyAof(Instance instance) {
    ConfFile file = ConfFile.readFrom(instance.layout().config());
    return file.find("appendonly").filter("yes"::equals).isPresent()
        && file.find("save").filter(String::isEmpty).isPresent();
  }
}
