package io.upm.plugin.redis.backup;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.backup.BackupParameters;
import io.upm.plugin.kit.backup.NewBackup;
import io.upm.plugin.kit.ownership.GuardedBackupAction;
import io.upm.plugin.kit.volume.StagingFolder;
import io.upm.plugin.redis.RedisEdition;
import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.client.RedisLogin;
import io.upm.plugin.redis.cluster.ClusterLayout;
import io.upm.plugin.redis.cluster.ShardMaster;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.BackupDescriptor;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.instance.ProcessSpec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Backs up all shards of a Redis Cluster. One unit fetches a snapshot from each master in turn, so
 * each shard is consistent as of its own time. The backup fails if slots move meanwhile, so it has
 * each slot exactly once.
 */
public final class ClusterBackup extends GuardedBackupAction<BackupParameters> {
  public static final String NAME = "cluster-backup";

  /** The position key for the slots of the shards, which semicolons separate. */
  static final String SLOTS = "slots";

  private static final Duration TIMEOUT = Duration.ofHours(12);

  public ClusterBackup(InstantSource clock) {
    super(RedisEngine.DESCRIPTOR, NAME, BackupParameters.class, clock);
  }

  public static boolean isShardObject(String name) {
    return name.matches("shard-\\d+\\.rdb");
  }

  static String objectOf(int shard) {
    return "shard-%d.rdb".formatted(shard);
  }

  @Override
  public String description() {
    return "Uploads an RDB snapshot of each shard of a Redis Cluster to an object store.";
  }

  @Override
  public ActionResult run(BackupParameters parameters, ActionContext context) {
    Instance instance = context.instance();
    if (!RedisEngine.isCluster(instance.mode())) {
      throw PluginException.user(
          "UnitSet %s is not a Redis Cluster. Use the action backup."
              .formatted(instance.identity().set()));
    }
    RedisLogin login = RedisLogin.administrator(instance, context.accounts());
    try (NewBackup backup = begin(parameters, context)) {
      List<ShardMaster> masters = ShardMaster.findAll(instance, login);
      for (ShardMaster master : masters) {
        int shard = masters.indexOf(master);
        context.progress(
            new ActionContext.Progress(
                shard,
                masters.size(),
                "storing shard %d of %d".formatted(shard + 1, masters.size())));
        FileWork.run(
            "the snapshot can't be saved",
            () -> store(backup, objectOf(shard), login.at(master.host(), login.port()), context));
        if (!ShardMaster.findAll(instance, login).equals(masters)) {
          throw PluginException.retryable(
              "Slots have moved to another master during the backup. Take it again.", null);
        }
      }
      Map<String, String> values =
          Map.of(
              "shards",
              Integer.toString(masters.size()),
              BackupDescriptor.RESTORE_MODE,
              instance.mode(),
              BackupDescriptor.RESTORE_UNITS,
              Integer.toString(
                  Math.max(instance.peers().size(), ClusterLayout.minimumUnits(masters.size()))));
      var position = new HashMap<>(values);
      position.put(
          SLOTS, masters.stream().map(ShardMaster::slots).collect(Collectors.joining(";")));
      backup.publish(position);
      return backup.result(values);
    }
  }

  /** The client needs a file, from whose end it cuts the marker of a diskless transfer. */
  private static void store(
      NewBackup backup, String object, RedisLogin master, ActionContext context)
      throws IOException {
    Instance instance = context.instance();
    try (StagingFolder staging = StagingFolder.make(instance.layout().data(), ".backup-")) {
      Path file = staging.path().resolve(object);
      var command =
          new ArrayList<>(
              List.of(
                  RedisEdition.program(instance, "cli"),
                  "-h",
                  master.host(),
                  "--user",
                  master.user(),
                  "--askpass",
                  "--rdb",
                  file.toString()));
      command.addAll(
          master.tls().required()
              ? List.of(
                  "-p",
                  Integer.toString(master.tls().port()),
                  "--tls",
                  "--cacert",
                  instance.layout().volumeOrData("certificate").resolve("ca.crt").toString())
              : List.of("-p", Integer.toString(master.port())));
      ProcessRunner.Result result =
          context
              .processes()
              .run(
                  new ProcessSpec(command, Map.of(), staging.path()),
                  (master.password().reveal() + "\n").getBytes(StandardCharsets.UTF_8),
                  TIMEOUT);
      if (!result.succeeded() || Files.notExists(file)) {
        throw PluginException.retryable(
            "The snapshot of %s can't be fetched: %s"
                .formatted(master.host(), result.output().lines().reduce("", (_, last) -> last)),
            null);
      }
      backup.putFile(object, file, _ -> {});
    }
  }
}
