package io.upm.runtime.engine;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A circuit breaker for one plugin build. It trips when five of an operation's last ten calls have
 * failed, so a single bad object or a brief outage does not trip it. Thread-safe.
 */
public final class CircuitBreaker {
  /** The number of recent calls that are tracked per operation. */
  static final int WINDOW_SIZE = 10;

  /** The number of failures in the window that trips the breaker. */
  static final int FAILURE_THRESHOLD = 5;

  private final Runnable onTrip;
  private final Map<String, Window> operations = new TreeMap<>();
  private long calls;
  private long faults;

  /** An operation that failed too often. */
  public record Trip(String operation, int faults, int of, String last) {
    /** Returns the message, without the plugin's name. */
    public String sentence() {
      return "%s failed in %d of its last %d calls; last error: %s"
          .formatted(operation, faults, of, last);
    }
  }

  /** The calls since the build became active, and how many of them failed. */
  public record CallCounts(long calls, long faults) {
    public static final CallCounts NONE = new CallCounts(0, 0);
  }

  private static final class Window {
    private final Deque<Boolean> failed = new ArrayDeque<>();
    private String last = "";

    private int faults() {
      return (int) failed.stream().filter(one -> one).count();
    }

    private void record(boolean fault) {
      if (failed.size() == WINDOW_SIZE) {
        failed.removeFirst();
      }
      failed.addLast(fault);
    }
  }

  /**
   * @param onTrip called on the failing call's thread when the breaker trips
   */
  CircuitBreaker(Runnable onTrip) {
    this.onTrip = onTrip;
  }

  synchronized void recordSuccess(String operation) {
    calls++;
    operations.computeIfAbsent(operation, name -> new Window()).record(false);
  }

  void recordFailure(String operation, String reason) {
    boolean trips;
    synchronized (this) {
      boolean before = trip().isPresent();
      calls++;
      faults++;
      Window of = operations.computeIfAbsent(operation, name -> new Window());
      of.record(true);
      of.last = reason;
      trips = !before && trip().isPresent();
    }
    if (trips) {
      onTrip.run();
    }
  }

  /** Clears all counts, when the build is activated again. */
  synchronized void reset() {
    operations.clear();
    calls = 0;
    faults = 0;
  }

  /** Returns the first operation that fails too often, if any. */
  public synchronized Optional<Trip> trip() {
    return operations.entrySet().stream()
        .filter(entry -> entry.getValue().faults() >= FAILURE_THRESHOLD)
        .findFirst()
        .map(entry ->
            new Trip(
                entry.getKey(),
                entry.getValue().faults(),
                entry.getValue().failed.size(),
                entry.getValue().last));
  }

  public synchronized CallCounts callCounts() {
    return new CallCounts(calls, faults);
  }
}
