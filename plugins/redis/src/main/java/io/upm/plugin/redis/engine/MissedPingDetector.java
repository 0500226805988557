package io.upm.plugin.redis.engine;

import io.upm.plugin.redis.client.RedisInfo;
import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Detects that a replica has missed a ping from its source. Redis reports the idle time only in
 * whole seconds, so this watches the read offset, which every ping advances.
 */
final class MissedPingDetector {
  /** How late a ping may be. */
  private static final Duration TOLERANCE = Duration.ofMillis(150);

  /** Avoids reading the configuration at every poll. */
  private static final Duration SHORTEST_PING = Duration.ofSeconds(1);

  private final LongSupplier nanoTime;
  private String position = "";
  private long since;
  private boolean missed;

  MissedPingDetector(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /**
   * Updates the state from the server's INFO.
   *
   * @param pingPeriod the interval between an idle source's pings
   * @return whether the link is up but a ping is overdue
   */
  synchronized boolean update(RedisInfo info, Supplier<Duration> pingPeriod) {
    String now =
        info.is("master_link_status", "up")
            ? info.get("master_replid") + ":" + info.get("slave_read_repl_offset")
            : "";
    if (now.isEmpty() || !now.equals(position)) {
      position = now;
      since = nanoTime.getAsLong();
    }
    Duration idle = Duration.ofNanos(nanoTime.getAsLong() - since).minus(TOLERANCE);
    missed = idle.compareTo(SHORTEST_PING) > 0 && idle.compareTo(pingPeriod.get()) > 0;
    return missed;
  }

  /** Whether the link was up at the last update. */
  synchronized boolean isLinked() {
    return !position.isEmpty();
  }

  synchronized boolean isMissed() {
    return missed;
  }
}
