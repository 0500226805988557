package io.upm.acceptance.node.support;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.util.List;
import java.util.NavigableSet;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;

/**
 * Clients that each connect directly to one server and write whenever it lets them, like
 * applications that have missed a failover. They detect a split brain: a server acknowledges a row
 * while it lacks one that was acknowledged earlier.
 */
final class DirectClients implements AutoCloseable {
  private static final long PERIOD_MILLIS = 250;

  /** The timeout is long because each attempt leaves a session behind in a hung server. */
  private static final int PATIENCE_MILLIS = 5000;

  private final ReplicatedSet set;
  private final NumberedWriter writer;
  private final AtomicBoolean running = new AtomicBoolean(true);
  private final NavigableSet<Long> acknowledged = new ConcurrentSkipListSet<>();
  private final Queue<String> contradictions = new ConcurrentLinkedQueue<>();

  private DirectClients(ReplicatedSet set, NumberedWriter writer) {
    this.set = set;
    this.writer = writer;
  }

  /**
   * Starts one client for each unit.
   *
   * @param writer the client that writes through the set's Service and has created the table
   */
  static DirectClients start(ReplicatedSet set, int units, NumberedWriter writer) {
    var clients = new DirectClients(set, writer);
    IntStream.range(0, units)
        .mapToObj(set::unitName)
        .forEach(
            unit -> Thread.ofVirtual().name("client of " + unit).start(() -> clients.serve(unit)));
    return clients;
  }

  /** Returns the rows above this number that a server acknowledged to one of these clients. */
  Set<Long> acknowledgedAfter(long row) {
    return Set.copyOf(acknowledged.tailSet(row, false));
  }

  /** Returns the split-brain writes that were detected since the last call. */
  List<String> contradictions() {
    List<String> found = List.copyOf(contradictions);
    contradictions.removeAll(found);
    return found;
  }

  @Override
  public void close() {
    running.set(false);
  }

  private void serve(String unit) {
    while (running.get()) {
      try (var page = set.ledger(unit).open(PATIENCE_MILLIS, PATIENCE_MILLIS)) {
        while (running.get()) {
          write(unit, page);
          pause();
        }
      } catch (IOException | KubernetesClientException | AssertionError e) {
        // The server or its Pod is unavailable.
        pause();
      }
    }
  }

  private void write(String unit, Ledger.Page page) throws IOException {
    long before = writer.newest();
    long row = writer.take();
    if (page.write(row) == Ledger.Answer.SAFE) {
      acknowledged.add(row);
      if (before > 0 && !page.has(before)) {
        contradictions.add("%s took row %d and lacks row %d".formatted(unit, row, before));
      }
    }
  }

  /** This sleep limits the write rate. It doesn't wait for a condition. */
  private static void pause() {
    try {
      TimeUnit.MILLISECONDS.sleep(PERIOD_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
