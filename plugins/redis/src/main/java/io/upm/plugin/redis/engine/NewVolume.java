package io.upm.plugin.redis.engine;

import io.upm.plugin.redis.RedisDataLayout;
import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisInfo;
import io.upm.plugin.redis.client.RedisLogin;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.plugin.redis.config.ConfFile;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;

/**
 * Keeps a server that has started on an empty volume from being taken for a copy of the data, by
 * the host or by Sentinels. That lasts until it has synced, or was made a source.
 */
final class NewVolume {
  private static final String PRIORITY = "replica-priority";
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private NewVolume() {}

  /**
   * The lines for the start file. An AOF has no replication offset, so Sentinels can't tell an
   * empty replica from a restarted one. They never promote one with the priority 0.
   */
  static List<String> lines(Instance instance) {
    return RedisEngine.replicates(instance.mode()) && isNew(instance)
        ? List.of(PRIORITY + " 0")
        : List.of();
  }

  /** Called for a server that has a role. In a cluster, every new server is a master. */
  static void endOnceFilled(Instance instance, Accounts accounts, RedisInfo info)
      throws RedisFailure, IOException {
    RedisDataLayout layout = RedisDataLayout.of(instance);
    if (!isNew(instance)
        || (info.is("cluster_enabled", "1")
            && info.is("role", "master")
            && !FailoverBeforeStart.hasSlots(Files.readString(layout.nodes())))) {
      return;
    }
    if (RedisEngine.replicates(instance.mode()) && Files.exists(layout.start())) {
      try (RedisSession session =
          RedisSession.open(RedisLogin.administrator(instance, accounts), TIMEOUT)) {
        // A switchover may have set another value since.
        if (session.pairs("CONFIG", "GET", PRIORITY).containsValue("0")) {
          session.call("CONFIG", "SET", PRIORITY, "100");
        }
      }
    }
    Files.deleteIfExists(layout.newVolumeMarker());
  }

  /** Whoever turns persistence off accepts the loss of the data in advance. */
  static Health addFacts(Instance instance, Health health) {
    if (!RedisEngine.replicates(instance.mode()) && !RedisEngine.isCluster(instance.mode())) {
      return health;
    }
    boolean isNew = isNew(instance);
    // The marker is written at the start, so its absence means nothing before the server answers.
    Health described = health.withFact(Health.HAS_DATA, String.valueOf(health.alive() && !isNew));
    return isNew && !persists(ConfFile.readFrom(instance.layout().config()))
        ? described.withFact(Health.DATA_LOSS_ACCEPTED, "true")
        : described;
  }

  private static boolean persists(ConfFile file) {
    return file.find("appendonly").filter("yes"::equals).isPresent()
        || file.find("save").filter(points -> !points.isEmpty()).isPresent();
  }

  private static boolean isNew(Instance instance) {
    return Files.exists(RedisDataLayout.of(instance).newVolumeMarker());
  }
}
