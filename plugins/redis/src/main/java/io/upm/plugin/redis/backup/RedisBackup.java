package io.upm.plugin.redis.backup;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.backup.BackupAction;
import io.upm.plugin.kit.backup.BackupParameters;
import io.upm.plugin.kit.backup.NewBackup;
import io.upm.plugin.redis.RedisDataLayout;
import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.action.RedisSnapshot;
import io.upm.plugin.redis.client.Info;
import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisLogin;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.plugin.redis.config.ConfFile;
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
public final class RedisBackup extends BackupAction<BackupParameters> {
  /** The name of the backup's only object. */
  public static final String DATA = "dump.rdb";

  private static final String OWN = ".backup.rdb";
  private static final Duration LIMIT = Duration.ofSeconds(20);

  public RedisBackup(InstantSource clock) {
    super(RedisEngine.DESCRIPTOR, "backup", BackupParameters.class, clock);
  }

  @Override
  public String description() {
    return "Uploads an RDB snapshot to an object store.";
  }

  @Override
  public ActionResult run(BackupParameters wanted, ActionContext context) {
    refuseBlankReplica(context);
    try (NewBackup backup = begin(wanted, context)) {
      Info info = RedisSnapshot.write(context);
      FileWork.run("the snapshot can't be read", () -> store(backup, context.instance()));
      String keys = String.valueOf(info.keys());
      backup.publish(
          Map.of(
              "history", info.get("master_replid"),
              "offset", info.get("master_repl_offset"),
              "keys", keys));
      return backup.result(Map.of("keys", keys));
    }
  }

  /** Its backup would pass verification, be the newest one, and restore an empty database. */
  private static void refuseBlankReplica(ActionContext context) {
    RedisLogin login = RedisLogin.administrator(context.instance(), context.accounts());
    try (RedisSession session = RedisSession.open(login, LIMIT)) {
      Info info = session.info();
      if (!info.isPlaced() && info.keys() == 0) {
        throw PluginException.user(
            "unit %s has no keys and isn't connected to a source, so its backup would be empty: back up another unit"
                .formatted(context.instance().identity().unit()));
      }
    } catch (RedisFailure e) {
      throw e.unanswered("server");
    }
  }

  /** Uploads the snapshot through a hard link, because the next snapshot replaces the file. */
  private static void store(NewBackup backup, Instance instance) throws IOException {
    Path written = RedisDataLayout.of(instance).server().resolve(RedisDataLayout.SNAPSHOT);
    Path own = written.resolveSibling(OWN);
    Files.deleteIfExists(own);
    Files.createLink(own, written);
    try {
      if (isNeverRead(instance)) {
        Files.delete(written);
      }
      backup.putFile(DATA, own);
    } finally {
      Files.deleteIfExists(own);
    }
  }

  /**
   * With only an AOF, the snapshot would waste disk space, and a restart would load its old data
   * once the AOF is disabled.
   */
  private static boolean isNeverRead(Instance instance) {
    ConfFile file = ConfFile.in(instance.layout().config());
    return file.find("appendonly").filter("yes"::equals).isPresent()
        && file.find("save").filter(String::isEmpty).isPresent();
  }
}
