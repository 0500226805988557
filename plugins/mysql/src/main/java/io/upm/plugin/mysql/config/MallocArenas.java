package io.upm.plugin.mysql.config;

import io.upm.spi.engine.Limits;
import java.util.Map;

/**
 * Limits the malloc arenas of a server. Each start of replication may get another arena, which then
 * keeps up to three times the size of the applier's queue. By default glibc allows eight for each
 * core of the node, whatever the memory limit is.
 */
public final class MallocArenas {
  private static final String VARIABLE = "MALLOC_ARENA_MAX";
  private static final long MEMORY_PER_FURTHER_ARENA = 4 * MemoryPlan.GIB;

  private MallocArenas() {}

  /** Returns the variables to add to the server's environment. The user's own value is kept. */
  public static Map<String, String> environment(Limits limits, Map<String, String> settings) {
    return limits.memoryBytes() == 0 || settings.containsKey(VARIABLE)
        ? Map.of()
        : Map.of(VARIABLE, Long.toString(1 + limits.memoryBytes() / MEMORY_PER_FURTHER_ARENA));
  }
}
