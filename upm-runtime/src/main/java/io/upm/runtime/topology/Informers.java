package io.upm.runtime.topology;

import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.util.concurrent.ExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts informers that retry forever. */
final class Informers {
  private static final Logger LOG = LoggerFactory.getLogger(Informers.class);

  private Informers() {}

  /** Starts an informer and waits until it has synced. */
  static void start(SharedIndexInformer<?> informer) throws InterruptedException {
    informer.exceptionHandler((started, failure) -> {
      LOG.warn(
          "the watch of {} failed and will be retried: {}",
          informer.getApiTypeClass().getSimpleName(),
          failure.getMessage());
      return true;
    });
    try {
      informer.start().toCompletableFuture().get();
    } catch (ExecutionException e) {
      throw new IllegalStateException("can't watch " + informer.getApiTypeClass(), e.getCause());
    }
  }
}
