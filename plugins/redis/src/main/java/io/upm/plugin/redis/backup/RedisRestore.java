package io.upm.plugin.redis.backup;

import io.upm.plugin.kit.OwnerOnly;
import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.kit.backup.RestoreParameters;
import io.upm.plugin.kit.volume.DataExchange;
import io.upm.plugin.redis.RedisDataLayout;
import io.upm.plugin.redis.RedisEdition;
import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.RedisReleaseSeries;
import io.upm.plugin.redis.config.ConfFile;
import io.upm.plugin.redis.engine.InterruptedRestore;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionContext.Progress;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionDescriptor.Engine;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.instance.ProcessSpec;
import io.upm.spi.store.StoredObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Replaces the Unit's data with a backup. The old data is moved aside only after the backup was
 * downloaded and has passed its checksum and {@code redis-check-rdb}. Nothing is deleted.
 */
public final class RedisRestore implements AgentAction<RestoreParameters> {
  private static final Duration CHECK_TIMEOUT = Duration.ofHours(1);

  private final InstantSource clock;

  public RedisRestore(InstantSource clock) {
    this.clock = clock;
  }

  @Override
  public ActionDescriptor<RestoreParameters> descriptor() {
    return new ActionDescriptor<>("restore", RestoreParameters.class, true, Engine.STOPPED, true);
  }

  @Override
  public String description() {
    return "Replaces the unit's data with a backup. The old data is moved aside.";
  }

  @Override
  public boolean restores() {
    return true;
  }

  @Override
  public void precheck(RestoreParameters parameters, ActionContext context) {
    DataExchange exchange = RedisDataLayout.of(context.instance()).exchange();
    exchange.checkOverwrite(parameters.overwrite());
    findRestorable(parameters, exchange, context);
  }

  @Override
  public ActionResult run(RestoreParameters parameters, ActionContext context) {
    RedisDataLayout layout = RedisDataLayout.of(context.instance());
    InterruptedRestore.cleanUp(layout);
    DataExchange exchange = layout.exchange();
    return exchange
        .resume("restore", parameters.overwrite())
        .orElseGet(() -> restore(parameters, exchange, context));
  }

  private static FoundBackup findRestorable(
      RestoreParameters parameters, DataExchange exchange, ActionContext context) {
    if (exchange.hasData()) {
      requireSingleServer(context.instance());
    }
    FoundBackup backup = FoundBackup.find(parameters.from(), RedisEngine.DESCRIPTOR, context);
    checkVersion(backup.version(), context.instance().version());
    return backup;
  }

  private ActionResult restore(
      RestoreParameters parameters, DataExchange exchange, ActionContext context) {
    FoundBackup backup = findRestorable(parameters, exchange, context);
    if (backup.manifest().method().equals(ClusterBackup.NAME)) {
      return restoreShard(backup, exchange, context);
    }
    return exchange.replace(
        DataExchange.REPLACED,
        backup.bytes(),
        clock,
        (target, staging) -> {
          load(backup, RedisBackup.DATA, target, context);
          return new ActionResult(
              "backup %s is restored".formatted(backup.place()), backup.manifest().position());
        });
  }

  private ActionResult restoreShard(
      FoundBackup backup, DataExchange exchange, ActionContext context) {
    Optional<RestoredShard> shard = RestoredShard.find(backup, context);
    String object = shard.map(one -> ClusterBackup.objectOf(one.index())).orElse("");
    long bytes =
        backup.manifest().objects().stream()
            .filter(one -> one.key().equals(object))
            .mapToLong(StoredObject::bytes)
            .sum();
    Path nodes = RedisDataLayout.of(context.instance()).nodes();
    return exchange.replace(
        DataExchange.REPLACED,
        bytes,
        clock,
        (target, _) -> {
          if (shard.isEmpty()) {
            Files.createDirectories(target);
            Files.deleteIfExists(nodes);
            return new ActionResult(
                "nothing is restored here, because this unit gets its data from the other units",
                Map.of());
          }
          load(backup, object, target, context);
          OwnerOnly.write(nodes, shard.get().nodesFile());
          return new ActionResult(
              "%s of backup %s is restored".formatted(object, backup.place()), Map.of());
        });
  }

  private static void requireSingleServer(Instance instance) {
    if (RedisEngine.isCluster(instance.mode())) {
      throw PluginException.user(
          "%s belongs to a Redis Cluster, which can't be restored in place: restore into a new UnitSet"
              .formatted(instance.identity().unit()));
    }
    if (RedisEngine.replicates(instance.mode()) && instance.peers().size() > 1) {
      throw PluginException.user(
          ("UnitSet %s has %d units that replicate: scale it to 1, or restore into"
                  + " another UnitSet")
              .formatted(instance.identity().set(), instance.peers().size()));
    }
  }

  private static void checkVersion(EngineVersion from, EngineVersion running) {
    if (RedisReleaseSeries.mayBeUnreadable(from, running)) {
      throw PluginException.user(
          "spec.parameters.source: a backup of %s can be read by %s %d.%d and later, and not by %s"
              .formatted(
                  RedisEdition.describe(from),
                  RedisEdition.of(from).displayName(),
                  from.at(0),
                  from.at(1),
                  RedisEdition.describe(running)));
    }
  }

  /**
   * With the AOF enabled, Redis ignores {@code dump.rdb}, so the snapshot is installed as the AOF's
   * base file.
   */
  private static void load(FoundBackup backup, String object, Path target, ActionContext context)
      throws IOException {
    boolean usesAof =
        ConfFile.readFrom(context.instance().layout().config())
            .find("appendonly")
            .filter("yes"::equals)
            .isPresent();
    Path folder = usesAof ? target.resolve(RedisDataLayout.APPEND_ONLY) : target;
    Path file = folder.resolve(usesAof ? RedisDataLayout.FIRST_BASE : RedisDataLayout.SNAPSHOT);
    Files.createDirectories(folder);
    backup.getFile(
        object,
        file,
        bytes -> context.progress(new Progress(bytes, backup.bytes(), "downloading")));
    check(file, folder, context);
    if (usesAof) {
      Files.writeString(
          folder.resolve(RedisDataLayout.MANIFEST),
          "file %s seq 1 type b\n".formatted(RedisDataLayout.FIRST_BASE));
    }
  }

  private static void check(Path file, Path directory, ActionContext context) {
    context.progress(new Progress(0, 0, "checking"));
    ProcessRunner.Result result =
        context
            .processes()
            .run(
                new ProcessSpec(
                    List.of(RedisEdition.program(context.instance(), "check-rdb"), file.toString()),
                    Map.of(),
                    directory),
                new byte[0],
                CHECK_TIMEOUT);
    if (!result.succeeded()) {
      String last = result.output().lines().reduce((first, next) -> next).orElse("");
      throw PluginException.user("the backup can't be read: " + last);
    }
  }
}
