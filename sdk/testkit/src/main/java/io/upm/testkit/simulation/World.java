package io.upm.testkit.simulation;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * The virtual time, network and processes of one history. Nothing in it blocks: time jumps to the
 * next event. All events run sequentially on one thread.
 */
public final class World {
  /**
   * The name of the runtime's process, which makes the decisions. All other processes are nodes.
   */
  public static final String RUNTIME = "runtime";

  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

  /** Events at the same time run in the order in which they were scheduled. */
  private record Event(long at, long order, Runnable what) implements Comparable<Event> {
    @Override
    public int compareTo(Event other) {
      return at == other.at ? Long.compare(order, other.order) : Long.compare(at, other.at);
    }
  }

  private final Chance chance;
  private final boolean traced;
  private final List<String> trace = new ArrayList<>();
  private final Map<String, Long> tally = new HashMap<>();
  private final Map<String, Duration> clocks = new HashMap<>();
  private final PriorityQueue<Event> events = new PriorityQueue<>();
  private final Network network = new Network();
  private final Writes writes = new Writes();
  private long now;
  private long nextOrder;

  World(Chance chance, boolean traced) {
    this.chance = chance;
    this.traced = traced;
  }

  public Chance chance() {
    return chance;
  }

  public Network network() {
    return network;
  }

  /** Returns what clients wrote, and which writes were acknowledged. */
  public Writes writes() {
    return writes;
  }

  /** Returns the true time, which no process knows. */
  public Instant now() {
    return START.plusNanos(now);
  }

  /** Returns the time on a process's own clock. */
  public Instant clock(String place) {
    return now().plus(clocks.getOrDefault(place, Duration.ZERO));
  }

  void setClock(String place, Duration skew) {
    clocks.put(place, skew);
  }

  /** Returns the time since the history started. */
  Duration elapsed() {
    return Duration.ofNanos(now);
  }

  /** Schedules an event. */
  public void after(Duration delay, Runnable what) {
    events.add(new Event(now + delay.toNanos(), nextOrder++, what));
  }

  /** Runs the next event. */
  void next() {
    Event next = events.remove();
    now = next.at();
    next.what().run();
  }

  /** Whether a trace is being recorded. */
  boolean isTraced() {
    return traced;
  }

  /** Adds a line to the trace. It is formatted only if the history is traced. */
  public void note(String format, @Nullable Object... values) {
    if (traced) {
      trace.add("%9.3f  %s".formatted(now / 1e9, format.formatted(values)));
    }
  }

  /** Counts an event across all histories, to show what they have covered. */
  public void count(String what) {
    tally.merge(what, 1L, Long::sum);
  }

  List<String> trace() {
    return trace;
  }

  Map<String, Long> tally() {
    return tally;
  }
}
