package io.upm.runtime.topology;

import io.upm.records.time.ExponentialBackoff;
import io.upm.spi.topology.Intent;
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
final class RequeuePolicy {
  /** For a healthy topology whose nodes all have agents that report changes. */
  static final Duration IDLE_INTERVAL = Duration.ofSeconds(30);

  /** For a topology that is unhealthy or has nodes without agents. */
  static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

  /** For a topology with an operation in progress that may keep clients waiting. */
  static final Duration OPERATION_INTERVAL = Duration.ofMillis(250);

  /** For a follower of a topology whose primary is changing. It isn't notified of each role. */
  static final Duration FOLLOWER_INTERVAL = Duration.ofMillis(750);

  private static final Duration MIN_OPERATION_DELAY = Duration.ofMillis(20);
  private static final Duration MIN_DELAY = Duration.ofMillis(100);
  private static final ExponentialBackoff BACKOFF =
      new ExponentialBackoff(Duration.ofMillis(500), Duration.ofSeconds(60));

  /** How many different steps may follow each other without a delay. */
  private static final int MAX_BURST = 64;

  private @Nullable Step lastStep;
  private int repeats;
  private int burst;
  private int failures;
  private int expiredDeadlines;

  /** Returns the delay after a reconciliation that found nothing to do. */
  Duration afterIdle(boolean healthy, Optional<Instant> deadline, Instant now) {
    lastStep = null;
    repeats = 0;
    burst = 0;
    failures = 0;
    Duration interval = healthy ? IDLE_INTERVAL : POLL_INTERVAL;
    Duration left = deadline.map(until -> Duration.between(now, until)).orElse(interval);
    if (left.compareTo(MIN_DELAY) >= 0) {
      expiredDeadlines = 0;
      return min(left, interval);
    }
    expiredDeadlines++;
    return expiredDeadlines == 1 ? MIN_DELAY : min(BACKOFF.delayAfter(expiredDeadlines), interval);
  }

  /**
   * Returns the delay for an invalid spec. It is long, because an edit triggers a reconciliation.
   */
  Duration afterInvalidSpec(Instant now) {
    return afterIdle(/* healthy= */ true, Optional.empty(), now);
  }

  /** Returns the delay while an intent is in progress and there is no step to perform yet. */
  Duration duringOperation(Optional<Instant> deadline, Instant now) {
    lastStep = null;
    repeats = 0;
    burst = 0;
    failures = 0;
    return deadline
        .filter(now::isBefore)
        .map(until -> min(Duration.between(now, until), OPERATION_INTERVAL))
        .map(left -> left.compareTo(MIN_OPERATION_DELAY) < 0 ? MIN_OPERATION_DELAY : left)
        .orElse(OPERATION_INTERVAL);
  }

  /** Returns the delay after a successful step: none, unless it repeats the previous step. */
  Duration afterStep(Step step) {
    failures = 0;
    repeats = step.equals(lastStep) ? repeats + 1 : 0;
    lastStep = step;
    return repeats > 0 ? BACKOFF.delayAfter(repeats) : afterProgress();
  }

  /** Returns the delay after the memory was persisted. */
  Duration afterProgress() {
    failures = 0;
    return immediatelyUnlessBursting();
  }

  /**
   * Returns the delay after a concurrent change of the object or plugin: none, unless it recurs.
   */
  Duration afterConflict() {
    return immediatelyUnlessBursting();
  }

  private Duration immediatelyUnlessBursting() {
    burst++;
    return burst > MAX_BURST ? POLL_INTERVAL : Duration.ZERO;
  }

  Duration afterFailure() {
    failures++;
    return BACKOFF.delayAfter(failures);
  }

  /**
   * Clients may be waiting for an intent, so a failed step backs off only after its deadline or its
   * first minute.
   */
  static Duration withinIntent(Duration delay, Optional<Intent> intent, Instant now) {
    return intent
            .filter(one -> now.isBefore(one.deadline()))
            .filter(one -> now.isBefore(one.began().plus(BACKOFF.max())))
            .isPresent()
        ? min(delay, BACKOFF.initial())
        : delay;
  }

  static Duration min(Duration one, Duration other) {
    return one.compareTo(other) < 0 ? one : other;
  }
}
