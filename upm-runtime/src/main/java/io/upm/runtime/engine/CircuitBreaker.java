package io.upm.runtime.engine;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A circuit breaker for one plugin build. It trips when five of an operation's last ten calls have
 * failed, so a single bad object or a brief outage does not trip it. It also collects the weaker
 * signs of a fault, which count only during a probation. Thread-safe.
 */
public final class CircuitBreaker {
  /** The number of recent calls that are tracked per operation. */
  static final int WINDOW_SIZE = 10;

  /** The number of failures in the window that trips the breaker. */
  static final int FAILURE_THRESHOLD = 5;

  /** A rare operation never fills its window, so it has this long to succeed again. */
  static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(20);

  private final Runnable onTrip;
  private final Map<String, Window> operations = new TreeMap<>();
  private long calls;
  private long faults;
  private Optional<String> wrongResult = Optional.empty();
  private Instant doubtedAt = Instant.EPOCH;

  /**
   * The signs of a fault that don't trip the breaker.
   *
   * @param wrongResult what the previous version has shown to be wrong
   * @param lastingFailure the error of an operation that has not succeeded for a while
   * @param undecided whether there may soon be one
   */
  public record Suspicion(
      Optional<String> wrongResult, Optional<String> lastingFailure, boolean undecided) {
    public static final Suspicion NONE =
        new Suspicion(Optional.empty(), Optional.empty(), /* undecided= */ false);
  }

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
    private Optional<Instant> failingSince = Optional.empty();

    private int faults() {
      return (int) failed.stream().filter(one -> one).count();
    }

    private void record(boolean fault) {
      if (failed.size() == WINDOW_SIZE) {
        failed.removeFirst();
      }
      failed.addLast(fault);
      failingSince = fault ? failingSince.or(() -> Optional.of(Instant.now())) : Optional.empty();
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
    wrongResult = Optional.empty();
    doubtedAt = Instant.EPOCH;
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

  synchronized boolean isFirstFailureOf(String operation) {
    Window window = operations.get(operation);
    return window == null || window.last.isEmpty();
  }

  /** Records a result that the previous version disagrees with, which may still be chance. */
  public synchronized void recordDoubt() {
    doubtedAt = Instant.now();
  }

  /** Records that the previous version has shown a result to be wrong. */
  public void recordWrongResult(String description) {
    synchronized (this) {
      wrongResult = wrongResult.or(() -> Optional.of(description));
    }
    onTrip.run();
  }

  public synchronized Suspicion suspicion(Instant now) {
    Instant cutoff = now.minus(RECOVERY_TIMEOUT);
    return new Suspicion(
        wrongResult,
        operations.values().stream()
            .filter(window -> window.failingSince.filter(cutoff::isAfter).isPresent())
            .map(window -> window.last)
            .findFirst(),
        doubtedAt.isAfter(cutoff)
            || operations.values().stream().anyMatch(window -> window.failingSince.isPresent()));
  }
}
