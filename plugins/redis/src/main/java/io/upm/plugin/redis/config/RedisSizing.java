package io.upm.plugin.redis.config;

import io.upm.plugin.redis.RedisEngine;
import io.upm.spi.Problem;
import io.upm.spi.config.Parameter;
import io.upm.spi.instance.Instance;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Divides a Unit's memory limit. A snapshot is written by a forked process, so every page that
 * changes meanwhile is copied. The sizing allows for a third of the data to change.
 */
final class RedisSizing {
  private static final long MIB = 1L << 20;

  /** The memory that a Unit without a limit is sized for. */
  private static final long UNLIMITED = 1024 * MIB;

  private static final long AGENT = 100 * MIB;
  private static final long SERVER = 20 * MIB;
  private static final long SENTINEL = 16 * MIB;

  /** Covers the data, copy-on-write pages, client buffers and fragmentation. */
  private static final int COST_WITH_SNAPSHOTS_PERCENT = 150;

  private static final int COST_PERCENT = 115;
  private static final long LEAST_BACKLOG = MIB;
  private static final long MOST_BACKLOG = 256 * MIB;

  private final long left;
  private final Map<String, String> set;

  RedisSizing(Instance instance, Map<String, String> set) {
    long limit = instance.limits().memoryBytes();
    long memory = limit == 0 ? UNLIMITED : limit;
    long sentinel = RedisEngine.hasSentinels(instance.mode()) ? SENTINEL : 0;
    this.left = memory - AGENT - SERVER - sentinel;
    this.set = set;
  }

  /** The values for the settings that the user didn't set. */
  Map<String, String> values() {
    var values = new TreeMap<String, String>();
    values.put("maxmemory", String.valueOf(data()));
    values.put("repl-backlog-size", String.valueOf(backlog()));
    values.keySet().removeAll(set.keySet());
    return values;
  }

  /** Reports user settings that don't fit in the memory limit. */
  List<Problem> problems() {
    long most = left - backlog();
    return bytes("maxmemory") > most
        ? List.of(
            new Problem(
                "spec.parameters.maxmemory",
                set.getOrDefault("maxmemory", ""),
                "at most %d MiB with this memory limit, or %d MiB to leave memory for snapshots"
                    .formatted(Math.max(0, most / MIB), Math.max(0, data() / MIB))))
        : List.of();
  }

  private long data() {
    return (left - backlog()) * 100 / (snapshots() ? COST_WITH_SNAPSHOTS_PERCENT : COST_PERCENT);
  }

  private long backlog() {
    long wished = bytes("repl-backlog-size");
    return wished > 0 ? wished : Math.clamp(left / 16, LEAST_BACKLOG, MOST_BACKLOG);
  }

  /** Whether the server forks to persist its data, for a snapshot or an AOF rewrite. */
  boolean snapshots() {
    return !RedisValue.words(set.getOrDefault("save", "")).isEmpty()
        || !set.getOrDefault("appendonly", "yes").equalsIgnoreCase("no");
  }

  private long bytes(String name) {
    return Parameter.bytes(set.getOrDefault(name, ""))
        .map(value -> value.min(BigDecimal.valueOf(Long.MAX_VALUE / 4)).longValue())
        .orElse(0L);
  }
}
