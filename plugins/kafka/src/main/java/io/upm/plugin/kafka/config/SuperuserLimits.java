package io.upm.plugin.kafka.config;

import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Where the superuser may connect from.
 *
 * @param outside whether it may use the listeners for clients outside Kubernetes
 * @param networks the networks as the user wrote them, separated by commas; empty for any
 */
public record SuperuserLimits(boolean outside, String networks) {
  static final String OUTSIDE = "superuser_from_outside";
  static final String NETWORKS = "superuser_networks";

  private static final Pattern NETWORK =
      Pattern.compile("(\\d{1,3}(?:\\.\\d{1,3}){3}|[0-9A-Fa-f]*:[0-9A-Fa-f:]+)(?:/(\\d{1,3}))?");

  public static SuperuserLimits of(Map<String, String> parameters) {
    return new SuperuserLimits(
        KafkaSettings.isOn(parameters.getOrDefault(OUTSIDE, "true")),
        parameters.getOrDefault(NETWORKS, "").strip());
  }

  public boolean any() {
    return !outside || !networks.isEmpty();
  }

  /** The valid networks, each as an address and a prefix length. */
  public List<String> cidrs() {
    return written().stream().flatMap(network -> cidr(network).stream()).toList();
  }

  boolean hasValidNetworks() {
    return networks.isEmpty() || (!written().isEmpty() && cidrs().size() == written().size());
  }

  private List<String> written() {
    return Stream.of(networks.split("[,\\s]+", -1)).filter(one -> !one.isEmpty()).toList();
  }

  private static Optional<String> cidr(String network) {
    Matcher parts = NETWORK.matcher(network);
    if (!parts.matches()) {
      return Optional.empty();
    }
    try {
      InetAddress address = InetAddress.ofLiteral(parts.group(1));
      int bits = address.getAddress().length * Byte.SIZE;
      int prefix = parts.group(2) == null ? bits : Integer.parseInt(parts.group(2));
      return Optional.of(address.getHostAddress() + "/" + prefix).filter(_ -> prefix <= bits);
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
