package io.upm.acceptance.node.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Repeats a client's session in the background, as an application does that reconnects. The thread
 * is virtual, so an interrupt closes the socket on which it waits.
 */
public final class ClientLoop {
  private static final Duration RECONNECT_INTERVAL = Duration.ofMillis(500);

  private final Session session;
  private final AtomicLong errors = new AtomicLong();
  private volatile Throwable lastError;
  private volatile Thread thread;

  /** Connects, and works until it is done, fails or is interrupted. */
  @FunctionalInterface
  public interface Session {
    void run() throws Exception;
  }

  public ClientLoop(Session session) {
    this.session = session;
  }

  /** Does nothing if the loop is running. */
  public void start() {
    if (thread == null) {
      thread = Thread.ofVirtual().name("bystander").unstarted(this::repeat);
      thread.start();
    }
  }

  /** Returns when the session has ended. */
  public void stop() {
    Thread stopping = thread;
    thread = null;
    if (stopping == null) {
      return;
    }
    try {
      // A driver may swallow an interrupt.
      for (int attempt = 0; attempt < 120 && stopping.isAlive(); attempt++) {
        stopping.interrupt();
        stopping.join(RECONNECT_INTERVAL.toMillis());
      }
      assertThat(stopping.isAlive()).as("a stopped client still runs").isFalse();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  public String describeErrors() {
    return lastError == null
        ? "no errors"
        : "%d errors, the last: %s"
            .formatted(errors.get(), lastError.toString().replaceAll("\\s+", " "));
  }

  private boolean isRunning() {
    return Thread.currentThread().equals(thread);
  }

  private void repeat() {
    while (isRunning()) {
      try {
        Thread.sleep(RECONNECT_INTERVAL);
        session.run();
      } catch (Exception | AssertionError e) {
        if (isRunning()) {
          errors.incrementAndGet();
          lastError = e;
        }
      }
    }
  }
}
