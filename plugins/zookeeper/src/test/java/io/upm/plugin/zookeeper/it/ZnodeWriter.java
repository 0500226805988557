package io.upm.plugin.zookeeper.it;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

/** Creates one znode after another, and records which were acknowledged. */
final class ZnodeWriter implements AutoCloseable {
  private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean ended = new AtomicBoolean();
  private final Thread thread;

  ZnodeWriter(ZookeeperUnit unit) {
    String prefix = UUID.randomUUID().toString().substring(0, 4);
    thread =
        Thread.ofPlatform()
            .daemon()
            .start(() -> {
              int number = 0;
              while (!ended.get()) {
                try (var client = new ZnodeClient(unit)) {
                  while (!ended.get() && client.isAlive()) {
                    String name = prefix + "-" + number++;
                    if (client.create(name)) {
                      acknowledged.add(name);
                    }
                    java.util.concurrent.locks.LockSupport.parkNanos(
                        Duration.ofMillis(25).toNanos());
                  }
                } catch (IOException e) {
                  throw new UncheckedIOException(e);
                }
              }
            });
  }

  /** Waits for this many more acknowledged writes, and returns all so far. */
  Set<String> acknowledged(int more) {
    int before = acknowledged.size();
    await().atMost(Duration.ofMinutes(2)).until(() -> acknowledged.size() >= before + more);
    return Set.copyOf(acknowledged);
  }

  @Override
  public void close() {
    ended.set(true);
    await().atMost(Duration.ofMinutes(2)).until(() -> !thread.isAlive());
  }
}
