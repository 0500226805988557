package io.upm.hub.workflows.definition;

import io.upm.hub.api.ApiProblem;
import java.time.Duration;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads and writes durations such as {@code 1h30m}. */
public final class Durations {
  private static final Duration MAXIMUM = Duration.ofDays(30);
  private static final Pattern FORMAT =
      Pattern.compile("(?:(\\d{1,7})d)?(?:(\\d{1,7})h)?(?:(\\d{1,7})m(?:in)?)?(?:(\\d{1,7})s)?");

  private Durations() {}

  static Duration parse(String field, String text) {
    Matcher parts = FORMAT.matcher(text.toLowerCase(Locale.ROOT).replace(" ", ""));
    Duration duration =
        parts.matches()
            ? Duration.ofDays(number(parts, 1))
                .plusHours(number(parts, 2))
                .plusMinutes(number(parts, 3))
                .plusSeconds(number(parts, 4))
            : Duration.ZERO;
    if (duration.isZero() || duration.compareTo(MAXIMUM) > 0) {
      throw ApiProblem.notAllowed(field, text, "a duration from 1s to 30d, such as 90s or 1h30m");
    }
    return duration;
  }

  public static String format(Duration duration) {
    return Stream.of(
            duration.toDays() + "d",
            duration.toHoursPart() + "h",
            duration.toMinutesPart() + "m",
            duration.toSecondsPart() + "s")
        .filter(part -> !part.startsWith("0"))
        .collect(Collectors.joining());
  }

  private static long number(Matcher parts, int group) {
    return parts.group(group) == null ? 0 : Long.parseLong(parts.group(group));
  }
}
