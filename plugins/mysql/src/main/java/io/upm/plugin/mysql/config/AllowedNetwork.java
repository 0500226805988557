package io.upm.plugin.mysql.config;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An IPv4 network. MySQL's accounts have no notation for IPv6 networks.
 *
 * @param address its first address
 * @param prefix the number of leading bits that its addresses share
 */
public record AllowedNetwork(long address, int prefix) {
  private static final int BITS = 32;
  private static final Pattern CIDR =
      Pattern.compile("(\\d{1,3})\\.(\\d{1,3})\\.(\\d{1,3})\\.(\\d{1,3})(?:/(\\d{1,2}))?");

  public static final AllowedNetwork ALL = new AllowedNetwork(0, 0);
  public static final AllowedNetwork LOOPBACK = new AllowedNetwork(0x7F00_0001L, BITS);

  /** Parses an address or CIDR notation. Bits after the prefix are ignored. */
  public static Optional<AllowedNetwork> parse(String text) {
    Matcher parts = CIDR.matcher(text);
    if (!parts.matches()) {
      return Optional.empty();
    }
    long address = 0;
    for (int group = 1; group <= 4; group++) {
      int octet = Integer.parseInt(parts.group(group));
      if (octet > 255) {
        return Optional.empty();
      }
      address = (address << 8) | octet;
    }
    int prefix = parts.group(5) == null ? BITS : Integer.parseInt(parts.group(5));
    return prefix > BITS
        ? Optional.empty()
        : Optional.of(new AllowedNetwork(masked(address, prefix), prefix));
  }

  public boolean contains(AllowedNetwork other) {
    return prefix <= other.prefix && masked(other.address, prefix) == address;
  }

  /** Whether it is a single address, whose account the server prefers to that of any network. */
  public boolean isAddress() {
    return prefix == BITS;
  }

  private static long masked(long address, int prefix) {
    return (address >> (BITS - prefix)) << (BITS - prefix);
  }

  /** Returns the host part of an account for this network. */
  public String host() {
    String dotted =
        (address >> 24)
            + "."
            + ((address >> 16) & 255)
            + "."
            + ((address >> 8) & 255)
            + "."
            + (address & 255);
    return isAddress() ? dotted : dotted + "/" + prefix;
  }
}
