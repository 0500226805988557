package io.upm.runtime.topology;

import io.upm.runtime.topology.catalog.ObjectKey;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Notifies other reconcilers of changes to a topology's status. Thread-safe.
 *
 * <p>A failover writes status after most steps, and clients wait for the next step. Reconciling the
 * UnitSet and its databases each time would compete with those steps for the CPU. So the changes
 * during an operation are notified later, and together.
 */
final class StatusNotifier {
  private final Consumer<ObjectKey> listener;
  private final Executor later;
  private final Set<ObjectKey> postponed = ConcurrentHashMap.newKeySet();

  /**
   * Creates a notifier.
   *
   * @param later runs a postponed notification after a delay
   */
  StatusNotifier(Consumer<ObjectKey> listener, Executor later) {
    this.listener = listener;
    this.later = later;
  }

  /**
   * Reports a change.
   *
   * @param duringOperation whether the status has an intent, or had one before this change
   */
  void onStatusChanged(ObjectKey key, boolean duringOperation) {
    if (!duringOperation) {
      listener.accept(key);
    } else if (postponed.add(key)) {
      later.execute(() -> {
        postponed.remove(key);
        listener.accept(key);
      });
    }
  }
}
