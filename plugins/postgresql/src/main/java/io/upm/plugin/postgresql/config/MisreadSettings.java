package io.upm.plugin.postgresql.config;

import io.upm.plugin.kit.config.OctalNumbers;
import io.upm.plugin.kit.config.OpenParameters;
import io.upm.spi.Problem;
import io.upm.spi.config.Parameter;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.config.ParameterType;
import io.upm.spi.engine.EngineVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds the values that the server reads differently from how people mean them: octal numbers, and
 * time zones with POSIX's sign, in which {@code UTC+2} is two hours behind UTC. Has no side
 * effects.
 */
public final class MisreadSettings {
  private static final String TIME_ZONE = "TimeZone";
  private static final Set<String> ZONES = Set.of(TIME_ZONE, "log_timezone");

  /** Whoever writes another abbreviation, as in {@code JST-9}, knows POSIX's notation. */
  private static final Pattern OFFSET =
      Pattern.compile("(?i)\\s*(?:(?:UTC?|GMT) *)?([-+]?)(\\d\\d?)(?::?([0-5]\\d))?\\s*");

  private MisreadSettings() {}

  public static List<Problem> find(Map<String, String> values, EngineVersion version) {
    ParameterCatalog catalog = PostgresParameters.of(version);
    Set<String> extensions =
        PreloadedLibrary.in(PostgresValues.normalize(catalog, values)).stream()
            .map(library -> extensionName(library.name().replaceFirst(".*/", "")))
            .collect(Collectors.toSet());
    var problems = new ArrayList<Problem>();
    new TreeMap<>(values)
        .forEach((name, value) ->
            OpenParameters.findListed(catalog, name)
                .map(parameter -> checkListed(parameter, name, value))
                .orElseGet(() -> checkUnlisted(name, value, extensions))
                .ifPresent(problems::add));
    return problems;
  }

  private static Optional<Problem> checkListed(Parameter parameter, String name, String value) {
    if (ZONES.contains(parameter.name())) {
      return checkZone(parameter, value)
          .map(message -> new Problem("spec.parameters." + name, value, message));
    }
    if (parameter.type() == ParameterType.INTEGER) {
      // UPM itself converts a count such as 010k.
      return OctalNumbers.misread(name, value).filter(_ -> value.strip().matches("-?\\d+"));
    }
    // The cost delays are the only real numbers with a unit.
    return PostgresValues.amount(parameter, value).isEmpty()
            || parameter.name().endsWith("_cost_delay")
        ? Optional.empty()
        : OctalNumbers.misread(name, value);
  }

  /** A prefix that is no preloaded extension's may be an application's, whose values are text. */
  private static Optional<Problem> checkUnlisted(
      String name, String value, Set<String> extensions) {
    int dot = name.indexOf('.');
    return dot < 0 || extensions.contains(extensionName(name.substring(0, dot)))
        ? OctalNumbers.possiblyMisread(name, value)
        : Optional.empty();
  }

  /** The settings of pg_cron begin with {@code cron}. */
  private static String extensionName(String name) {
    return name.toLowerCase(Locale.ROOT).replaceAll("^pg_|\\.so$", "");
  }

  private static Optional<String> checkZone(Parameter parameter, String value) {
    Matcher offset = OFFSET.matcher(value);
    if (!offset.matches() || !value.matches(".*[1-9].*")) {
      return Optional.empty();
    }
    var meant =
        new Offset(
            !offset.group(1).equals("-"),
            Integer.parseInt(offset.group(2)),
            Objects.requireNonNullElse(offset.group(3), "00"));
    String forms =
        "write a name such as Europe/Berlin, or %s for %s".formatted(meant.posix(), meant);
    boolean hasFourDigits = offset.group(3) != null && !value.contains(":");
    if (hasFourDigits) {
      return Optional.of(
          "the server reads it as %d hours; %s"
              .formatted(Integer.parseInt(offset.group(2) + offset.group(3)), forms));
    }
    // Only TimeZone reads a plain number of hours with the usual sign.
    if (parameter.name().equals(TIME_ZONE) && value.strip().matches("[-+]?\\d+")) {
      return Optional.empty();
    }
    Offset actual = meant.opposite();
    return Optional.of(
        "the server reads it with POSIX's sign, so it is %1$s; %2$s, or %3$s for %1$s"
            .formatted(actual, forms, actual.posix()));
  }

  private record Offset(boolean isAhead, int hours, String minutes) {
    Offset opposite() {
      return new Offset(!isAhead, hours, minutes);
    }

    /** Returns the form in which the server shows a fixed offset: its name, and POSIX's offset. */
    String posix() {
      String length = String.format(Locale.ROOT, "%02d%s", hours, minutesPart());
      return (isAhead ? "<+%s>-%s" : "<-%s>+%s").formatted(length.replace(":", ""), length);
    }

    private String minutesPart() {
      return minutes.equals("00") ? "" : ":" + minutes;
    }

    @Override
    public String toString() {
      String length = hours + minutesPart();
      return "%s %s %s UTC"
          .formatted(
              length, length.equals("1") ? "hour" : "hours", isAhead ? "ahead of" : "behind");
    }
  }
}
