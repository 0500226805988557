package io.upm.plugin.redis.engine;

import io.upm.plugin.redis.client.Info;
import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Whether a replica has missed a ping of its source. Redis tells the silence in whole seconds, so
 * it is measured here: whatever comes from the source, a ping too, raises the offset.
 */
final class SourceSilence {
  /** By how much a ping may be late. */
  private static final Duration LATE = Duration.ofMillis(150);

  /** Spares reading the configuration at each glance. */
  private static final Duration SHORTEST_PING = Duration.ofSeconds(1);

  private final LongSupplier nanoTime;
  private String place = "";
  private long since;
  private boolean missed;

  SourceSilence(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /**
   * Takes note of what the server says now.
   *
   * @param ping how often a source that has nothing to say sends one
   * @return whether the server has a connection to its source, over which not even a ping comes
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

  /** Whether the server had a connection to a source when it was asked last. */
  synchronized boolean isLinked() {
    return !place.isEmpty();
  }

  synchronized boolean isMissed() {
    return missed;
  }
}
