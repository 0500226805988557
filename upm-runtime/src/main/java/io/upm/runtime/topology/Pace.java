package io.upm.runtime.topology;

import io.upm.spi.topology.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the delay until a topology's next reconciliation. A reconciler never spins, whatever the
 * plugin decides: repeated steps and consecutive failures back off exponentially, up to a minute.
 * Not thread-safe.
 */
final class Pace {
  /** For a healthy topology whose nodes all have agents that report changes. */
  static final Duration CALM = Duration.ofSeconds(30);

  /** For a topology that is unhealthy or has nodes without agents. */
  static final Duration WATCHFUL = Duration.ofSeconds(5);

  /** For a topology with an operation in progress that may keep clients waiting. */
  static final Duration BRISK = Duration.ofMillis(250);

  private static final Duration BREATH = Duration.ofMillis(20);
  private static final Duration SHORTEST = Duration.ofMillis(100);
  private static final Duration FIRST_PAUSE = Duration.ofMillis(500);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(60);

  /** How many different steps may follow each other without a delay. */
  private static final int BURST = 64;

  private @Nullable Step last;
  private int repeats;
  private int burst;
  private int failures;
  private int expired;

  /** Returns the delay after a reconciliation that found nothing to do. */
  Duration afterLook(boolean calm, Optional<Instant> deadline, Instant now) {
    last = null;
    repeats = 0;
    burst = 0;
    failures = 0;
    Duration usual = calm ? CALM : WATCHFUL;
    Duration left = deadline.map(until -> Duration.between(now, until)).orElse(usual);
    if (left.compareTo(SHORTEST) >= 0) {
      expired = 0;
      return shorter(left, usual);
    }
    expired++;
    return expired == 1 ? SHORTEST : shorter(doubled(expired), usual);
  }

  /** Returns the delay while an intent is in progress and there is no step to perform yet. */
  Duration afterLookUnderWay(Optional<Instant> deadline, Instant now) {
    last = null;
    repeats = 0;
    burst = 0;
    failures = 0;
    return deadline
        .filter(now::isBefore)
        .map(until -> shorter(Duration.between(now, until), BRISK))
        .map(left -> left.compareTo(BREATH) < 0 ? BREATH : left)
        .orElse(BRISK);
  }

  /** Returns the delay after a successful step: none, unless it repeats the previous step. */
  Duration afterStep(Step step) {
    failures = 0;
    repeats = step.equals(last) ? repeats + 1 : 0;
    last = step;
    return repeats > 0 ? doubled(repeats) : afterProgress();
  }

  /** Returns the delay after the memory was persisted. */
  Duration afterProgress() {
    failures = 0;
    return afterConflict();
  }

  /**
   * Returns the delay after a concurrent change of the object or plugin: none, unless it recurs.
   */
  Duration afterConflict() {
    burst++;
    return burst > BURST ? WATCHFUL : Duration.ZERO;
  }

  Duration afterFailure() {
    failures++;
    return doubled(failures);
  }

  private static Duration doubled(int times) {
    return shorter(FIRST_PAUSE.multipliedBy(1L << Math.min(times - 1, 10)), LONGEST_PAUSE);
  }

  private static Duration shorter(Duration one, Duration other) {
    return one.compareTo(other) < 0 ? one : other;
  }
}
