package io.upm.runtime.topology;

import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Notifies a listener of every added or deleted object, and of every relevant update.
 *
 * @param isRelevantUpdate tests the old and the new state of an object
 */
record FilteringEventHandler<T>(
    Consumer<? super T> listener, BiPredicate<? super T, ? super T> isRelevantUpdate)
    implements ResourceEventHandler<T> {
  @Override
  public void onAdd(T object) {
    listener.accept(object);
  }

  @Override
  public void onUpdate(T before, T after) {
    if (isRelevantUpdate.test(before, after)) {
      listener.accept(after);
    }
  }

  @Override
  public void onDelete(@Nullable T object, boolean unknownLastState) {
    if (object != null) {
      listener.accept(object);
    }
  }
}
