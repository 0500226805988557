package io.upm.hub.engines.backup;

import static java.util.Objects.requireNonNullElse;

import io.upm.api.http.HttpProxy;
import io.upm.api.http.ProxyRules;
import io.upm.operations.ViewException;
import io.upm.operations.bucket.BucketLimits;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Limits the addresses, time and memory of one read of a bucket. A project's owner chooses the
 * server that answers, and all users share the hub's heap.
 */
final class HubBucketLimits implements BucketLimits {
  private static final int MAX_REQUESTS = 20_000;
  private static final int MAX_KEPT_MIB = 32;

  /** About what a String and its place in a collection take, without the characters. */
  private static final int BYTES_PER_TEXT = 64;

  /**
   * A parsed node takes far more memory than its text. The largest page of a real listing has a
   * fifth of these.
   */
  private static final int MAX_NODES_PER_BODY = 100_000;

  private final StoreAddresses addresses;
  private final ProxyRules ownProxies;
  private final Duration timeout;

  /** The time counts from the first request, because loading an SDK can take seconds. */
  private final AtomicReference<@Nullable Long> started = new AtomicReference<>();

  private final AtomicLong requests = new AtomicLong();
  private final AtomicLong keptBytes = new AtomicLong();

  /**
   * @param ownProxies those of the hub's administrator, which may have any address
   */
  HubBucketLimits(StoreAddresses addresses, ProxyRules ownProxies, Duration timeout) {
    this.addresses = addresses;
    this.ownProxies = ownProxies;
    this.timeout = timeout;
  }

  @Override
  public int maxBodyBytes() {
    return 2 << 20;
  }

  @Override
  public int concurrentReads() {
    return 4;
  }

  @Override
  public Duration admitRequest(URI uri, Optional<HttpProxy> proxy) {
    long now = System.nanoTime();
    Duration remaining =
        timeout.minusNanos(now - requireNonNullElse(started.compareAndExchange(null, now), now));
    if (!remaining.isPositive()) {
      throw refusal("it takes more than %d s.".formatted(timeout.toSeconds()));
    }
    if (requests.incrementAndGet() > MAX_REQUESTS) {
      throw refusal("it takes more than %d requests.".formatted(MAX_REQUESTS));
    }
    if (proxy.isEmpty()) {
      addresses.requireDirect(uri.getHost());
    } else {
      addresses.requireProxied(uri.getHost());
      if (!proxy.equals(ownProxies.proxyFor(uri))) {
        addresses.requireDirect(proxy.get().host());
      }
    }
    return remaining;
  }

  @Override
  public void admitBody(byte[] body) {
    int nodes = 0;
    for (byte character : body) {
      if ("<=&{[,".indexOf(character) >= 0 && ++nodes > MAX_NODES_PER_BODY) {
        throw refusal("an answer has more than %d elements.".formatted(MAX_NODES_PER_BODY));
      }
    }
  }

  @Override
  public void admitText(String text) {
    long bytesPerCharacter = text.chars().allMatch(character -> character <= 0xff) ? 1 : 2;
    if (keptBytes.addAndGet(BYTES_PER_TEXT + bytesPerCharacter * text.length())
        > MAX_KEPT_MIB << 20) {
      throw refusal("its list of backups needs more than %d MiB.".formatted(MAX_KEPT_MIB));
    }
  }

  static ViewException refusal(String reason) {
    return new ViewException(ViewException.Kind.REFUSED, reason + " " + StoreBucket.USE_THE_TOOL);
  }
}
