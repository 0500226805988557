package io.upm.runtime.kube;

import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts informers that list and watch again after any failure. By default, an informer stops for
 * good at an event that it can't process, and its cache silently becomes stale.
 */
public final class Informers {
  private static final Logger LOG = LoggerFactory.getLogger(Informers.class);

  private Informers() {}

  /** Starts an informer and waits until it has synced. */
  public static void start(SharedIndexInformer<?> informer) throws InterruptedException {
    try {
      startInBackground(informer).toCompletableFuture().get();
    } catch (ExecutionException e) {
      throw new IllegalStateException("can't watch " + informer.getApiTypeClass(), e.getCause());
    }
  }

  /** Starts an informer. The result completes when it has synced. */
  public static CompletionStage<Void> startInBackground(SharedIndexInformer<?> informer) {
    return informer.exceptionHandler((_, failure) -> retry(informer, failure)).start();
  }

  /** Like {@link #start}, but throws the client's exception if the first sync fails. */
  public static <T> SharedIndexInformer<T> startOrFail(SharedIndexInformer<T> informer) {
    return informer.exceptionHandler((synced, failure) -> synced && retry(informer, failure)).run();
  }

  private static boolean retry(SharedIndexInformer<?> informer, Throwable failure) {
    LOG.warn("the watch of {} failed and will be retried: {}", informer, failure.getMessage());
    return true;
  }
}
