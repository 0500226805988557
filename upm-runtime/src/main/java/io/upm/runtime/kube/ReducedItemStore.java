package io.upm.runtime.kube;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.informers.cache.BasicItemStore;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** An informer store that saves memory by keeping only a reduced copy of each object. */
public final class ReducedItemStore<T extends HasMetadata> extends BasicItemStore<T> {
  private final UnaryOperator<T> reduction;

  public ReducedItemStore(UnaryOperator<T> reduction) {
    super(Cache::metaNamespaceKeyFunc);
    this.reduction = reduction;
  }

  @Override
  public @Nullable T put(String key, T item) {
    return super.put(key, reduction.apply(item));
  }
}
