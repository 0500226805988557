package io.upm.operations.operation;

import java.time.Duration;

/**
 * Pauses for a twentieth of the time that has passed since its creation. So the end of a short
 * operation is seen at once, and a long one causes few requests.
 */
public final class GrowingPause implements Poller.Pause {
  private static final Duration MIN_PAUSE = Duration.ofMillis(100);

  /** A longer pause would make the progress look stuck. */
  private static final Duration MAX_PAUSE = Duration.ofSeconds(2);

  private final long beganNanos = System.nanoTime();

  @Override
  public void await() throws InterruptedException {
    Thread.sleep(after(Duration.ofNanos(System.nanoTime() - beganNanos)));
  }

  static Duration after(Duration elapsed) {
    return Duration.ofNanos(
        Math.clamp(elapsed.toNanos() / 20, MIN_PAUSE.toNanos(), MAX_PAUSE.toNanos()));
  }
}
