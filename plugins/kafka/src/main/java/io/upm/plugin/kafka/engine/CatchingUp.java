package io.upm.plugin.kafka.engine;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kafka.client.KafkaWire;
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
 * What a broker that serves has to have before it is ready: its copies in sync, and the cluster
 * with its parameters and its administrator. With many partitions that takes longer than a probe
 * may.
 */
final class CatchingUp implements AutoCloseable {
  /** File of a broker that has had all that since it started; it stays ready then. */
  static final String DONE = "caught-up";

  private static final String BEHIND = "it copies what it lacks of its partitions";
  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final long PATIENCE_MS = 1500;

  private @Nullable FutureTask<String> attempt;

  /** Why it isn't ready; empty when it is. */
  synchronized String obstacle(LocalNode node) {
    Path done = node.instance().layout().run().resolve(DONE);
    if (Files.exists(done)) {
      return "";
    }
    FutureTask<String> present = attempt;
    if (present == null || present.isDone()) {
      present = new FutureTask<>(() -> attempt(node, done));
      attempt = present;
      Thread.ofVirtual().name("catching-up").start(present);
    }
    try {
      return present.get(PATIENCE_MS, TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      return String.valueOf(present.exceptionNow().getMessage());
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
    try (KafkaWire wire =
        node.connect(instance.identity().host(), KafkaEngine.REPLICATION.number(), LIMIT)) {
      // Asked twice: only afterwards is it known which partitions are being moved here.
      if (PartitionState.read(wire, one -> one.isBehindOn(id)).stream()
          .anyMatch(one -> one.isBehindOn(id))) {
        return BEHIND;
      }
      BrokerDefaults.catchUp(instance, wire);
      node.setAdmin(wire);
      // So that whoever finds it ready can log in.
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
