package io.upm.testkit.capability;

import io.upm.testkit.DataSafety;
import io.upm.testkit.DataSafetyError;
import io.upm.testkit.engine.TestUnit;
import io.upm.testkit.engine.TestWaits;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A client that tries to write to both servers of a handover, until it is closed. It is one thread,
 * so an old server's acknowledgement after one of the new server proves that there are two writers.
 */
final class HandoverWriter implements AutoCloseable {
  private static final Duration PAUSE = Duration.ofMillis(50);

  private final ContractBench bench;
  private final TestUnit oldServer;
  private final TestUnit newServer;
  private final List<Integer> onOld = new CopyOnWriteArrayList<>();
  private final List<Integer> onNew = new CopyOnWriteArrayList<>();
  private final CountDownLatch closed = new CountDownLatch(1);
  private final Thread thread = Thread.ofPlatform().daemon().unstarted(this::run);

  private HandoverWriter(ContractBench bench, TestUnit oldServer, TestUnit newServer) {
    this.bench = bench;
    this.oldServer = oldServer;
    this.newServer = newServer;
  }

  /** Returns once the old server has acknowledged a record. */
  static HandoverWriter start(ContractBench bench, TestUnit oldServer, TestUnit newServer) {
    var writer = new HandoverWriter(bench, oldServer, newServer);
    writer.thread.start();
    try {
      TestWaits.until(() -> !writer.onOld.isEmpty(), () -> oldServer + " accepts no writes.");
    } catch (AssertionError e) {
      writer.close();
      throw e;
    }
    return writer;
  }

  private void run() {
    try {
      do {
        bench.tryWrite(newServer).ifPresent(onNew::add);
        bench.tryWrite(oldServer).ifPresent(onOld::add);
      } while (!closed.await(PAUSE.toMillis(), TimeUnit.MILLISECONDS));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Waits until the new server accepts writes, and then checks the handover. */
  void assertHandedOver(List<Integer> earlier) throws Exception {
    TestWaits.until(
        () -> !onNew.isEmpty(), () -> newServer + " accepts no writes.\n" + newServer.logTail());
    close();
    if (onOld.getLast() > onNew.getFirst()) {
      throw new DataSafetyError(
          "There were two writers: %s acknowledged record %d after %s had acknowledged record %d."
              .formatted(oldServer, onOld.getLast(), newServer, onNew.getFirst()));
    }
    DataSafety.assertNoWriteLost(
        "The server that has taken over",
        Stream.of(earlier, onOld, onNew).flatMap(List::stream).toList(),
        bench.workload().read(newServer));
  }

  @Override
  public void close() {
    closed.countDown();
    TestWaits.until(() -> !thread.isAlive(), () -> "A write of the workload doesn't return.");
  }
}
