package io.upm.testkit.engine;

import java.time.Duration;
import java.time.Instant;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Waits for a condition, without a further library on authors' class paths. It is experimental. */
public final class TestWaits {
  /** It allows for a busy machine. */
  public static final Duration TIMEOUT = Duration.ofMinutes(2);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  private TestWaits() {}

  /** Fails with the message if the condition doesn't hold within {@link #TIMEOUT}. */
  public static void until(BooleanSupplier condition, Supplier<String> failure) {
    until(TIMEOUT, condition, failure);
  }

  /** Fails with the message if the condition doesn't hold within the timeout. */
  public static void until(Duration timeout, BooleanSupplier condition, Supplier<String> failure) {
    var _ = untilValue(timeout, condition::getAsBoolean, holds -> holds, _ -> failure.get());
  }

  /**
   * Polls until a value meets the condition, and returns it.
   *
   * @param failure gives the message for the last value, if the timeout passes
   */
  public static <T> T untilValue(
      Duration timeout, Supplier<T> poll, Predicate<T> condition, Function<T, String> failure) {
    Instant deadline = Instant.now().plus(timeout);
    while (true) {
      T value = poll.get();
      if (condition.test(value)) {
        return value;
      }
      if (Instant.now().isAfter(deadline)) {
        throw new AssertionError(failure.apply(value));
      }
      try {
        Thread.sleep(POLL_INTERVAL);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IllegalStateException(e);
      }
    }
  }
}
