package io.upm.plugin.redis.sentinel;

import io.upm.plugin.redis.RedisEngine;
import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.engine.Port;
import io.upm.spi.engine.Volume;
import java.util.Map;

/** Describes the Sentinel engine. It uses the Redis image and the same accounts as Redis. */
public final class SentinelEngine {
  public static final String NAME = "redis-sentinel";

  /** The UnitSet variable that names the RedisReplication to monitor. */
  public static final String REPLICATION = "REDIS_REPLICATION_NAME";

  /** The UnitSet variable with the master name that clients ask for. */
  static final String MASTER = "REDIS_MASTER_NAME";

  public static final EngineDescriptor DESCRIPTOR = descriptor();

  private SentinelEngine() {}

  private static EngineDescriptor descriptor() {
    var engine = EngineDescriptor.of(NAME, "Redis Sentinel");
    RedisEngine.DESCRIPTOR.series().forEach(engine::series);
    return engine
        .port(new Port(RedisEngine.SENTINEL.name(), RedisEngine.SENTINEL.number(), true))
        .volume(new Volume(RedisEngine.DATA, Volume.Purpose.DATA, true))
        .account(RedisEngine.ADMIN)
        .account(RedisEngine.APPLICATION)
        .account(RedisEngine.MONITOR)
        .userId(RedisEngine.DESCRIPTOR.userId())
        .minimum(RedisEngine.MINIMUM)
        .build();
  }

  /** The name of the RedisReplication; empty if the variable isn't set. */
  public static String replication(Map<String, String> settings) {
    return settings.getOrDefault(REPLICATION, "").strip();
  }

  public static String masterName(Map<String, String> settings) {
    String name = settings.getOrDefault(MASTER, "").strip();
    return name.isEmpty() ? "mymaster" : name;
  }
}
