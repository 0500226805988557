package io.upm.cli.support;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.operations.operation.Poller;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Wakes a waiting command when a Unit or UnitSet in the namespace changes. */
public final class ChangeSignal implements Poller.Pause, AutoCloseable {
  /** Commands also poll, because a watch can break silently and topologies are not watched. */
  private static final Duration MIN_POLL_INTERVAL = Duration.ofSeconds(2);

  private static final Duration MAX_POLL_INTERVAL = Duration.ofSeconds(15);

  /** A check takes about twenty requests, so the changes of a busy namespace are combined. */
  private static final Duration MIN_GAP = Duration.ofMillis(500);

  private final Semaphore changes = new Semaphore(0);
  private final Watch sets;
  private final Watch units;
  private long lastChangeNanos = System.nanoTime();

  public ChangeSignal(KubernetesClient client, String namespace) {
    sets = client.resources(UnitSet.class).inNamespace(namespace).watch(new Signal<>());
    units = client.resources(Unit.class).inNamespace(namespace).watch(new Signal<>());
  }

  /** Returns at the next change, or after the poll interval. */
  @Override
  public void await() throws InterruptedException {
    awaitAtMost(MAX_POLL_INTERVAL);
  }

  @Override
  public void awaitAtMost(Duration limit) throws InterruptedException {
    long began = System.nanoTime();
    long interval = pollInterval(Duration.ofNanos(began - lastChangeNanos)).toNanos();
    if (changes.tryAcquire(Math.min(interval, limit.toNanos()), TimeUnit.NANOSECONDS)) {
      lastChangeNanos = System.nanoTime();
      Thread.sleep(MIN_GAP.minusNanos(lastChangeNanos - began));
      changes.drainPermits();
    }
  }

  /** The longer nothing has changed, the less a late check matters. */
  static Duration pollInterval(Duration unchanged) {
    return Duration.ofNanos(
        Math.clamp(
            unchanged.toNanos() / 3, MIN_POLL_INTERVAL.toNanos(), MAX_POLL_INTERVAL.toNanos()));
  }

  @Override
  public void close() {
    sets.close();
    units.close();
  }

  private final class Signal<T> implements Watcher<T> {
    @Override
    public void eventReceived(Action action, T object) {
      changes.release();
    }

    @Override
    public void onClose(WatcherException cause) {
      changes.release();
    }
  }
}
