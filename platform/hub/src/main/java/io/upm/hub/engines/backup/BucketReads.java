package io.upm.hub.engines.backup;

import io.upm.api.BackupStoreSpec;
import io.upm.api.http.ProxyRules;
import io.upm.hub.api.OutboundAddresses;
import io.upm.operations.ViewException;
import io.upm.operations.bucket.BackupCatalog;
import io.upm.operations.bucket.BucketAccess;
import io.upm.operations.bucket.BucketReader;
import io.upm.operations.catalog.StoredSet;
import java.io.PrintWriter;
import java.io.Writer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs the hub's reads of buckets, each within {@link HubBucketLimits}. Two run at a time, so that
 * they fit into the heap. A project gets only one of them, so that its slow store blocks no other
 * project.
 */
public final class BucketReads {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private static final Duration TEST_TIMEOUT = Duration.ofSeconds(5);

  private final Semaphore ofHub = new Semaphore(2, /* fair= */ true);
  private final Semaphore tests = new Semaphore(2);
  private final Map<String, Semaphore> ofProjects = new ConcurrentHashMap<>();
  private final Supplier<StoreAddresses> addressChecks;
  private final Map<String, String> environment;
  private final Duration timeout;

  public BucketReads(OutboundAddresses.Resolver hosts, boolean allowsLoopback) {
    this(() -> new StoreAddresses(hosts, allowsLoopback), System.getenv(), TIMEOUT);
  }

  BucketReads(
      Supplier<StoreAddresses> addressChecks, Map<String, String> environment, Duration timeout) {
    this.addressChecks = addressChecks;
    this.environment = environment;
    this.timeout = timeout;
  }

  /**
   * @param project as {@code CLUSTER/NAME}
   */
  List<StoredSet> read(
      String project, BackupStoreSpec store, Map<String, String> keys, String selector) {
    return withPermit(
        ofProjects.computeIfAbsent(project, _ -> new Semaphore(1, /* fair= */ true)),
        () ->
            withPermit(
                ofHub,
                () ->
                    open(
                        store,
                        keys,
                        timeout,
                        bucket ->
                            new BackupCatalog(
                                    bucket, store.keyPrefix(), new PrintWriter(Writer.nullWriter()))
                                .read(selector))));
  }

  /** Returns why the store's folder can't be listed. It doesn't wait for other reads. */
  Optional<BucketAccess.Obstacle> test(BackupStoreSpec store, Map<String, String> keys) {
    if (!tests.tryAcquire()) {
      return Optional.of(
          new BucketAccess.Obstacle("other tests are still running.", Optional.empty()));
    }
    try {
      return open(store, keys, TEST_TIMEOUT, BucketAccess::findObstacle);
    } catch (ViewException e) {
      return Optional.of(
          new BucketAccess.Obstacle(
              e.apiMessage().replace(StoreBucket.USE_THE_TOOL, "").strip(), Optional.empty()));
    } finally {
      tests.release();
    }
  }

  private <T> T open(
      BackupStoreSpec store,
      Map<String, String> keys,
      Duration limit,
      Function<BucketReader, T> read) {
    try (StoreAddresses addresses = addressChecks.get();
        var bucket =
            new BucketReader(
                store,
                Objects.requireNonNullElse(store.endpoint(), ""),
                keys,
                environment,
                new HubBucketLimits(addresses, ProxyRules.from(environment), limit))) {
      return read.apply(bucket);
    }
  }

  private <T> T withPermit(Semaphore permits, Supplier<T> read) {
    try {
      if (!permits.tryAcquire(timeout.dividedBy(4).toMillis(), TimeUnit.MILLISECONDS)) {
        throw HubBucketLimits.refusal("other reads of buckets are still running.");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw HubBucketLimits.refusal("the hub is stopping.");
    }
    try {
      return read.get();
    } finally {
      permits.release();
    }
  }
}
