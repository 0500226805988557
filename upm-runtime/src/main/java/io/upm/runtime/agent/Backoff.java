package io.upm.runtime.agent;

import io.upm.records.time.ExponentialBackoff;
import java.time.Duration;

/** Counts the failures in a row, and returns their delays. Not thread-safe. */
final class Backoff {
  private final ExponentialBackoff delays;
  private int failures;

  Backoff(Duration initial, Duration max) {
    this.delays = new ExponentialBackoff(initial, max);
  }

  Duration next() {
    return delays.delayAfter(++failures);
  }

  void reset() {
    failures = 0;
  }
}
