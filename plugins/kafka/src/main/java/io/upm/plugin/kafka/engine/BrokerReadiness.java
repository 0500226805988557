package io.upm.plugin.kafka.engine;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kafka.client.KafkaConnection;
import io.upm.plugin.kafka.client.LocalNode;
import io.upm.plugin.kafka.client.PartitionState;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a running broker is ready: its replicas must be in sync, and its dynamic parameters
 * and the administrator's password must be applied. With many partitions, that takes longer than a
 * probe may, so it runs in the background.
 */
final class BrokerReadiness implements AutoCloseable {
  /**
   * The marker file of a broker that has become ready since its start. It stays ready from then on.
   */
  static final String DONE = "caught-up";

  private static final String BEHIND = "its replicas are catching up";
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final long PROBE_WAIT_MS = 1500;

  private @Nullable FutureTask<String> attempt;

  /** Why the broker is not ready; empty if it is. */
  synchronized String notReadyReason(LocalNode node) {
    Path done = node.instance().layout().run().resolve(DONE);
    if (Files.exists(done)) {
      return "";
    }
    FutureTask<String> current = attempt;
    if (current == null || current.isDone()) {
      current = new FutureTask<>(() -> attempt(node, done));
      attempt = current;
      Thread.ofVirtual().name("catching-up").start(current);
    }
    try {
      return current.get(PROBE_WAIT_MS, TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      return String.valueOf(current.exceptionNow().getMessage());
    } catch (TimeoutException | CancellationException e) {
      return BEHIND;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return BEHIND;
    }
  }

  private static String attempt(LocalNode node, Path done) throws IOException {
    Instance instance = node.instance();
    int id = KafkaEngine.id(instance);
    try (KafkaConnection wire =
        node.connect(instance.identity().host(), KafkaEngine.REPLICATION.number(), TIMEOUT)) {
      // The filter is applied twice, because partitions being reassigned to this broker are known
      // only after the read.
      if (PartitionState.read(wire, one -> one.isOutOfSyncOn(id)).stream()
          .anyMatch(one -> one.isOutOfSyncOn(id))) {
        return BEHIND;
      }
      BrokerDefaults.applyMissedChanges(instance, wire);
      node.setAdminPassword(wire.admin());
      // Wait, so that clients can log in as soon as the broker is ready.
      PartitionState.awaitMetadata(wire);
      Files.writeString(done, "");
      return "";
    }
  }

  @Override
  public synchronized void close() {
    if (attempt != null) {
      attempt.cancel(true);
    }
  }
}
