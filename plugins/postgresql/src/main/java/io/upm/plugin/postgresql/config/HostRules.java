package io.upm.plugin.postgresql.config;

import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.spi.instance.Instance;
import java.net.InetAddress;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The lines of {@code pg_hba.conf}. Every login is authenticated with SCRAM. Has no side effects.
 */
public final class HostRules {
  private static final Pattern NETWORK =
      Pattern.compile(
          "((?:\\d{1,3}\\.){3}\\d{1,3}|[\\p{XDigit}:]*:[\\p{XDigit}:]*)(?:/(\\d{1,3}))?");
  private static final String ALL = "all";

  private HostRules() {}

  /**
   * Returns the rules for these settings. UPM's own accounts may connect from any address, because
   * Pod addresses change.
   */
  public static List<String> lines(Instance instance, Map<String, String> settings) {
    String host = "on".equals(settings.get(PostgresParameters.REQUIRE_TLS)) ? "hostssl" : "host";
    String systemRoles =
        "\"%s\",\"%s\""
            .formatted(
                instance.user(PostgresEngine.ADMIN), instance.user(PostgresEngine.REPLICATION));
    Stream<String> fixed =
        Stream.of(
            "local all,replication all",
            "host all,replication all 127.0.0.1/32",
            "host all,replication all ::1/128",
            host + " all,replication " + systemRoles + " all");
    Stream<String> clients =
        networks(settings.getOrDefault(PostgresParameters.NETWORKS, ALL))
            .map(entry ->
                entry.equals(ALL) || entry.contains("/")
                    ? entry
                    : entry + (entry.contains(":") ? "/128" : "/32"))
            .map(network -> host + " all,replication all " + network);
    return Stream.concat(fixed, clients).map(rule -> rule + " scram-sha-256").toList();
  }

  /** Returns the rule that exists only while the agent restores the superuser's password. */
  public static String trust(Instance instance) {
    return "local postgres \"%s\" trust".formatted(instance.user(PostgresEngine.ADMIN));
  }

  static boolean areNetworks(String value) {
    return networks(value).findAny().isPresent()
        && networks(value).allMatch(entry -> entry.equals(ALL) || isNetwork(entry));
  }

  private static boolean isNetwork(String text) {
    Matcher network = NETWORK.matcher(text);
    try {
      // The server would read a leading zero as octal.
      return network.matches()
          && !text.matches("(.*\\.|)0\\d+[./].*|.*\\.0\\d+")
          && InetAddress.ofLiteral(network.group(1)).getAddress().length * 8
              >= Integer.parseInt(Objects.requireNonNullElse(network.group(2), "0"));
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  private static Stream<String> networks(String value) {
    return Stream.of(value.toLowerCase(Locale.ROOT).split("[,\\s]+"))
        .filter(entry -> !entry.isEmpty());
  }
}
