package io.upm.plugin.redis.engine;

import io.upm.plugin.redis.client.Info;
import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Detects that a replica has missed a ping from its source. Redis reports the idle time only in
 * whole seconds, so this watches the read offset, which every ping advances.
 */
final class SourceSilence {
  /** How late a ping may be. */
  private static final Duration LATE = Duration.ofMillis(150);

  /** Avoids reading the configuration at every poll. */
  private static final Duration SHORTEST_PING = Duration.ofSeconds(1);

  private final LongSupplier nanoTime;
  private String place = "";
  private long since;
  private boolean missed;

  SourceSilence(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /**
   * Updates the state from the server's INFO.
   *
   * @param pingPeriod the interval between an idle source's pings
   * @return whether the link is up but a ping is overdue
   */
  synchronized boolean note(Info info, Supplier<Duration> ping) {
    String now =
        info.is("master_link_status", "up")
            ? info.get("master_replid") + ":" + info.get("slave_read_repl_offset")
            : "";
    if (now.isEmpty() || !now.equals(place)) {
      place = now;
      since = nanoTime.getAsLong();
    }
    Duration silence = Duration.ofNanos(nanoTime.getAsLong() - since).minus(LATE);
    missed = silence.compareTo(SHORTEST_PING) > 0 && silence.compareTo(ping.get()) > 0;
    return missed;
  }

  /** Whether the link was up at the last update. */
  synchronized boolean isLinked() {
    return !place.isEmpty();
  }

  synchronized boolean isMissed() {
    return missed;
  }
}
