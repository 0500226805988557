package io.upm.runtime.steps;

import java.time.Duration;
import java.time.Instant;

/** How often a step that no event ends is checked. */
public final class PollInterval {
  private static final long MIN_MILLIS = 120;
  private static final long MAX_MILLIS = 10_000;

  /** Polling prolongs a step by at most one part in this many. */
  private static final int POLLS_PER_AGE = 40;

  private PollInterval() {}

  /** Returns the pause for a step that began at this time. */
  public static Duration after(Instant since, Instant now) {
    return Duration.ofMillis(
        Math.clamp(
            Duration.between(since, now).toMillis() / POLLS_PER_AGE, MIN_MILLIS, MAX_MILLIS));
  }
}
