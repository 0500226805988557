package io.upm.testkit.simulation;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;

/**
 * The seeded source of all randomness in one simulated history. The same seed gives the same
 * history.
 */
public final class Chance {
  private final SplittableRandom random;

  private Chance(SplittableRandom random) {
    this.random = random;
  }

  static Chance of(long seed) {
    return new Chance(new SplittableRandom(seed));
  }

  /** Returns an independent source, so that drawing from it doesn't affect this one. */
  Chance split() {
    return new Chance(random.split());
  }

  /** Returns a number from 0 up to, but not including, the bound. */
  public int below(int bound) {
    return random.nextInt(bound);
  }

  /** Returns true with a probability of one in {@code times}. */
  public boolean oneIn(int times) {
    return random.nextInt(times) == 0;
  }

  public <T> T pick(List<T> from) {
    return from.get(random.nextInt(from.size()));
  }

  public Duration between(Duration least, Duration most) {
    return Duration.ofNanos(random.nextLong(least.toNanos(), most.toNanos() + 1));
  }
}
