package io.upm.hub.workflows.definition;

import io.upm.hub.api.ApiProblem;
import io.upm.records.time.TypedDuration;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads and writes durations such as {@code 1h30m}. */
public final class Durations {
  private static final Duration MAXIMUM = Duration.ofDays(30);

  private Durations() {}

  static Duration parse(String field, String text) {
    Duration duration = TypedDuration.parse(text).orElse(Duration.ZERO);
    if (duration.toSeconds() == 0 || duration.compareTo(MAXIMUM) > 0) {
      throw ApiProblem.refused(
          field,
          text,
          TypedDuration.advice(text, "a duration from 1s to 30d, such as 90s or 1h30m"));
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
}
