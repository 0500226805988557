package io.upm.plugin.redis.engine;

import io.upm.plugin.kit.FileCache;
import io.upm.plugin.redis.RedisDataLayout;
import io.upm.plugin.redis.RedisEngine;
import io.upm.plugin.redis.client.RedisInfo;
import io.upm.plugin.redis.config.ConfFile;
import io.upm.plugin.redis.config.RedisSizing;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Adds facts about a server's memory to its health: a warning while it is full, and the memory
 * limit that its data needs. Both have hysteresis, because each change of a fact is written to
 * status.
 */
final class MemoryWatch {
  static final String FULL = Health.ADVICE + "memory";

  /** Memory is full from this percentage of {@code maxmemory} on, like a volume. */
  private static final int FULL_PERCENT = 97;

  private static final int RECOVERED_PERCENT = 95;

  /** The reported minimum rises at once, and falls when the data needs less than this share. */
  private static final int LOWER_MINIMUM_PERCENT = 95;

  private final FileCache<ConfFile> configuration = new FileCache<>();
  private boolean full;
  private long minimumLimit;

  /** Call it only for a server that has loaded its data. */
  synchronized Health addFacts(Instance instance, RedisInfo info, Health health) {
    long maximum = info.number("maxmemory");
    full =
        maximum > 0
            && info.is("role", "master")
            && !info.canEvictWith(info.get("maxmemory_policy"))
            && info.countedMemory() * 100 >= maximum * (full ? RECOVERED_PERCENT : FULL_PERCENT);
    updateMinimumLimit(instance, info.countedMemory() - info.number("mem_replication_backlog"));
    Health result = full ? health.withFact(FULL, advice(instance, maximum)) : health;
    return minimumLimit > RedisEngine.MINIMUM.memoryBytes()
        ? result.withFact(Health.MINIMUM_MEMORY, (minimumLimit >> 20) + "Mi")
        : result;
  }

  private void updateMinimumLimit(Instance instance, long dataBytes) {
    try {
      Path folder = instance.layout().config();
      ConfFile file =
          configuration.get(
              List.of(folder.resolve(RedisDataLayout.FILE)), () -> ConfFile.readFrom(folder));
      long needed = RedisSizing.minimumLimit(instance, file, dataBytes);
      if (needed > minimumLimit || needed * 100 < minimumLimit * LOWER_MINIMUM_PERCENT) {
        minimumLimit = needed;
      }
    } catch (UncheckedIOException e) {
      // The configuration can't be read, so the previous value stays.
    }
  }

  private static String advice(Instance instance, long maximum) {
    return ("Memory is full, so Redis refuses writes with an OOM error when it reaches maxmemory (%d MiB)."
            + " Delete keys, or set the parameter maxmemory-policy to allkeys-lru for a cache."
            + " Or raise spec.resources.limits.memory, and the parameter maxmemory if it is set:"
            + " kubectl -n %s edit unitset %s")
        .formatted(maximum >> 20, instance.identity().namespace(), instance.identity().set());
  }
}
