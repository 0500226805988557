package io.upm.hub.engines.telemetry;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Reads a unit's load only when someone asks for it, and shares that reading between all who ask. A
 * unit has at most one reading under way, and a cluster a few. Thread-safe.
 */
final class LoadReadings {
  private static final Duration FRESH_FOR = Duration.ofSeconds(10);
  private static final Duration FIRST_RATE_AFTER = Duration.ofSeconds(2);

  /** An older reading is neither shown nor the start of a rate. */
  private static final Duration KEPT_FOR = Duration.ofMinutes(2);

  private static final int CONCURRENT_READS_PER_CLUSTER = 8;

  /** A reading that may still be under way, and the one before it. */
  record Latest(CompletableFuture<UnitLoad> current, Optional<UnitLoad> previous) {
    Optional<UnitLoad> known() {
      return current.isDone() ? Optional.of(current.join()) : previous;
    }

    private boolean endedBefore(Instant time) {
      return current.isDone() && current.join().time().isBefore(time);
    }
  }

  private final InstantSource clock;
  private final Map<AgentMetrics.Source, Latest> readings = new HashMap<>();
  private final Map<String, Semaphore> permits = new HashMap<>();

  LoadReadings(InstantSource clock) {
    this.clock = clock;
  }

  /**
   * Starts a reading if one is due, and doesn't wait for it.
   *
   * @param reader gets the previous reading
   */
  synchronized Latest request(
      AgentMetrics.Source source, Function<Optional<UnitLoad>, UnitLoad> reader) {
    Instant now = clock.instant();
    Latest last = readings.get(source);
    if (last != null) {
      boolean awaitsRate = last.known().filter(UnitLoad::awaitsRate).isPresent();
      if (!last.endedBefore(now.minus(awaitsRate ? FIRST_RATE_AFTER : FRESH_FOR))) {
        return last;
      }
    }
    Instant oldest = now.minus(KEPT_FOR);
    readings.values().removeIf(one -> one.endedBefore(oldest));
    Optional<UnitLoad> previous = Optional.ofNullable(readings.get(source)).flatMap(Latest::known);
    Semaphore ofCluster =
        permits.computeIfAbsent(
            source.cluster(), _ -> new Semaphore(CONCURRENT_READS_PER_CLUSTER, /* fair= */ true));
    var next =
        new Latest(
            CompletableFuture.supplyAsync(
                () -> read(ofCluster, () -> reader.apply(previous)), Thread::startVirtualThread),
            previous);
    readings.put(source, next);
    return next;
  }

  private UnitLoad read(Semaphore ofCluster, Supplier<UnitLoad> reader) {
    ofCluster.acquireUninterruptibly();
    try {
      return reader.get();
    } catch (RuntimeException e) {
      return UnitLoad.unknown(clock.instant(), String.valueOf(e.getMessage()));
    } finally {
      ofCluster.release();
    }
  }
}
