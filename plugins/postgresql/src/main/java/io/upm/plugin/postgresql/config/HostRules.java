package io.upm.plugin.postgresql.config;

import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The lines of {@code pg_hba.conf}. The first matching line decides, and those for the Pod itself
 * and for UPM's accounts come first, so no rule of the user's can lock UPM out. Has no side
 * effects.
 */
public final class HostRules {
  private static final Pattern NETWORK =
      Pattern.compile(
          "((?:\\d{1,3}\\.){3}\\d{1,3}|[\\p{XDigit}:]*:[\\p{XDigit}:]*)(?:/(\\d{1,3}))?");
  private static final String ALL = "all";
  static final String NONE = "none";

  private HostRules() {}

  /**
   * Returns the rules for these settings.
   *
   * @param upmAddresses the addresses of the runtime and of the other units, from which the
   *     superuser may always log in
   * @param accounts has the keys that rules refer to. A rule whose key is missing rejects its
   *     clients, so that the server starts, and no later rule admits them
   */
  public static List<String> lines(
      Instance instance,
      Map<String, String> settings,
      Collection<String> upmAddresses,
      Accounts accounts) {
    boolean requiresTls = "on".equals(settings.get(PostgresParameters.REQUIRE_TLS));
    String host = requiresTls ? "hostssl" : "host";
    String superuser = '"' + instance.user(PostgresEngine.ADMIN) + '"';
    String replication = '"' + instance.user(PostgresEngine.REPLICATION) + '"';
    var lines = new ArrayList<String>();
    lines.add("local all,replication all scram-sha-256");
    lines.addAll(allow("host", ALL, Stream.of("127.0.0.1", "::1")));
    if (limitsSuperuser(settings)) {
      // A standby with a new address must be able to stream at once.
      lines.addAll(allow(host, replication, Stream.of(ALL)));
      lines.addAll(
          allow(
              host, superuser, Stream.concat(upmAddresses.stream(), superuserNetworks(settings))));
      lines.add("host all,replication %s all reject".formatted(superuser));
    } else {
      lines.addAll(allow(host, superuser + "," + replication, Stream.of(ALL)));
    }
    List<HostRule> userRules = HostRule.in(settings);
    if (requiresTls && !userRules.isEmpty()) {
      lines.add("hostnossl all,replication all all reject");
    }
    userRules.forEach(rule -> lines.add(resolvedOrRejecting(rule, accounts).line()));
    lines.addAll(
        allow(host, ALL, networks(settings.getOrDefault(PostgresParameters.NETWORKS, ALL))));
    return lines;
  }

  private static HostRule resolvedOrRejecting(HostRule rule, Accounts accounts) {
    try {
      return rule.resolved(accounts);
    } catch (PluginException e) {
      return rule.rejecting();
    }
  }

  /** Throws a {@link PluginException} if the set's Secret lacks a key that a rule refers to. */
  public static void requireSecrets(Map<String, String> settings, Accounts accounts) {
    HostRule.in(settings).forEach(rule -> rule.resolved(accounts));
  }

  /** Whether a rule has a password, or refers to one. */
  public static boolean hasSecrets(Map<String, String> settings) {
    return HostRule.in(settings).stream().anyMatch(HostRule::hasSecret);
  }

  /** Whether the superuser may log in only from some addresses. */
  public static boolean limitsSuperuser(Map<String, String> settings) {
    return superuserNetworks(settings).noneMatch(ALL::equals);
  }

  /** Whether a rule makes the server verify the certificates of clients. */
  public static boolean verifiesClientCertificates(Map<String, String> settings) {
    return HostRule.in(settings).stream().anyMatch(HostRule::verifiesClientCertificate);
  }

  private static Stream<String> superuserNetworks(Map<String, String> settings) {
    return networks(settings.getOrDefault(PostgresParameters.SUPERUSER_NETWORKS, ALL))
        .filter(entry -> !entry.equals(NONE));
  }

  private static List<String> allow(String type, String users, Stream<String> networks) {
    return networks
        .map(entry ->
            "%s all,replication %s %s scram-sha-256"
                .formatted(type, users, withPrefixLength(entry)))
        .toList();
  }

  /** The server doesn't accept an address without a prefix length. */
  static String withPrefixLength(String entry) {
    return !isNetwork(entry) || entry.contains("/")
        ? entry
        : entry + (entry.contains(":") ? "/128" : "/32");
  }

  /** Returns the rule that exists only while the agent restores the superuser's password. */
  public static String trust(Instance instance) {
    return "local postgres \"%s\" trust".formatted(instance.user(PostgresEngine.ADMIN));
  }

  static boolean areNetworks(String value) {
    return networks(value).findAny().isPresent()
        && networks(value).allMatch(entry -> entry.equals(ALL) || isNetwork(entry));
  }

  static boolean isNetwork(String text) {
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
