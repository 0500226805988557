package io.upm.plugin.mysql.config;

import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.Limits;

/**
 * Divides a unit's memory limit, in bytes. The buffer pool gets what remains after everything else.
 *
 * <p>The constants are anonymous memory, measured on 8.0.33 and 9.7.4 with the rendered
 * configuration, a full buffer pool and every connection in use, and rounded up.
 *
 * @param limit the container's limit
 * @param fixed the agent, and the server without buffer pool and connections
 * @param instrumentation the performance schema
 * @param connections all connections
 * @param temporary in-memory temporary tables
 * @param applying the applier's queue on a replica
 */
record MemoryPlan(
    long limit, long fixed, long instrumentation, long connections, long temporary, long applying) {

  static final long MIB = 1L << 20;
  static final long GIB = 1L << 30;

  /** With a smaller pool, the server spends its time rereading pages. */
  static final long MIN_BUFFER_POOL = 64 * MIB;

  /** A unit without a memory limit is sized for this much. */
  private static final long UNLIMITED = GIB;

  /** The minimum size of a group member's message cache. */
  private static final long MIN_MESSAGE_CACHE = 128 * MIB;

  private static final long AGENT = 100 * MIB;
  private static final long INSTRUMENTATION = 180 * MIB;
  private static final long PER_CONNECTION = 600 << 10;

  /** The share of the limit that stays free for large statements and kernel memory. */
  private static final int HEADROOM_PERCENT = 5;

  /** The pool itself, plus InnoDB's control structures for its pages. */
  private static final int POOL_COST_PERCENT = 107;

  /** The inputs that users can change. */
  record Settings(long connections, boolean instrumented, long temporary, long applying) {}

  static MemoryPlan of(EngineVersion version, Limits limits, Settings settings) {
    return new MemoryPlan(
        memory(limits),
        AGENT + server(version),
        settings.instrumented() ? INSTRUMENTATION : 0,
        settings.connections() * PER_CONNECTION,
        settings.temporary(),
        settings.applying());
  }

  /** Reserves a group member's message cache, as far as the minimum buffer pool allows. */
  MemoryPlan forGroupMember() {
    long spare = Math.max(0, bufferPool() - MIN_BUFFER_POOL) * POOL_COST_PERCENT / 100;
    return new MemoryPlan(
        limit,
        fixed + Math.min(MIN_MESSAGE_CACHE, spare),
        instrumentation,
        connections,
        temporary,
        applying);
  }

  static long memory(Limits limits) {
    return limits.memoryBytes() == 0 ? UNLIMITED : limits.memoryBytes();
  }

  /** Returns the largest buffer pool that fits. It is negative if even the rest doesn't fit. */
  long bufferPool() {
    long left = limit - headroom() - fixed - instrumentation - connections - temporary - applying;
    return left * 100 / POOL_COST_PERCENT;
  }

  /** Returns how many connections fit with the minimum buffer pool. It is negative if none do. */
  long maxConnections() {
    long spare = bufferPool() - MIN_BUFFER_POOL;
    return (connections + spare * POOL_COST_PERCENT / 100) / PER_CONNECTION;
  }

  private long headroom() {
    return limit * HEADROOM_PERCENT / 100;
  }

  private static long server(EngineVersion version) {
    return (version.before("8.4") ? 120 : 190) * MIB;
  }
}
