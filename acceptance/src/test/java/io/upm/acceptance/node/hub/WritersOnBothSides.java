package io.upm.acceptance.node.hub;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.Ledger;
import io.upm.acceptance.node.support.NumberedWriter;
import io.upm.testkit.DataSafety;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Writes to a database in each of two clusters at the same time. It tries each Pod in turn, so it
 * also finds a writable server that no Service selects.
 */
final class WritersOnBothSides implements AutoCloseable {
  private static final int TIMEOUT_MILLIS = 5_000;
  private static final int ROWS_PER_TURN = 50;

  /** One side always refuses, and its logins must not take the machine's two cores. */
  private static final Duration RECONNECT_DELAY = Duration.ofMillis(400);

  private record Write(Cluster cluster, long row, long nanoTime) {}

  private final List<String> pods;
  private final Function<String, Ledger> ledgerAt;
  private final AtomicLong rows = new AtomicLong();
  private final Queue<Write> acknowledged = new ConcurrentLinkedQueue<>();
  private final List<NumberedWriter> writers;

  /** Starts writing. The ledger's table must exist. */
  WritersOnBothSides(List<Cluster> clusters, List<String> pods, Function<String, Ledger> ledgerAt) {
    this.pods = pods;
    this.ledgerAt = ledgerAt;
    writers =
        clusters.stream()
            .map(cluster -> NumberedWriter.start(new Side(cluster), TIMEOUT_MILLIS))
            .toList();
  }

  void awaitWritesIn(Cluster cluster) {
    long last = rows.get();
    cluster.await(
        "the application writes",
        () ->
            acknowledged.stream()
                    .filter(write -> write.row() > last && write.cluster().equals(cluster))
                    .count()
                >= ROWS_PER_TURN);
  }

  /**
   * Stops, checks that exactly these clusters accepted writes one after the other, and returns the
   * rows.
   */
  Set<Long> stopAfterTurnsOf(Cluster... expected) {
    close();
    List<Write> writes = List.copyOf(acknowledged);
    var turns = new ArrayList<>(List.of(writes.getFirst().cluster()));
    for (int index = 1; index < writes.size(); index++) {
      Write write = writes.get(index);
      if (!write.cluster().equals(turns.getLast())) {
        turns.add(write.cluster());
        System.out.printf(
            "The other cluster accepted writes after %d ms.%n",
            Duration.ofNanos(write.nanoTime() - writes.get(index - 1).nanoTime()).toMillis());
      }
    }
    DataSafety.verify(
        "only one cluster accepts writes at a time",
        () -> assertThat(turns).containsExactly(expected));
    return writes.stream().map(Write::row).collect(Collectors.toSet());
  }

  @Override
  public void close() {
    writers.forEach(NumberedWriter::close);
  }

  private final class Side implements Ledger {
    private final Cluster cluster;
    private int attempts;

    Side(Cluster cluster) {
      this.cluster = cluster;
    }

    @Override
    public void prepare() {}

    @Override
    public Page open(int connectMillis, int answerMillis) throws IOException {
      LockSupport.parkNanos(RECONNECT_DELAY.toNanos());
      String name = pods.get(attempts++ % pods.size());
      String address =
          cluster
              .pod(name)
              .map(pod -> pod.getStatus().getPodIP())
              .orElseThrow(() -> new IOException(name + " has no address"));
      return new RecordingPage(
          cluster, ledgerAt.apply(address).open(connectMillis, answerMillis), rows, acknowledged);
    }
  }

  /** Numbers the rows itself, so that those of the two writers differ. */
  private record RecordingPage(
      Cluster cluster, Ledger.Page page, AtomicLong rows, Queue<Write> acknowledged)
      implements Ledger.Page {
    @Override
    public Ledger.Answer write(long unused) throws IOException {
      long row = rows.incrementAndGet();
      Ledger.Answer answer = page.write(row);
      if (answer == Ledger.Answer.SAFE) {
        acknowledged.add(new Write(cluster, row, System.nanoTime()));
      }
      return answer;
    }

    @Override
    public boolean has(long number) throws IOException {
      return page.has(number);
    }

    @Override
    public Set<Long> from(long first) throws IOException {
      return page.from(first);
    }

    @Override
    public void close() {
      page.close();
    }
  }
}
