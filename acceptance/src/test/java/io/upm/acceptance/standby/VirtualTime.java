package io.upm.acceptance.standby;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;

/**
 * The time, the events and the trace of one history. The product's code blocks on the bucket, so it
 * runs in tasks that can sleep in virtual time. Only one event or task runs at any moment, which
 * keeps a history deterministic.
 */
final class VirtualTime implements AutoCloseable {
  static final Instant START = Instant.parse("2027-01-01T00:00:00Z");

  private final PriorityQueue<Event> events =
      new PriorityQueue<>(Comparator.comparing(Event::at).thenComparingLong(Event::order));
  private final Semaphore yielded = new Semaphore(0);
  private final List<Semaphore> sleepers = new ArrayList<>();
  private final List<String> trace = new ArrayList<>();
  private final Map<String, Long> tally = new TreeMap<>();
  private Optional<String> violation = Optional.empty();
  private Instant now = START;
  private long nextOrder;
  private boolean isClosed;

  private record Event(Instant at, long order, Runnable action) {}

  /** Unwinds a task whose process has ended. */
  static final class KilledException extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  Instant now() {
    return now;
  }

  boolean isWithin(Duration period, Instant since) {
    return since.plus(period).isAfter(now);
  }

  void after(Duration delay, Runnable action) {
    events.add(new Event(now.plus(delay), nextOrder++, action));
  }

  void every(Duration interval, Runnable action) {
    after(
        interval,
        () -> {
          action.run();
          every(interval, action);
        });
  }

  /** Runs the events of a period, but none after a violation. */
  void runFor(Duration period) {
    Instant end = now.plus(period);
    while (violation.isEmpty() && !events.isEmpty() && !events.element().at().isAfter(end)) {
      Event next = events.remove();
      now = next.at();
      next.action().run();
    }
    now = end;
  }

  /** Runs a task until it ends or sleeps. Only events may call this. */
  void startTask(Runnable task) {
    Thread.startVirtualThread(() -> {
      try {
        task.run();
      } catch (KilledException expected) {
        // Its process has crashed, or the history has ended.
      } catch (RuntimeException | Error e) {
        fail("A task failed: %s at %s", e, Stream.of(e.getStackTrace()).limit(4).toList());
      } finally {
        yielded.release();
      }
    });
    yielded.acquireUninterruptibly();
  }

  /** Suspends the current task. A thread that the task waits for may call this too. */
  void sleep(Duration duration) {
    if (!isClosed) {
      var sleeper = new Semaphore(0);
      sleepers.add(sleeper);
      after(duration, () -> resume(sleeper));
      yielded.release();
      sleeper.acquireUninterruptibly();
    }
    if (isClosed) {
      throw new KilledException();
    }
  }

  private void resume(Semaphore sleeper) {
    sleepers.remove(sleeper);
    sleeper.release();
    yielded.acquireUninterruptibly();
  }

  void note(String format, Object... values) {
    if (violation.isEmpty() && !isClosed) {
      trace.add(format(now) + "  " + format.formatted(values));
    }
  }

  static String format(Instant time) {
    return time.toString().substring("2027-01-01T".length(), "2027-01-01T00:00:00".length());
  }

  /** Counts an event, to show what the histories have covered. */
  void count(String event) {
    tally.merge(event, 1L, Long::sum);
  }

  /** Ends the history. It throws nothing, because the product would catch that. */
  void fail(String format, Object... values) {
    note("BROKEN " + format, values);
    violation = violation.or(() -> Optional.of(format.formatted(values)));
  }

  Optional<String> violation() {
    return violation;
  }

  List<String> trace() {
    return trace;
  }

  Map<String, Long> tally() {
    return tally;
  }

  @Override
  public void close() {
    isClosed = true;
    List.copyOf(sleepers).forEach(this::resume);
  }
}
