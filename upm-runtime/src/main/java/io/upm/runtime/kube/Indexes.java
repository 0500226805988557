package io.upm.runtime.kube;

import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import io.fabric8.kubernetes.client.informers.cache.Indexer;
import java.util.List;

/** Reads informer caches by namespace. */
public final class Indexes {
  private Indexes() {}

  /** Returns the cached objects of a namespace. */
  public static <T> List<T> in(SharedIndexInformer<T> informer, String namespace) {
    return in(informer.getIndexer(), namespace);
  }

  /**
   * Up to 7.6, fabric8 briefly removes an updated object from its index, while holding the
   * indexer's lock (its issue 7265). A reader that doesn't take that lock may miss the object.
   */
  static <T> List<T> in(Indexer<T> indexer, String namespace) {
    synchronized (indexer) {
      return indexer.byIndex(Cache.NAMESPACE_INDEX, namespace);
    }
  }
}
