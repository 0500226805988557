package io.upm.acceptance.node.support;

import io.upm.testkit.DataSafetyError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/** Writes numbered rows, one after the other, and remembers which were acknowledged. */
public final class NumberedWriter implements AutoCloseable {
  /** Limits the write rate, so that a new replica on the same two cores can catch up. */
  private static final long PERIOD_MILLIS = 25;

  /** The timeout for reading the rows back. */
  private static final int READ_MILLIS = 20_000;

  private final Ledger ledger;
  private final NavigableSet<Long> acknowledged = new ConcurrentSkipListSet<>();
  private final NavigableSet<Long> unsafe = new ConcurrentSkipListSet<>();
  private final AtomicLong number = new AtomicLong(System.currentTimeMillis() * 1000);
  private final Queue<String> errors = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean running = new AtomicBoolean(true);
  private final AtomicReference<Duration> longest = new AtomicReference<>(Duration.ZERO);
  private final int patienceMillis;
  private volatile long last = System.nanoTime();
  private volatile long newest;
  private volatile long periodMillis = PERIOD_MILLIS;
  private final Thread thread;

  private NumberedWriter(Ledger ledger, int patienceMillis) {
    this.ledger = ledger;
    this.patienceMillis = patienceMillis;
    this.thread = Thread.ofVirtual().name("writer").start(this::write);
  }

  public static NumberedWriter start(DatabaseClient database) {
    return start(database, 20_000);
  }

  public static NumberedWriter start(DatabaseClient database, int patienceMillis) {
    return start(new MysqlLedger(database), patienceMillis);
  }

  /**
   * @param patienceMillis how long the writer waits for a response before it reconnects
   */
  public static NumberedWriter start(Ledger ledger, int patienceMillis) {
    try {
      ledger.prepare();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new NumberedWriter(ledger, patienceMillis);
  }

  public static void awaitRows(Cluster cluster, DatabaseClient database, Set<Long> acknowledged) {
    awaitRows(cluster, new MysqlLedger(database), acknowledged);
  }

  /** Waits until the server has every acknowledged row. */
  public static void awaitRows(Cluster cluster, Ledger ledger, Set<Long> acknowledged) {
    var lastResult = new AtomicReference<String>("No read has ended.");
    try {
      cluster.awaitData(
          "the server has all %d acknowledged rows".formatted(acknowledged.size()),
          () -> {
            try {
              int lacking = missing(ledger, acknowledged).size();
              lastResult.set("The last read lacked %d rows.".formatted(lacking));
              return lacking == 0;
            } catch (IOException e) {
              lastResult.set("The last read failed: %s.".formatted(e));
              return false;
            }
          });
    } catch (DataSafetyError e) {
      throw new DataSafetyError(lastResult.get() + " " + e.getMessage(), e.getCause());
    }
  }

  /** Returns the acknowledged rows that the server lacks. */
  public static Set<Long> missing(Ledger ledger, Set<Long> acknowledged) throws IOException {
    if (acknowledged.isEmpty()) {
      return Set.of();
    }
    // Skip older rows, because there may be many.
    long first = acknowledged.stream().mapToLong(Long::longValue).min().orElseThrow();
    try (var page = ledger.open(READ_MILLIS, READ_MILLIS)) {
      var left = new HashSet<Long>(acknowledged);
      left.removeAll(page.from(first));
      return left;
    }
  }

  /** Writes at a tenth of the rate, for a long test in which new replicas must catch up. */
  public NumberedWriter slowly() {
    periodMillis = 10 * PERIOD_MILLIS;
    return this;
  }

  /** Reserves the next row number. Other clients of the same table use this too. */
  long take() {
    return number.incrementAndGet();
  }

  /** Returns the last acknowledged row, or 0 if there is none. */
  public long newest() {
    return newest;
  }

  public int acknowledgedSoFar() {
    return acknowledged.size();
  }

  /** Returns the acknowledged rows above this number. */
  public Set<Long> acknowledgedAfter(long row) {
    return Set.copyOf(acknowledged.tailSet(row, false));
  }

  /** Returns the rows above this number that were accepted without a durability guarantee. */
  Set<Long> unsafeAfter(long row) {
    return Set.copyOf(unsafe.tailSet(row, false));
  }

  /** Whether writes have paused for that long, now or since the last {@link #longestPause} call. */
  boolean pausesFor(Duration time) {
    return System.nanoTime() - last > time.toNanos() || longest.get().compareTo(time) > 0;
  }

  /** Returns the longest time between two acknowledged rows since the last call. */
  public Duration longestPause() {
    return longest.getAndSet(Duration.ZERO);
  }

  /** Resets the longest pause. An ongoing pause counts only from now. */
  public void countFromNow() {
    last = System.nanoTime();
    longest.set(Duration.ZERO);
  }

  /** Returns the errors that the writer has received. */
  public List<String> errors() {
    return List.copyOf(errors);
  }

  /** Stops writing, and returns the acknowledged rows. */
  public Set<Long> stop() {
    close();
    return Set.copyOf(acknowledged);
  }

  @Override
  public void close() {
    running.set(false);
    try {
      if (!thread.join(Duration.ofSeconds(30))) {
        thread.interrupt();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void write() {
    while (running.get()) {
      try (var page = ledger.open(patienceMillis, patienceMillis)) {
        while (running.get()) {
          long next = take();
          switch (page.write(next)) {
            case SAFE -> acknowledged(next);
            case TAKEN -> unsafe.add(next);
            case REFUSED -> throw new IOException("the server takes no writes");
          }
          pause(periodMillis);
        }
      } catch (IOException e) {
        errors.add(e.toString());
        pause(periodMillis);
      }
    }
  }

  private void acknowledged(long row) {
    acknowledged.add(row);
    newest = row;
    Duration pause = Duration.ofNanos(System.nanoTime() - last);
    last = System.nanoTime();
    longest.accumulateAndGet(pause, (one, other) -> one.compareTo(other) > 0 ? one : other);
  }

  /** This sleep limits the write rate. It doesn't wait for a condition. */
  private static void pause(long millis) {
    try {
      TimeUnit.MILLISECONDS.sleep(millis);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
