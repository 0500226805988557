package io.upm.testkit.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Writes ids at a steady rate, reconnects after each error, and records the acknowledged ids. */
final class BackgroundWriter implements AutoCloseable {
  private static final Duration WRITE_INTERVAL = Duration.ofMillis(50);
  private static final Duration RECONNECT_INTERVAL = Duration.ofMillis(500);
  private static final int WRITES_TO_AWAIT = 5;

  /** An id is never used twice, not even in a set that was restored from another. */
  private static final AtomicLong LAST_ID = new AtomicLong();

  private final Callable<EngineAdapter.IdWriter> connect;
  private final Set<Long> acknowledged;
  private final Thread thread;
  private final AtomicLong errors = new AtomicLong();
  private volatile boolean closed;
  private volatile @Nullable Throwable lastError;

  BackgroundWriter(Callable<EngineAdapter.IdWriter> connect, Set<Long> acknowledged) {
    this.connect = connect;
    this.acknowledged = acknowledged;
    thread = Thread.ofPlatform().daemon().name("scenario-writer").start(this::writeUntilClosed);
  }

  void awaitMoreWrites() {
    int target = acknowledged.size() + WRITES_TO_AWAIT;
    Eventually.passes(
        "writes are acknowledged",
        () ->
            assertThat(acknowledged.size())
                .as("last error: %s", lastError)
                .isGreaterThanOrEqualTo(target));
  }

  /** Returns how many writes and logins have failed. */
  long errors() {
    return errors.get();
  }

  @Nullable Throwable lastError() {
    return lastError;
  }

  void writeNextId(EngineAdapter.IdWriter writer) throws Exception {
    long id = LAST_ID.incrementAndGet();
    writer.write(id);
    acknowledged.add(id);
  }

  private void writeUntilClosed() {
    while (!closed) {
      try (EngineAdapter.IdWriter writer = connect.call()) {
        while (!closed) {
          writeNextId(writer);
          LockSupport.parkNanos(WRITE_INTERVAL.toNanos());
        }
      } catch (Exception | AssertionError e) {
        lastError = e;
        errors.incrementAndGet();
        LockSupport.parkNanos(RECONNECT_INTERVAL.toNanos());
      }
    }
  }

  @Override
  public void close() {
    closed = true;
    try {
      if (!thread.join(Duration.ofMinutes(1))) {
        thread.interrupt();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
