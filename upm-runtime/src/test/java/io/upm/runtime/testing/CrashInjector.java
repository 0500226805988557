package io.upm.runtime.testing;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Simulates a crash as the API server sees it: nothing is sent after the n-th write. That write
 * either never arrives, or arrives and its response is lost.
 */
public final class CrashInjector implements Interceptor {
  private static final Set<String> WRITES = Set.of("POST", "PUT", "PATCH", "DELETE");

  private final AtomicInteger left;
  private final boolean answerLost;
  private final CountDownLatch dead = new CountDownLatch(1);
  private volatile @Nullable HttpRequest last;

  /**
   * @param writes the number of the last write; Lease writes don't count
   * @param answerLost whether the last write still reaches the API server
   */
  public CrashInjector(int writes, boolean answerLost) {
    this.left = new AtomicInteger(writes);
    this.answerLost = answerLost;
  }

  /** Waits for the crash, and returns false on a timeout. */
  public boolean awaitDeath(Duration limit) throws InterruptedException {
    return dead.await(limit.toMillis(), TimeUnit.MILLISECONDS);
  }

  @Override
  public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
    if (dead.getCount() == 0 || last != null) {
      throw gone();
    }
    if (!isWrite(request) || left.decrementAndGet() != 0) {
      return;
    }
    if (answerLost) {
      last = request;
    } else {
      dead.countDown();
      throw gone();
    }
  }

  @Override
  public void after(
      HttpRequest request,
      HttpResponse<?> response,
      AsyncBody.Consumer<List<ByteBuffer>> consumer) {
    HttpRequest awaited = last;
    if (awaited != null && awaited.uri().equals(request.uri())) {
      dead.countDown();
      throw gone();
    }
  }

  /** Lease writes don't count, because they aren't part of reconciling. */
  private static boolean isWrite(HttpRequest request) {
    return WRITES.contains(request.method()) && !request.uri().getPath().contains("/leases");
  }

  private static KubernetesClientException gone() {
    return new KubernetesClientException("this process is dead");
  }
}
