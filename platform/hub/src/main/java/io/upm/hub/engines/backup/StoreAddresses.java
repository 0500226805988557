package io.upm.hub.engines.backup;

import io.upm.hub.api.OutboundAddresses;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Checks the hosts that one read of a bucket uses, and pins their addresses until it is closed. */
final class StoreAddresses implements AutoCloseable {
  private final OutboundAddresses.Resolver resolver;
  private final Predicate<InetAddress> isRefused;
  private final Set<String> allowed = new HashSet<>();
  private final List<PinnedHosts.Pin> pins = new ArrayList<>();
  private boolean closed;

  StoreAddresses(OutboundAddresses.Resolver resolver, boolean allowsLoopback) {
    this.resolver = resolver;
    this.isRefused =
        address ->
            OutboundAddresses.isRefused(address)
                || (address.isLoopbackAddress() && !allowsLoopback);
  }

  /** Checks a host to which the hub itself connects. */
  synchronized void requireDirect(String host) {
    if (closed) {
      throw HubBucketLimits.refusal("the read has ended.");
    }
    if (allowed.contains(host)) {
      return;
    }
    try {
      pins.add(PinnedHosts.pin(host, resolveAllowed(host)));
      // Java's cache comes before the pin, and may have got another answer in between.
      resolveAllowed(host);
      allowed.add(host);
    } catch (UnknownHostException e) {
      throw HubBucketLimits.refusal("the host %s can't be resolved.".formatted(host));
    }
  }

  /** Checks a host to which a proxy connects. */
  void requireProxied(String host) {
    try {
      resolveAllowed(host);
    } catch (UnknownHostException e) {
      // Often only the proxy can resolve public names.
    }
  }

  private List<InetAddress> resolveAllowed(String host) throws UnknownHostException {
    List<InetAddress> addresses = List.of(resolver.resolve(host));
    if (addresses.stream().anyMatch(isRefused)) {
      throw HubBucketLimits.refusal(
          "%s is a loopback, link-local, multicast or metadata address, to which the hub doesn't connect."
              .formatted(host));
    }
    return addresses;
  }

  @Override
  public synchronized void close() {
    closed = true;
    pins.forEach(PinnedHosts.Pin::release);
  }
}
