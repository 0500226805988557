package io.upm.runtime.agent;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Detects agents whose heartbeats have stopped. One thread checks all of them periodically, because
 * a timer per agent would fire hundreds of times per second in a large fleet.
 */
final class HeartbeatMonitor implements AutoCloseable {
  /** A timeout is detected late by at most the limit divided by this number. */
  private static final int CHECKS_PER_TIMEOUT = 16;

  private final Duration limit;
  private final Set<ReportReader> readers = ConcurrentHashMap.newKeySet();
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("agents-silence").factory());

  /**
   * Starts the monitor.
   *
   * @param limit how long an agent may send nothing
   */
  HeartbeatMonitor(Duration limit) {
    this.limit = limit;
    long period = limit.dividedBy(CHECKS_PER_TIMEOUT).toNanos();
    var unused = timer.scheduleAtFixedRate(this::checkAll, period, period, TimeUnit.NANOSECONDS);
  }

  /** Monitors a reader until {@link #forget} is called. */
  void watch(ReportReader reader) {
    readers.add(reader);
  }

  void forget(ReportReader reader) {
    readers.remove(reader);
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }

  private void checkAll() {
    long now = System.nanoTime();
    readers.forEach(reader -> reader.abortIfTimedOut(now, limit));
  }
}
