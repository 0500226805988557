package io.upm.hub.tickets;

import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.RequestFields;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.zone.ZoneOffsetTransition;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A time of the week, by the clock of a time zone. If {@code to} is not after {@code from}, it ends
 * on the next day. Where daylight saving time repeats an hour, it lasts from the first occurrence
 * of its start to the last of its end. A skipped time counts as the moment of the change.
 *
 * @param days on which it starts, from {@code mon} to {@code sun}
 */
record TimeWindow(List<String> days, String from, String to, String timeZone) {
  static final List<String> DAYS = List.of("mon", "tue", "wed", "thu", "fri", "sat", "sun");

  private static final Pattern TIME =
      Pattern.compile("([01]?\\d|2[0-3]|24(?!:?(?!00)\\d\\d))(?::?([0-5]\\d))?");

  /** Returns nothing if the field is absent. */
  static Optional<TimeWindow> read(RequestFields parent, String field) {
    if (!parent.has(field)) {
      return Optional.empty();
    }
    RequestFields fields = parent.object(field).only("days", "from", "to", "timeZone");
    List<String> days =
        fields.texts("days").stream().map(day -> parseDay(fields.path("days"), day)).toList();
    return Optional.of(
        new TimeWindow(
            days.isEmpty() ? DAYS : DAYS.stream().filter(days::contains).toList(),
            readTime(fields, "from"),
            readTime(fields, "to"),
            fields
                .text("timeZone")
                .map(zone -> parseZone(fields.path("timeZone"), zone))
                .orElse("UTC")));
  }

  private static String parseDay(String field, String text) {
    return Stream.of(DayOfWeek.values())
        .filter(day -> text.length() >= 3 && day.name().startsWith(text.toUpperCase(Locale.ROOT)))
        .findFirst()
        .map(TimeWindow::nameOf)
        .orElseThrow(() -> ApiProblem.notAllowed(field, text, "one of " + String.join(", ", DAYS)));
  }

  private static String nameOf(DayOfWeek day) {
    return DAYS.get(day.getValue() - 1);
  }

  private static String readTime(RequestFields fields, String field) {
    String text = fields.requiredText(field);
    Matcher time = TIME.matcher(text);
    if (!time.matches()) {
      throw ApiProblem.notAllowed(fields.path(field), text, "a time of day such as 22:00");
    }
    int minute = time.group(2) == null ? 0 : Integer.parseInt(time.group(2));
    return LocalTime.of(Integer.parseInt(time.group(1)) % 24, minute).toString();
  }

  private static String parseZone(String field, String text) {
    try {
      return ZoneId.getAvailableZoneIds().stream()
          .filter(text.replace(' ', '_')::equalsIgnoreCase)
          .findFirst()
          .orElseGet(() -> ZoneId.of(text.toUpperCase(Locale.ROOT)).getId());
    } catch (DateTimeException e) {
      throw ApiProblem.notAllowed(field, text, "a time zone such as Europe/Berlin or UTC");
    }
  }

  boolean contains(Instant time) {
    return nextOpen(time).equals(time);
  }

  /** Returns the first moment at which this window is open, starting with the given one. */
  Instant nextOpen(Instant time) {
    ZoneId zone = ZoneId.of(timeZone);
    LocalTime opens = LocalTime.parse(from);
    LocalTime closes = LocalTime.parse(to);
    for (LocalDate day = LocalDate.ofInstant(time, zone).minusDays(1); ; day = day.plusDays(1)) {
      Instant start = resolve(day.atTime(opens), zone).toInstant();
      Instant end =
          resolve(day.plusDays(closes.isAfter(opens) ? 0 : 1).atTime(closes), zone)
              .withLaterOffsetAtOverlap()
              .toInstant();
      if (days.contains(nameOf(day.getDayOfWeek())) && end.isAfter(start) && end.isAfter(time)) {
        return start.isAfter(time) ? start : time;
      }
    }
  }

  private static ZonedDateTime resolve(LocalDateTime time, ZoneId zone) {
    ZoneOffsetTransition change = zone.getRules().getTransition(time);
    return change != null && change.isGap() ? change.getInstant().atZone(zone) : time.atZone(zone);
  }

  /** Returns the first moment from {@code earliest} and before {@code limit} when all are open. */
  static Optional<Instant> nextOpenTogether(
      List<TimeWindow> windows, Instant earliest, Instant limit) {
    Instant candidate = earliest;
    while (candidate.isBefore(limit)) {
      Instant latest = candidate;
      for (TimeWindow window : windows) {
        latest = window.nextOpen(latest);
      }
      if (latest.equals(candidate)) {
        return Optional.of(candidate);
      }
      candidate = latest;
    }
    return Optional.empty();
  }

  String describe() {
    return "%s %s-%s %s"
        .formatted(days.equals(DAYS) ? "daily" : String.join(",", days), from, to, timeZone);
  }
}
