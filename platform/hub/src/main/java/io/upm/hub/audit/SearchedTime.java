package io.upm.hub.audit;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A search word that is a date, a time of day or both. It stands for a whole day, minute or second.
 *
 * @param condition SQL that selects the rows of that time, with {@code {time}} for their column
 * @param inUtc how a message may state that time; none for a date
 */
record SearchedTime(String condition, List<Long> arguments, List<String> inUtc) {
  private static final Pattern WORD =
      Pattern.compile(
          "(?<date>\\d{4}-\\d\\d-\\d\\d)?(?:(?:^|t)(?<clock>\\d\\d:\\d\\d(?<seconds>:\\d\\d)?)(?:\\.\\d+)?(?<utc>z)?)?");

  /** The period whose changes to and from daylight saving time are considered. */
  private static final Instant FIRST = Instant.parse("2025-01-01T00:00:00Z");

  private static final Instant LAST = Instant.parse("2075-01-01T00:00:00Z");

  /**
   * @param word in lower case
   * @param localZone the zone of a word that doesn't end with Z
   */
  static Optional<SearchedTime> parse(String word, Supplier<ZoneId> localZone) {
    Matcher parts = WORD.matcher(word);
    if (word.isEmpty() || !parts.matches()) {
      return Optional.empty();
    }
    ZoneId zone = parts.group("utc") == null ? localZone.get() : ZoneOffset.UTC;
    try {
      if (parts.group("clock") == null) {
        LocalDate date = LocalDate.parse(parts.group("date"));
        return Optional.of(
            between(date.atStartOfDay(zone), date.plusDays(1).atStartOfDay(zone), List.of()));
      }
      LocalTime clock = LocalTime.parse(parts.group("clock"));
      Duration length = Duration.ofSeconds(parts.group("seconds") == null ? 60 : 1);
      if (parts.group("date") == null) {
        return Optional.of(onAnyDay(clock, length, zone.getRules()));
      }
      ZonedDateTime start = LocalDate.parse(parts.group("date")).atTime(clock).atZone(zone);
      String inUtc =
          start.toInstant().toString().substring(0, parts.end("clock")).replace('T', 't');
      return Optional.of(between(start, start.plus(length), List.of(inUtc)));
    } catch (DateTimeException e) {
      // A word such as 99:99 is searched as text.
      return Optional.empty();
    }
  }

  String conditionOn(String column) {
    return condition.replace("{time}", column);
  }

  private static SearchedTime between(ZonedDateTime from, ZonedDateTime until, List<String> inUtc) {
    return new SearchedTime(
        "({time} >= ? AND {time} < ?)",
        List.of(from.toInstant().toEpochMilli(), until.toInstant().toEpochMilli()),
        inUtc);
  }

  private static SearchedTime onAnyDay(LocalTime clock, Duration length, ZoneRules rules) {
    long start = clock.toSecondOfDay() * 1000L;
    return new SearchedTime(
        "({time} + 1000 * %s) %% %d BETWEEN ? AND ?"
            .formatted(offsetSeconds(rules), Duration.ofDays(1).toMillis()),
        List.of(start, start + length.toMillis() - 1),
        offsetsOf(rules)
            .map(offset ->
                "t"
                    + clock
                        .minusSeconds(offset.getTotalSeconds())
                        .format(DateTimeFormatter.ISO_LOCAL_TIME))
            .map(text -> length.toSeconds() == 1 ? text : text.substring(0, "tHH:mm".length()))
            .toList());
  }

  /** Returns the zone's offsets with and without daylight saving time. */
  private static Stream<ZoneOffset> offsetsOf(ZoneRules rules) {
    return Stream.of(FIRST, FIRST.plus(Duration.ofDays(182))).map(rules::getOffset).distinct();
  }

  /** Returns SQL for the zone's offset at an entry's time. SQLite knows no zones. */
  private static String offsetSeconds(ZoneRules rules) {
    var cases = new StringBuilder();
    for (ZoneOffsetTransition next = rules.nextTransition(FIRST);
        next != null && next.getInstant().isBefore(LAST);
        next = rules.nextTransition(next.getInstant())) {
      cases
          .append(" WHEN {time} < ")
          .append(next.getInstant().toEpochMilli())
          .append(" THEN ")
          .append(next.getOffsetBefore().getTotalSeconds());
    }
    int last = rules.getOffset(LAST).getTotalSeconds();
    return cases.isEmpty() ? "(" + last + ")" : "(CASE" + cases + " ELSE " + last + " END)";
  }
}
