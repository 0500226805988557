package io.upm.runtime.validation;

import io.upm.api.MaintenanceWindowSpec;
import io.upm.api.UnitSetSpec;
import io.upm.records.time.TypedDuration;
import io.upm.spi.Problem;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** A UnitSet's {@code spec.maintenanceWindow}. Has no side effects. */
public record MaintenanceWindow(CronTimes starts, Duration length) {
  private static final String FIELD = "spec.maintenanceWindow.";
  private static final Duration MIN_LENGTH = Duration.ofMinutes(5);
  private static final Duration MAX_LENGTH = Duration.ofDays(7);

  static List<Problem> check(UnitSetSpec spec) {
    var problems = new ArrayList<Problem>();
    var _ = parse(spec, problems);
    return problems;
  }

  /** Returns when the window opens next; empty if it is open, or the set has no valid one. */
  public static Optional<Instant> closedUntil(UnitSetSpec spec, Instant now) {
    return parse(spec, new ArrayList<>())
        .flatMap(window -> window.starts().next(now.minus(window.length())))
        .filter(now::isBefore);
  }

  private static Optional<MaintenanceWindow> parse(UnitSetSpec set, List<Problem> problems) {
    MaintenanceWindowSpec spec = set.maintenanceWindow();
    if (spec == null) {
      return Optional.empty();
    }
    String zoneName = Objects.requireNonNullElse(spec.timeZone(), "UTC");
    Optional<ZoneId> zone =
        ZoneId.getAvailableZoneIds().stream()
            .filter(zoneName.strip()::equalsIgnoreCase)
            .findFirst()
            .map(ZoneId::of);
    if (zone.isEmpty()) {
      problems.add(
          new Problem(
              FIELD + "timeZone", zoneName, "use an IANA time zone name, such as Europe/Berlin"));
    }
    Optional<Duration> length = parseLength(spec.duration());
    if (length.isEmpty()) {
      problems.add(
          new Problem(
              FIELD + "duration",
              spec.duration(),
              TypedDuration.advice(spec.duration(), "a time from 5m to 7d, such as 90m or 4h")));
    }
    Optional<CronTimes> starts = parseSchedule(spec.schedule(), zone.orElse(ZoneOffset.UTC));
    if (starts.isEmpty()) {
      problems.add(
          new Problem(
              FIELD + "schedule",
              spec.schedule(),
              "use a cron schedule of five fields that matches some day, such as \"0 2 * * SUN\""));
    }
    return problems.isEmpty()
        ? Optional.of(new MaintenanceWindow(starts.orElseThrow(), length.orElseThrow()))
        : Optional.empty();
  }

  private static Optional<Duration> parseLength(String text) {
    return TypedDuration.parse(text)
        .filter(length -> length.compareTo(MIN_LENGTH) >= 0 && length.compareTo(MAX_LENGTH) <= 0);
  }

  private static Optional<CronTimes> parseSchedule(String text, ZoneId zone) {
    try {
      return Optional.of(CronTimes.of(text, zone))
          .filter(times -> times.next(Instant.EPOCH).isPresent());
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
