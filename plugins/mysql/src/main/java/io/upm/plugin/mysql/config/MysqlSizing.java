package io.upm.plugin.mysql.config;

import static io.upm.plugin.mysql.config.MemoryPlan.GIB;
import static io.upm.plugin.mysql.config.MemoryPlan.MIB;
import static java.lang.Math.clamp;

import io.upm.plugin.mysql.MysqlEngine;
import io.upm.spi.Problem;
import io.upm.spi.config.Parameter;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.Limits;
import io.upm.spi.instance.Instance;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Computes the parameters that depend on a unit's memory and CPU. Values that the user has set are
 * kept, and the rest is sized around them.
 */
final class MysqlSizing {
  private static final Set<String> TRUE = Set.of("on", "1", "true");
  private static final String POOL = "innodb_buffer_pool_size";
  private static final String CONNECTIONS = "max_connections";
  private static final long MAX_IO_CAPACITY = 0xFFFF_FFFFL;

  private final EngineVersion version;
  private final Map<String, String> userValues;
  private final long memory;
  private final int cores;
  private final MemoryPlan plan;

  MysqlSizing(Instance instance, Map<String, String> userValues) {
    Limits limits = instance.limits();
    this.version = instance.version();
    this.userValues = userValues;
    this.memory = MemoryPlan.memory(limits);
    this.cores = limits.cpuMillis() == 0 ? 2 : (int) Math.ceilDiv(limits.cpuMillis(), 1000L);
    MemoryPlan basePlan =
        MemoryPlan.of(
            version,
            limits,
            new MemoryPlan.Settings(
                connections(),
                instrumented(),
                temporary(),
                number("replica_pending_jobs_size_max", pending())));
    this.plan =
        instance.mode().equals(MysqlEngine.GROUP_REPLICATION)
            ? basePlan.forGroupMember()
            : basePlan;
  }

  /** Returns the computed values in the order of the file, without those that the user has set. */
  Map<String, String> values() {
    var values = new LinkedHashMap<String, String>();
    sizeMemory(values);
    sizeRedoLog(values);
    sizeThreads(values);
    values.keySet().removeAll(userValues.keySet());
    return values;
  }

  /** Returns the settings that don't fit into the memory limit. */
  List<Problem> problems() {
    var problems = new ArrayList<Problem>();
    long fits = plan.bufferPool();
    if (fits < MemoryPlan.MIN_BUFFER_POOL) {
      problems.add(insufficientMemory());
    } else if (userValues.containsKey(POOL) && bufferPool() > fits) {
      problems.add(
          new Problem(
              "spec.parameters." + POOL,
              userValues.getOrDefault(POOL, ""),
              "at most %d MiB with a memory limit of %d MiB".formatted(fits / MIB, memory / MIB)));
    }
    return problems;
  }

  private Problem insufficientMemory() {
    return userValues.containsKey(CONNECTIONS)
        ? new Problem(
            "spec.parameters." + CONNECTIONS,
            userValues.getOrDefault(CONNECTIONS, ""),
            "at most %d with a memory limit of %d MiB"
                .formatted(Math.max(1, plan.maxConnections()), memory / MIB))
        : new Problem(
            "spec.resources.limits.memory",
            memory / MIB + "Mi",
            "%d MiB more, or smaller values for the parameters that take memory"
                .formatted(Math.ceilDiv(MemoryPlan.MIN_BUFFER_POOL - plan.bufferPool(), MIB)));
  }

  private void sizeMemory(Map<String, String> values) {
    long pool = bufferPool();
    values.put(POOL, String.valueOf(pool));
    values.put("innodb_buffer_pool_instances", String.valueOf(instances(pool)));
    values.put("innodb_buffer_pool_chunk_size", String.valueOf(chunk(pool)));
    values.put("innodb_log_buffer_size", String.valueOf(clamp(memory / 64, 4 * MIB, 64 * MIB)));
    values.put(CONNECTIONS, String.valueOf(connections()));
    values.put("thread_cache_size", String.valueOf(Math.min(100, 8 + connections() / 100)));
    long tables = clamp(2 * connections() + 200, 400, 4000);
    values.put("table_open_cache", String.valueOf(tables));
    values.put(
        "table_definition_cache", String.valueOf(400 + number("table_open_cache", tables) / 2));
    values.put("temptable_max_ram", String.valueOf(temporary()));
    // A mapped file would be the container's page cache: within the same limit, but slower.
    values.put("temptable_max_mmap", "0");
    values.put("replica_pending_jobs_size_max", String.valueOf(pending()));
    values.put("performance_schema", instrumented() ? "ON" : "OFF");
    // A reconnecting replica takes 2 s to stop, so a failover should finish before this timeout,
    // even if the runtime failed too. Without the performance schema, the timeout is the only sign
    // of a silent source.
    values.put("replica_net_timeout", instrumented() ? "10" : "5");
  }

  private void sizeRedoLog(Map<String, String> values) {
    long capacity = clamp(bufferPool() / 2 / MIB * MIB, 64 * MIB, 4 * GIB);
    if (version.atLeast("8.0.30")) {
      values.put("innodb_redo_log_capacity", String.valueOf(capacity));
    } else {
      values.put("innodb_log_file_size", String.valueOf(capacity / 2));
    }
    values.put("innodb_flush_method", "O_DIRECT");
    values.put("innodb_io_capacity_max", String.valueOf(ioCapacityMax()));
  }

  /**
   * Uses the server's own formula at startup. A running server doesn't recompute it, and caps
   * {@code innodb_io_capacity} at the old maximum.
   */
  private long ioCapacityMax() {
    long capacity = number("innodb_io_capacity", version.atLeast("8.4") ? 10_000 : 200);
    return clamp(2 * capacity, 2000, MAX_IO_CAPACITY);
  }

  private void sizeThreads(Map<String, String> values) {
    values.put("innodb_log_writer_threads", cores >= 4 ? "ON" : "OFF");
    values.put("innodb_page_cleaners", String.valueOf(Math.max(1, instances(bufferPool()))));
    values.put("innodb_purge_threads", String.valueOf(clamp(cores, 1, 4)));
    values.put("innodb_parallel_read_threads", String.valueOf(clamp(cores, 1, 4)));
    if (version.atLeast("8.0.27")) {
      values.put("innodb_ddl_threads", String.valueOf(clamp(cores, 1, 4)));
    }
    values.put("table_open_cache_instances", String.valueOf(clamp(cores, 1, 16)));
    values.put("replica_parallel_workers", String.valueOf(clamp(2L * cores, 2, 16)));
  }

  private long connections() {
    return number(CONNECTIONS, clamp(memory / (8 * MIB), 40, 2000));
  }

  private long temporary() {
    return number("temptable_max_ram", clamp(memory / 32, 16 * MIB, GIB));
  }

  private long pending() {
    return clamp(memory / 32, 16 * MIB, 128 * MIB);
  }

  /** Below 1 GiB, the performance schema's 180 MiB are better spent on the buffer pool. */
  private boolean instrumented() {
    String configured = userValues.get("performance_schema");
    return configured == null ? memory >= GIB : TRUE.contains(configured.toLowerCase(Locale.ROOT));
  }

  /**
   * Returns a multiple of chunk size times instances, because the server rounds other values up.
   */
  private long bufferPool() {
    if (userValues.containsKey(POOL)) {
      return number(POOL, 0);
    }
    long fits = Math.max(plan.bufferPool(), MemoryPlan.MIN_BUFFER_POOL);
    long step = chunk(fits) * Math.max(1, instances(fits));
    return step > fits ? fits : fits / step * step;
  }

  private long instances(long pool) {
    return number("innodb_buffer_pool_instances", clamp(pool / GIB, 1, 8));
  }

  private long chunk(long pool) {
    return number("innodb_buffer_pool_chunk_size", pool < GIB ? 8 * MIB : 128 * MIB);
  }

  private long number(String name, long fallback) {
    String value = userValues.get(name);
    return value == null
        ? fallback
        : Parameter.bytes(value).map(MysqlSizing::bounded).orElse(fallback);
  }

  private static long bounded(BigDecimal value) {
    return value.min(BigDecimal.valueOf(1L << 50)).longValue();
  }
}
