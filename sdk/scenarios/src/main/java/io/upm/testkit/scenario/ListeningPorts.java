package io.upm.testkit.scenario;

import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Parses Linux's socket tables, because few images have {@code ss} or {@code netstat}. */
final class ListeningPorts {
  /** Matches the local address and port of a socket in the state LISTEN. */
  private static final Pattern LISTENER =
      Pattern.compile("(?m)^ *\\d+: (\\p{XDigit}+):(\\p{XDigit}{4}) \\S+ 0A ");

  /** Matches 127.0.0.0/8, its IPv6 mapping, and ::1, in little-endian words. */
  private static final Pattern LOOPBACK =
      Pattern.compile("(0{16}FFFF0000)?\\p{XDigit}{6}7F|0{24}01000000");

  private ListeningPorts() {}

  /** Returns the ports that other hosts can connect to. */
  static Set<Integer> parse(String procNetTcp) {
    return LISTENER
        .matcher(procNetTcp)
        .results()
        .filter(socket -> !LOOPBACK.matcher(socket.group(1)).matches())
        .map(socket -> Integer.parseInt(socket.group(2), 16))
        .collect(Collectors.toSet());
  }
}
