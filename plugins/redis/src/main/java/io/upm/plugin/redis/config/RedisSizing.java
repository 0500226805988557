package io.upm.plugin.redis.config;

import io.upm.plugin.redis.RedisEngine;
import io.upm.spi.Problem;
import io.upm.spi.config.Parameter;
import io.upm.spi.instance.Instance;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Divides a Unit's memory limit. A snapshot is written by a forked process, so every page that
 * changes meanwhile is copied. The sizing allows for a third of the data to change.
 */
public final class RedisSizing {
  private static final long MIB = 1L << 20;

  /** The memory that a Unit without a limit is sized for. */
  private static final long ASSUMED_MEMORY = 1024 * MIB;

  private static final long AGENT = 100 * MIB;
  private static final long SERVER = 20 * MIB;
  private static final long SENTINEL = 16 * MIB;

  /** Covers the data, copy-on-write pages, client buffers and fragmentation. */
  private static final int COST_WITH_SNAPSHOTS_PERCENT = 150;

  private static final int COST_PERCENT = 115;
  private static final long MIN_BACKLOG = MIB;
  private static final long MAX_BACKLOG = 256 * MIB;

  /** The step in which a minimum limit is rounded up. */
  private static final long LIMIT_STEP = 8 * MIB;

  private final long available;
  private final Map<String, String> userValues;

  RedisSizing(Instance instance, Map<String, String> userValues) {
    this(instance, instance.limits().memoryBytes(), userValues);
  }

  private RedisSizing(Instance instance, long limit, Map<String, String> userValues) {
    long memory = limit == 0 ? ASSUMED_MEMORY : limit;
    long sentinel = RedisEngine.hasSentinels(instance.mode()) ? SENTINEL : 0;
    this.available = memory - AGENT - SERVER - sentinel;
    this.userValues = userValues;
  }

  /** Returns the lowest memory limit whose {@code maxmemory} holds this data and the backlog. */
  public static long minimumLimit(Instance instance, ConfFile configuration, long dataBytes) {
    var persistence = new HashMap<>(configuration.settings());
    persistence.keySet().retainAll(Set.of("appendonly", "save"));
    long limit = Math.max(RedisEngine.MINIMUM.memoryBytes(), dataBytes / LIMIT_STEP * LIMIT_STEP);
    while (!new RedisSizing(instance, limit, persistence).holds(dataBytes)) {
      limit += LIMIT_STEP;
    }
    return limit;
  }

  private boolean holds(long dataBytes) {
    return dataBytes + backlog() <= maxMemory();
  }

  /** The values for the settings that the user didn't set. */
  Map<String, String> values() {
    var values = new TreeMap<String, String>();
    values.put("maxmemory", String.valueOf(maxMemory()));
    values.put("repl-backlog-size", String.valueOf(backlog()));
    values.keySet().removeAll(userValues.keySet());
    return values;
  }

  /** Reports user settings that don't fit in the memory limit. */
  List<Problem> problems() {
    long maximum = available - backlog();
    return bytes("maxmemory") > maximum
        ? List.of(
            new Problem(
                "spec.parameters.maxmemory",
                userValues.getOrDefault("maxmemory", ""),
                "at most %d MiB with this memory limit, or %d MiB to leave memory for snapshots"
                    .formatted(Math.max(0, maximum / MIB), Math.max(0, maxMemory() / MIB))))
        : List.of();
  }

  private long maxMemory() {
    return (available - backlog())
        * 100
        / (persists() ? COST_WITH_SNAPSHOTS_PERCENT : COST_PERCENT);
  }

  private long backlog() {
    long requested = bytes("repl-backlog-size");
    return requested > 0 ? requested : Math.clamp(available / 16, MIN_BACKLOG, MAX_BACKLOG);
  }

  /** Whether the server forks to persist its data, for a snapshot or an AOF rewrite. */
  boolean persists() {
    return !RedisValue.normalizeSpaces(userValues.getOrDefault("save", "")).isEmpty()
        || !userValues.getOrDefault("appendonly", "yes").equalsIgnoreCase("no");
  }

  private long bytes(String name) {
    return Parameter.bytes(userValues.getOrDefault(name, ""))
        .map(value -> value.min(BigDecimal.valueOf(Long.MAX_VALUE / 4)).longValue())
        .orElse(0L);
  }
}
