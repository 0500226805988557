package io.upm.testkit.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.testkit.DataSafety;
import io.upm.testkit.DataSafetyError;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/** Waits for conditions. An exception counts as "not yet", except for a {@link DataSafetyError}. */
final class Eventually {
  static final Duration TIMEOUT =
      Duration.ofSeconds(Long.getLong("upm.scenarios.timeoutSeconds", 240));
  private static final Duration POLL_INTERVAL = Duration.ofMillis(700);

  private Eventually() {}

  static void holds(String expectation, Callable<Boolean> condition) {
    passes(expectation, () -> assertThat(condition.call()).isTrue());
  }

  static <T> T returns(String expectation, Callable<T> call) {
    var result = new AtomicReference<T>();
    passes(expectation, () -> result.set(call.call()));
    return Objects.requireNonNull(result.get());
  }

  static void passes(String expectation, DataSafety.Check check) {
    passes(expectation, TIMEOUT, check);
  }

  static void passes(String expectation, Duration timeout, DataSafety.Check check) {
    var lastFailure = new AtomicReference<Throwable>();
    try {
      Awaitility.await()
          .atMost(timeout)
          .pollDelay(Duration.ZERO)
          .pollInterval(POLL_INTERVAL)
          .pollInSameThread()
          .dontCatchUncaughtExceptions()
          .ignoreNoExceptions()
          .until(() -> {
            try {
              check.run();
              return true;
            } catch (DataSafetyError | InterruptedException e) {
              throw e;
            } catch (AssertionError | Exception e) {
              lastFailure.set(e);
              return false;
            }
          });
    } catch (ConditionTimeoutException e) {
      throw new ConditionTimeoutException(
          "Waited %d s until %s. The last result was: %s"
              .formatted(timeout.toSeconds(), expectation, lastFailure.get()),
          e);
    }
  }
}
