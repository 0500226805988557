package io.upm.plugin.mysql.provision;

import io.upm.plugin.mysql.config.AllowedNetwork;
import java.util.Optional;

/**
 * The host part of an account, as "Specifying Account Names" in MySQL's manual defines it. The
 * server resolves no names, so a client is an IP address, or {@code localhost} on the socket.
 */
record AccountHost(String pattern) {
  /** Whether a client could log in with this account. */
  boolean admits(String client) {
    String[] network = pattern.split("/", 2);
    if (network.length == 1) {
      return matchesWildcards(client);
    }
    Optional<Long> mask =
        network[1].contains(".") ? ipv4(network[1]) : ipv4("255.255.255.255/" + network[1]);
    return mask.flatMap(bits ->
            ipv4(network[0])
                .flatMap(first -> ipv4(client).map(address -> ((address ^ first) & bits) == 0)))
        .orElse(false);
  }

  private static Optional<Long> ipv4(String text) {
    return AllowedNetwork.parse(text).map(AllowedNetwork::address);
  }

  /** Compares as LIKE does. A regular expression could take exponential time for many wildcards. */
  private boolean matchesWildcards(String client) {
    // Element n says whether the pattern so far matches the client's first n characters.
    var matches = new boolean[client.length() + 1];
    matches[0] = true;
    for (int index = 0; index < pattern.length(); index++) {
      char wanted = pattern.charAt(index);
      var next = new boolean[matches.length];
      next[0] = wanted == '%' && matches[0];
      for (int length = 1; length < next.length; length++) {
        next[length] =
            wanted == '%'
                ? matches[length] || next[length - 1]
                : matches[length - 1] && (wanted == '_' || wanted == client.charAt(length - 1));
      }
      matches = next;
    }
    return matches[client.length()];
  }
}
