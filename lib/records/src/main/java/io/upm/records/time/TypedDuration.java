package io.upm.records.time;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads a duration as people and tools write it: {@code 90s}, {@code 1h30m}, {@code 336h0m0s},
 * {@code 1.5 hours}, {@code 14 days} or {@code PT5M}. Each number needs its unit, and {@code m} is
 * a minute. Months and years are refused, because their length varies. So is more than 292 years.
 */
public final class TypedDuration {
  private static final int MAX_LENGTH = 100;

  /** The longest duration that is read. */
  public static final Duration MAXIMUM = Duration.ofNanos(Long.MAX_VALUE);

  private static final Pattern PART =
      Pattern.compile("\\G *(?:, *)?(\\d{1,12}(?:\\.\\d{1,9})?) *([a-zµμ]+)");

  private TypedDuration() {}

  /** Returns empty for any other text. */
  public static Optional<Duration> parse(String text) {
    if (text.length() > MAX_LENGTH) {
      return Optional.empty();
    }
    String clean = text.replaceAll("[\\s\\p{Z}]", " ").strip().toLowerCase(Locale.ROOT);
    try {
      return clean.startsWith("p")
          ? Optional.of(Duration.parse(clean))
              .filter(length -> !length.isNegative() && length.compareTo(MAXIMUM) <= 0)
          : sumParts(clean);
    } catch (DateTimeParseException malformed) {
      return Optional.empty();
    }
  }

  /**
   * Returns why a text is refused, if the reason is its form, and what to type.
   *
   * @param forms what the field takes, such as "a duration from 1s to 30d, such as 90s"
   */
  public static String advice(String text, String forms) {
    return whyMalformed(text).map(reason -> reason + "; ").orElse("") + "use " + forms;
  }

  private static Optional<String> whyMalformed(String text) {
    if (text.length() > MAX_LENGTH || parse(text).isPresent()) {
      return Optional.empty();
    }
    String clean = text.strip().toLowerCase(Locale.ROOT);
    return Stream.of(
            Map.entry("-.*", "it is negative"),
            Map.entry(".*\\d,\\d.*", "a comma may separate decimals or thousands"),
            Map.entry(
                ".*\\d *(mos?|months?|y|yrs?|years?)\\b.*", "months and years vary in length"),
            Map.entry("(\\d.*)?\\d", "a number has no unit"))
        .filter(rule -> clean.matches(rule.getKey()))
        .map(Map.Entry::getValue)
        .findFirst();
  }

  private static Optional<Duration> sumParts(String text) {
    BigDecimal nanos = BigDecimal.ZERO;
    int end = 0;
    for (Matcher part = PART.matcher(text); part.find(); end = part.end()) {
      Optional<Duration> unit = unit(part.group(2));
      if (unit.isEmpty()) {
        return Optional.empty();
      }
      nanos =
          nanos.add(
              new BigDecimal(part.group(1)).multiply(BigDecimal.valueOf(unit.get().toNanos())));
    }
    return end == 0
            || end < text.length()
            || nanos.compareTo(BigDecimal.valueOf(MAXIMUM.toNanos())) > 0
        ? Optional.empty()
        : Optional.of(Duration.ofNanos(nanos.longValue()));
  }

  /** Returns the length of a unit, such as {@code ms} or {@code minutes}. */
  public static Optional<Duration> unit(String name) {
    return Optional.ofNullable(
        switch (name) {
          case "us", "µs", "μs", "microsecond", "microseconds" -> Duration.ofNanos(1000);
          case "ms", "msec", "millisecond", "milliseconds" -> Duration.ofMillis(1);
          case "s", "sec", "secs", "second", "seconds" -> Duration.ofSeconds(1);
          case "m", "min", "mins", "minute", "minutes" -> Duration.ofMinutes(1);
          case "h", "hr", "hrs", "hour", "hours" -> Duration.ofHours(1);
          case "d", "day", "days" -> Duration.ofDays(1);
          case "w", "week", "weeks" -> Duration.ofDays(7);
          default -> null;
        });
  }
}
