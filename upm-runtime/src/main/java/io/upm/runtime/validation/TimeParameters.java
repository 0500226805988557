package io.upm.runtime.validation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.upm.records.time.TypedDuration;
import io.upm.spi.Problem;
import io.upm.spi.config.Parameter;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.config.ParameterType;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;

/**
 * Reads the values of parameters that are a number of seconds or of another unit of time. Has no
 * side effects.
 *
 * <p>Plugins get the plain number. They read one letter after a whole number as a factor, so a Unit
 * with {@code 30m} runs with 31,457,280. It keeps that until its value is changed, and is reported.
 * Any other Unit gets {@code 30min} for it.
 */
public final class TimeParameters {
  private static final Pattern WITH_FACTOR = Pattern.compile("\\s*\\d+[kmgtKMGT]\\s*");

  /** A user who writes 10M for one of these doesn't mean 10,485,760 of them. */
  private static final Set<String> OTHER_SCALED_UNITS = Set.of("KiB", "MiB", "pages", "ticks");

  /** An engine that takes its times as text reads these itself. */
  private static final Pattern ENGINES_OWN_FORM =
      Pattern.compile("(?i)\\s*-?[\\d.]+\\s*(us|ms|s|m|min|h|d)?\\s*");

  private TimeParameters() {}

  /** Returns a duration as a number of the parameter's unit, and any other value unchanged. */
  static String toNumber(Parameter parameter, String value) {
    return lengthOfUnit(parameter)
        .filter(_ -> !hasFactor(parameter, value))
        .filter(_ ->
            parameter.type() != ParameterType.STRING || !ENGINES_OWN_FORM.matcher(value).matches())
        .flatMap(unit ->
            TypedDuration.parse(value)
                .map(length ->
                    BigDecimal.valueOf(length.toNanos())
                        .divide(BigDecimal.valueOf(unit.toNanos()), MathContext.DECIMAL64)
                        .stripTrailingZeros()
                        .toPlainString()))
        .filter(number -> parameter.check(number).isEmpty())
        .orElse(value);
  }

  private static Optional<Duration> lengthOfUnit(Parameter parameter) {
    return parameter.type() == ParameterType.INTEGER
            || parameter.type() == ParameterType.DECIMAL
            || (parameter.type() == ParameterType.STRING && parameter.range().maximum() != null)
        ? TypedDuration.unit(parameter.unit())
        : Optional.empty();
  }

  static boolean hasFactor(Parameter parameter, String value) {
    return parameter.type() == ParameterType.INTEGER
        && (lengthOfUnit(parameter).isPresent() || OTHER_SCALED_UNITS.contains(parameter.unit()))
        && WITH_FACTOR.matcher(value).matches();
  }

  /**
   * Spells out each {@code m} that is a valid number of minutes.
   *
   * @param isRunning whether a Unit has a parameter with a value already
   */
  public static Map<String, JsonNode> withMinutes(
      Map<String, JsonNode> values,
      ParameterCatalog catalog,
      BiPredicate<String, JsonNode> isRunning) {
    var spelled = new LinkedHashMap<>(values);
    values.forEach((name, value) -> {
      String minutes = value.asText().strip() + "in";
      catalog
          .find(name)
          .filter(parameter -> hasFactor(parameter, value.asText()) && minutes.endsWith("min"))
          .filter(parameter -> !toNumber(parameter, minutes).equals(minutes))
          .filter(_ -> !isRunning.test(name, value))
          .ifPresent(_ -> spelled.put(name, TextNode.valueOf(minutes)));
    });
    return spelled;
  }

  /**
   * Returns a problem for each value whose letter would be read as a factor, or that would be
   * rounded to 0.
   */
  public static List<Problem> misread(Map<String, JsonNode> values, ParameterCatalog catalog) {
    var problems = new ArrayList<Problem>();
    values.forEach((name, value) ->
        catalog
            .find(name)
            .filter(parameter -> hasFactor(parameter, value.asText()))
            .map(parameter ->
                "its letter is read as a factor, so it is %s %s; write %s"
                    .formatted(
                        parameter.normalize(value.asText()),
                        parameter.unit(),
                        lengthOfUnit(parameter).isPresent()
                            ? "a whole number of %s, or a duration that is one, such as 90s, 30min or 12h"
                                .formatted(parameter.unit())
                            : "the number of " + parameter.unit()))
            .ifPresent(allowed ->
                problems.add(new Problem("spec.parameters." + name, value.asText(), allowed))));
    values.forEach((name, value) ->
        catalog
            .find(name)
            .filter(parameter -> roundsToZero(parameter, value.asText()))
            .ifPresent(parameter ->
                problems.add(
                    new Problem(
                        "spec.parameters." + name,
                        value.asText(),
                        "the server rounds it to 0 %1$s; write 0, or at least 1%1$s"
                            .formatted(parameter.unit())))));
    return problems;
  }

  /**
   * Zero often turns a timeout off. The few parameters that take fractions have a range of less
   * than a second.
   */
  private static boolean roundsToZero(Parameter parameter, String value) {
    return lengthOfUnit(parameter)
        .filter(_ -> parameter.type() == ParameterType.STRING)
        .filter(unit ->
            Objects.requireNonNull(parameter.range().maximum()).doubleValue() * unit.toNanos()
                >= Duration.ofSeconds(1).toNanos())
        .flatMap(unit ->
            TypedDuration.parse(value.matches("[\\d.]+") ? value + parameter.unit() : value)
                .filter(length -> length.isPositive() && length.compareTo(unit.dividedBy(2)) <= 0))
        .isPresent();
  }
}
