package io.upm.plugin.postgresql.config;

import io.upm.spi.engine.Limits;
import java.util.Map;

/**
 * The settings that are derived from a unit's memory and CPUs. None of them must be as high on a
 * standby as on its primary, so units can be resized in any order. Has no side effects.
 */
final class PostgresSizing {
  private static final long AGENT_MIB = 192;
  private static final long WITHOUT_LIMIT_MIB = 1024;
  private static final long BYTES_PER_LOCK = 400;
  private static final long MAX_LOCKS = 500_000;

  private PostgresSizing() {}

  /** Returns the memory that remains for the server after the agent's share. */
  static long memoryMiB(Limits limits) {
    return (limits.memoryBytes() == 0 ? WITHOUT_LIMIT_MIB : limits.memoryMiB()) - AGENT_MIB;
  }

  /**
   * Returns the size of a temporary server's lock table, because an export locks all its tables at
   * once. A sixteenth of the memory is enough: the session needs far more for each table.
   */
  static long locksForExport(Limits limits) {
    return Math.min((memoryMiB(limits) << 20) / 16 / BYTES_PER_LOCK, MAX_LOCKS);
  }

  static Map<String, String> settings(Limits limits, long connections) {
    long memory = memoryMiB(limits);
    long cores = limits.cpuMillis() == 0 ? 4 : Math.ceilDiv(limits.cpuMillis(), 1000);
    return Map.of(
        "shared_buffers", memory / 4 + "MB",
        "effective_cache_size", memory * 3 / 4 + "MB",
        "maintenance_work_mem", Math.clamp(memory / 16, 16, 2048) + "MB",
        "work_mem", Math.clamp(memory * 1024 / 4 / connections, 1024, 256 * 1024) + "kB",
        "max_parallel_workers", Long.toString(Math.min(cores, 8)),
        "max_parallel_workers_per_gather", Long.toString(Math.min(cores / 2, 4)),
        "max_parallel_maintenance_workers", Long.toString(Math.min(cores / 2, 4)));
  }
}
