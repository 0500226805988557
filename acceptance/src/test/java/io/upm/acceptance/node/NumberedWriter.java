package io.upm.acceptance.node;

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
final class NumberedWriter implements AutoCloseable {
  /** Bounds the load: a new replica, on the same two cores, must be able to catch up with it. */
  private static final long PERIOD_MILLIS = 25;

  /** For reading what is there. */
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
  private final Thread thread;

  private NumberedWriter(Ledger ledger, int patienceMillis) {
    this.ledger = ledger;
    this.patienceMillis = patienceMillis;
    this.thread = Thread.ofVirtual().name("writer").start(this::write);
  }

  static NumberedWriter start(DatabaseClient database) {
    return start(database, 20_000);
  }

  static NumberedWriter start(DatabaseClient database, int patienceMillis) {
    return start(new MysqlLedger(database), patienceMillis);
  }

  /**
   * @param patienceMillis how long it waits for an answer before it connects anew
   */
  static NumberedWriter start(Ledger ledger, int patienceMillis) {
    try {
      ledger.prepare();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new NumberedWriter(ledger, patienceMillis);
  }

  static void awaitRows(Cluster cluster, DatabaseClient database, Set<Long> acknowledged) {
    awaitRows(cluster, new MysqlLedger(database), acknowledged);
  }

  /** Awaits that a server has every row that was acknowledged to a writer. */
  static void awaitRows(Cluster cluster, Ledger ledger, Set<Long> acknowledged) {
    cluster.awaitData(
        "the server has all %d acknowledged rows".formatted(acknowledged.size()),
        () -> {
          try {
            return missing(ledger, acknowledged).isEmpty();
          } catch (IOException e) {
            return false;
          }
        });
  }

  /** Those of the acknowledged rows that a server lacks. */
  static Set<Long> missing(Ledger ledger, Set<Long> acknowledged) throws IOException {
    if (acknowledged.isEmpty()) {
      return Set.of();
    }
    // Older ones aren't read, of which there may be many.
    long first = acknowledged.stream().mapToLong(Long::longValue).min().orElseThrow();
    try (var page = ledger.open(READ_MILLIS, READ_MILLIS)) {
      var left = new HashSet<Long>(acknowledged);
      left.removeAll(page.from(first));
      return left;
    }
  }

  /** Number for a row that another client writes into the same table. */
  long take() {
    return number.incrementAndGet();
  }

  /** The row that was acknowledged last; 0 when none was. */
  long newest() {
    return newest;
  }

  int acknowledgedSoFar() {
    return acknowledged.size();
  }

  /** Those so far that have a higher number. */
  Set<Long> acknowledgedAfter(long row) {
    return Set.copyOf(acknowledged.tailSet(row, false));
  }

  /** Those with a higher number that were acknowledged without a promise. */
  Set<Long> unsafeAfter(long row) {
    return Set.copyOf(unsafe.tailSet(row, false));
  }

  /** Whether nothing was acknowledged for that long, now or since {@link #longestPause}. */
  boolean pausesFor(Duration time) {
    return System.nanoTime() - last > time.toNanos() || longest.get().compareTo(time) > 0;
  }

  /** Longest time between two acknowledged rows since this was asked last. */
  Duration longestPause() {
    return longest.getAndSet(Duration.ZERO);
  }

  /** Has a pause that lasts count from now on only. */
  void countFromNow() {
    last = System.nanoTime();
    longest.set(Duration.ZERO);
  }

  /** What went wrong for it as a client. */
  List<String> errors() {
    return List.copyOf(errors);
  }

  /** Ends the writing. */
  Set<Long> stop() {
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
          pause(PERIOD_MILLIS);
        }
      } catch (IOException e) {
        errors.add(e.toString());
        pause(PERIOD_MILLIS);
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

  /** A rate, not a wait for a condition. */
  private static void pause(long millis) {
    try {
      TimeUnit.MILLISECONDS.sleep(millis);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
