package io.upm.hub.api;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Set;

/** Decides to which of the addresses that users name the hub never connects. */
public final class OutboundAddresses {
  /** The metadata services of clouds that are outside of the link-local ranges. */
  private static final Set<InetAddress> METADATA_SERVICES =
      Set.of(InetAddress.ofLiteral("fd00:ec2::254"), InetAddress.ofLiteral("100.100.100.200"));

  /** Looks up the addresses of a host. */
  public interface Resolver {
    InetAddress[] resolve(String host) throws UnknownHostException;
  }

  private OutboundAddresses() {}

  /** A link-local address can reach the node's cloud credentials. */
  public static boolean isRefused(InetAddress address) {
    return address.isLinkLocalAddress()
        || address.isAnyLocalAddress()
        || address.isMulticastAddress()
        || METADATA_SERVICES.contains(address);
  }
}
