package io.upm.plugin.postgresql.config;

import io.upm.plugin.kit.config.OpenParameters;
import io.upm.plugin.kit.config.SecretReferences;
import io.upm.spi.Problem;
import io.upm.spi.config.Parameter;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.config.ParameterType;
import io.upm.spi.instance.Instance;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Validates and normalizes what the catalog can't. The catalog treats sizes and times as text,
 * because PostgreSQL has its own units, and reads a bare number in each setting's unit, such as 8
 * kB for {@code shared_buffers}. Has no side effects.
 */
public final class PostgresValues {
  private static final Pattern AMOUNT =
      Pattern.compile("\\s*(-?\\d{1,19}(?:\\.\\d{1,9})?)\\s*([A-Za-z]*)\\s*");
  private static final Map<String, Long> SIZES =
      Map.of(
          "B", 1L, "kB", 1L << 10, "8kB", 8L << 10, "MB", 1L << 20, "GB", 1L << 30, "TB", 1L << 40);
  private static final Map<String, Long> TIMES =
      Map.of(
          "us",
          1L,
          "ms",
          1000L,
          "s",
          1_000_000L,
          "min",
          60_000_000L,
          "h",
          3_600_000_000L,
          "d",
          86_400_000_000L);

  /** The names that the server's parser accepts in a configuration file. */
  private static final Pattern SETTING_NAME = Pattern.compile("[A-Za-z_]\\w*(\\.[A-Za-z_]\\w*)?");

  private PostgresValues() {}

  /** Returns the problems of names and values that the catalog accepts. */
  public static List<Problem> check(Instance instance, Map<String, String> values) {
    ParameterCatalog catalog = PostgresParameters.of(instance.version());
    var problems = new ArrayList<Problem>();
    new TreeMap<>(values)
        .forEach((name, value) ->
            OpenParameters.findListed(catalog, name)
                .map(parameter -> checkListed(instance, parameter, name, value))
                .orElseGet(() -> checkUnlisted(instance, name))
                .ifPresent(problems::add));
    return problems;
  }

  private static Optional<Problem> checkListed(
      Instance instance, Parameter parameter, String name, String value) {
    if (parameter.name().equals(PostgresParameters.INIT_SQL)) {
      return SecretReferences.check(parameter.name(), value);
    }
    return parameter.name().equals(PostgresParameters.HOST_RULES)
        ? HostRule.check(instance, value)
        : allowed(parameter, value)
            .map(allowed -> new Problem("spec.parameters." + name, value, allowed));
  }

  private static Optional<Problem> checkUnlisted(Instance instance, String name) {
    return PostgresParameters.insteadOf(name, instance.version())
        .or(() ->
            Optional.of(
                    "use a setting of the server, such as work_mem, or one with a single dot, such as"
                        + " pgaudit.log. Names have no dashes")
                .filter(_ -> !SETTING_NAME.matcher(name).matches()))
        .map(allowed -> new Problem("spec.parameters", name, allowed));
  }

  private static Optional<String> allowed(Parameter parameter, String value) {
    if (parameter.name().equals(PostgresParameters.NETWORKS) && !HostRules.areNetworks(value)) {
      return Optional.of("all, or comma-separated networks, such as 10.0.0.0/8, fd00::/8");
    }
    if (parameter.name().equals(PostgresParameters.SUPERUSER_NETWORKS)
        && !value.strip().equalsIgnoreCase(HostRules.NONE)
        && !HostRules.areNetworks(value)) {
      return Optional.of("all, none, or comma-separated networks, such as 10.0.0.0/8, fd00::/8");
    }
    Parameter.Range range = parameter.range();
    if (units(parameter).isEmpty()
        || amount(parameter, value)
            .filter(
                one -> one.compareTo(range.minimum()) >= 0 && one.compareTo(range.maximum()) <= 0)
            .isPresent()) {
      return Optional.empty();
    }
    String otherUnits =
        SIZES.containsKey(parameter.unit()) ? "kB, MB, GB or TB" : "ms, s, min, h or d";
    return Optional.of(
        "use a number from %s in units of %s, or the equivalent in %s"
            .formatted(range, parameter.unit(), otherUnits));
  }

  /** Converts validated names and values to the server's spelling: 512Mi becomes 512MB. */
  public static Map<String, String> normalize(
      ParameterCatalog catalog, Map<String, String> values) {
    var normalized = new TreeMap<String, String>();
    values.forEach((name, value) -> {
      Parameter parameter = OpenParameters.findListed(catalog, name).orElse(null);
      if (parameter == null) {
        normalized.put(name.toLowerCase(Locale.ROOT), value);
        return;
      }
      Matcher amount = AMOUNT.matcher(value);
      normalized.put(
          parameter.name(),
          !units(parameter).isEmpty() && amount.matches()
              ? amount.group(1) + unit(parameter, amount.group(2))
              : canonicalWord(parameter, parameter.normalize(value)));
    });
    return normalized;
  }

  private static String canonicalWord(Parameter parameter, String value) {
    if (parameter.unit().equals(Parameter.LINES)) {
      return String.join("\n", value.lines().toList()).strip();
    }
    if (parameter.type() == ParameterType.BOOLEAN) {
      return value.matches("(?i)on|true|yes|1") ? "on" : "off";
    }
    return parameter.range().values().stream()
        .filter(value::equalsIgnoreCase)
        .findFirst()
        .orElse(value);
  }

  /** Returns a size or a time in the parameter's own unit, or empty for other text. */
  public static Optional<BigDecimal> amount(Parameter parameter, String value) {
    Matcher amount = AMOUNT.matcher(value);
    Long ownFactor = units(parameter).get(parameter.unit());
    if (ownFactor == null || !amount.matches()) {
      return Optional.empty();
    }
    Long givenFactor =
        amount.group(2).isEmpty()
            ? ownFactor
            : units(parameter).get(unit(parameter, amount.group(2)));
    return Optional.ofNullable(givenFactor)
        .map(factor ->
            new BigDecimal(amount.group(1))
                .multiply(BigDecimal.valueOf(factor))
                .divide(BigDecimal.valueOf(ownFactor), 6, RoundingMode.HALF_EVEN));
  }

  /** Returns a validated size in bytes. */
  static long bytes(Parameter parameter, String value) {
    return amount(parameter, value).orElseThrow().longValue()
        * SIZES.getOrDefault(parameter.unit(), 1L);
  }

  public static boolean same(Parameter parameter, String one, String other) {
    Optional<BigDecimal> amount = amount(parameter, one);
    return amount.isPresent()
        ? amount.equals(amount(parameter, other))
        : parameter.same(one, other);
  }

  private static Map<String, Long> units(Parameter parameter) {
    return SIZES.containsKey(parameter.unit())
        ? SIZES
        : TIMES.containsKey(parameter.unit()) ? TIMES : Map.of();
  }

  private static String unit(Parameter parameter, String written) {
    if (TIMES.containsKey(parameter.unit())) {
      return written.equals("m") ? "min" : written.toLowerCase(Locale.ROOT);
    }
    return written
        .toUpperCase(Locale.ROOT)
        .replaceFirst("^([KMGT])I?B?$", "$1B")
        .replace("KB", "kB");
  }
}
