package io.upm.plugin.redis.config;

import io.upm.plugin.redis.RedisEdition;
import io.upm.spi.Problem;
import io.upm.spi.engine.EngineVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Rejects string values that Redis would fail to start with. Redis has no way to check a
 * configuration file in advance.
 */
final class StringParameterRules {
  /** Redis parses the seconds as a 32-bit integer, and doesn't start with a larger value. */
  private static final String BUFFER_LIMIT =
      "(normal|slave|replica|pubsub)( \\d{1,15}((?i)[kmg]?b?)){2} ([01]?\\d{1,9}|20\\d{8})";

  /** The setting whose value is a percentage of {@code maxmemory} or a size. */
  static final String MAXMEMORY_CLIENTS = "maxmemory-clients";

  /** The pattern and the description of the allowed values of each string parameter. */
  private static final Map<String, List<String>> RULES =
      Map.of(
          "save",
          List.of(
              "|[1-9]\\d{0,8} \\d{1,9}( [1-9]\\d{0,8} \\d{1,9})*",
              "pairs of seconds and changes, such as 3600 1 300 100, or nothing"),
          "client-output-buffer-limit",
          List.of(
              "%1$s( %1$s)*".formatted(BUFFER_LIMIT),
              "normal, replica or pubsub, each with bytes, bytes and seconds, such as replica 256mb 64mb 60"),
          "tls-protocols",
          List.of(
              "(?i)(TLSv1\\.2 )?TLSv1\\.3|TLSv1\\.3 TLSv1\\.2",
              "TLSv1.3, or TLSv1.2 TLSv1.3, because UPM connects with TLS 1.3"),
          MAXMEMORY_CLIENTS,
          List.of(
              "(?i)(\\d{1,2}|100)%|\\d{1,18}|[1-8]\\d{18}|9223372036854775807"
                  + "|(\\d{1,15} ?k|\\d{1,12} ?m|\\d{1,9} ?g|\\d{1,6} ?t)(i?b)?",
              "a percentage of maxmemory, such as 5%, or a size, such as 100mb"));

  private static final String EVENTS = "notify-keyspace-events";

  /** The keyspace event flags, and those that newer versions added. */
  private static final String EVENT_FLAGS = "KEg$lshzxetdmnA";

  private static final Map<String, String> NEWER_EVENT_FLAGS = Map.of("8.6", "oc", "8.8", "aISTV");

  private StringParameterRules() {}

  static List<Problem> check(EngineVersion version, Map<String, String> values) {
    var problems = new ArrayList<Problem>();
    for (var value : new TreeMap<>(values).entrySet()) {
      List<String> rule =
          value.getKey().equals(EVENTS)
              ? events(version)
              : RULES.get(value.getKey().toLowerCase(Locale.ROOT));
      if (rule != null && !RedisValue.normalizeSpaces(value.getValue()).matches(rule.getFirst())) {
        problems.add(
            new Problem("spec.parameters." + value.getKey(), value.getValue(), rule.getLast()));
      }
    }
    return problems;
  }

  private static List<String> events(EngineVersion version) {
    String letters =
        new TreeMap<>(NEWER_EVENT_FLAGS)
            .entrySet().stream()
                .filter(later ->
                    RedisEdition.of(version) == RedisEdition.REDIS
                        && version.atLeast(later.getKey()))
                .map(Map.Entry::getValue)
                .collect(Collectors.joining("", EVENT_FLAGS, ""));
    return List.of(
        "[%s]*".formatted(letters),
        "letters of %s, or nothing".formatted(String.join(" ", letters.split("", -1)).strip()));
  }
}
