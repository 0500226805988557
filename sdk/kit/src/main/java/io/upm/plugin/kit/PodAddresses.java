package io.upm.plugin.kit;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.List;
import java.util.Optional;

/**
 * The IP addresses at which other Pods can reach this one. Loopback and link-local addresses are
 * left out: every Pod has those, and some IPv6-only clusters give Pods a link-local IPv4 address.
 */
public record PodAddresses(List<InetAddress> addresses) {
  public PodAddresses {
    addresses =
        addresses.stream()
            .filter(address -> !address.isLoopbackAddress() && !address.isLinkLocalAddress())
            .toList();
  }

  /** Lists the network interfaces. Call it in the agent, and never for a rendered configuration. */
  public static PodAddresses ofThisPod() {
    return FileWork.get(
        "The Pod's addresses can't be listed",
        () ->
            new PodAddresses(
                NetworkInterface.networkInterfaces()
                    .flatMap(NetworkInterface::inetAddresses)
                    .toList()));
  }

  public boolean hasIpv6() {
    return addresses.stream().anyMatch(Inet6Address.class::isInstance);
  }

  /** Returns the IPv6 address without its zone, or empty if the Pod has an IPv4 address. */
  public Optional<String> ifIpv6Only() {
    return addresses.stream().allMatch(Inet6Address.class::isInstance)
        ? addresses.stream().findFirst().map(one -> one.getHostAddress().replaceFirst("%.*", ""))
        : Optional.empty();
  }
}
