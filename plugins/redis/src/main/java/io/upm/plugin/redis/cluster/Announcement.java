package io.upm.plugin.redis.cluster;

import io.upm.plugin.redis.cluster.RedisClusterSpec.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The {@code cluster-announce-*} settings of a server. Clients get the hostname. Other servers use
 * the IP address, with the same port as clients.
 *
 * @param settings the values by name; empty or 0 if the server detects the value itself
 */
record Announcement(Map<String, String> settings) {
  private static final String HOSTNAME = "cluster-announce-hostname";
  private static final String ADDRESS = "cluster-announce-ip";
  private static final String PORT = "cluster-announce-port";
  private static final String TLS_PORT = "cluster-announce-tls-port";

  /** The setting that gives clients a server's hostname instead of its IP address. */
  private static final String ENDPOINT_TYPE = "cluster-preferred-endpoint-type";

  static final List<String> NAMES = List.of(HOSTNAME, ADDRESS, PORT, TLS_PORT, ENDPOINT_TYPE);

  Announcement {
    settings = Map.copyOf(settings);
  }

  /** Returns the announcement for clients outside Kubernetes, if the spec has one. */
  static Optional<Announcement> of(Member member) {
    return member
        .announceHost()
        .map(host ->
            new Announcement(
                Map.of(
                    HOSTNAME, host,
                    ADDRESS, member.relay().orElse(""),
                    PORT, member.announcePort().map(String::valueOf).orElse("0"),
                    TLS_PORT, member.announceTlsPort().map(String::valueOf).orElse("0"),
                    ENDPOINT_TYPE, "hostname")));
  }

  /**
   * Extracts a server's current announcement.
   *
   * @param all its settings; an older version lacks some
   */
  static Announcement fromSettings(Map<String, String> all) {
    var own = new TreeMap<>(all);
    own.keySet().retainAll(NAMES);
    return new Announcement(own);
  }

  /** Parses the output of {@link #toString}. */
  static Announcement parse(String text) {
    return new Announcement(
        text.lines()
            .map(line -> line.split(" ", 2))
            .collect(Collectors.toMap(words -> words[0], words -> words[1])));
  }

  /** Whether the IP address is set explicitly instead of being detected by the server. */
  boolean hasAddress() {
    return !settings.getOrDefault(ADDRESS, "").isEmpty();
  }

  /** The command that applies these settings. */
  List<String> command() {
    var words = new ArrayList<>(List.of("CONFIG", "SET"));
    new TreeMap<>(settings).forEach((name, value) -> words.addAll(List.of(name, value)));
    return words;
  }

  @Override
  public String toString() {
    return new TreeMap<>(settings)
        .entrySet().stream()
            .map(setting -> setting.getKey() + " " + setting.getValue())
            .collect(Collectors.joining("\n"));
  }
}
