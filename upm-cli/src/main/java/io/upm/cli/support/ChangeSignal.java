package io.upm.cli.support;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Wakes a waiting command when a Unit or UnitSet in the namespace changes. */
public final class ChangeSignal implements AutoCloseable {
  /** Commands also poll, because a watch can break silently and topologies are not watched. */
  private static final long POLL_INTERVAL_SECONDS = 2;

  private final Semaphore changes = new Semaphore(0);
  private final Watch sets;
  private final Watch units;

  public ChangeSignal(KubernetesClient client, String namespace) {
    sets = client.resources(UnitSet.class).inNamespace(namespace).watch(new Signal<>());
    units = client.resources(Unit.class).inNamespace(namespace).watch(new Signal<>());
  }

  /** Returns at the next change, or after the poll interval. */
  public void await() throws InterruptedException {
    if (changes.tryAcquire(POLL_INTERVAL_SECONDS, TimeUnit.SECONDS)) {
      changes.drainPermits();
    }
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
