package io.upm.runtime.backup;

import io.upm.api.BackupScheduleSpec;
import io.upm.records.time.TypedPeriod;
import io.upm.runtime.engine.EngineRegistry;
import io.upm.runtime.validation.CronTimes;
import io.upm.spi.Problem;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Validates BackupSchedules. */
public final class ScheduleRules {
  private static final String ALLOWED =
      "five fields, minute, hour, day of the month, month and day of the week, such as \"0 2 * * *\","
          + " or @hourly, @daily, @weekly, @monthly or @yearly";

  private ScheduleRules() {}

  /** Returns all problems that the installed plugins can detect. */
  public static List<Problem> check(BackupScheduleSpec spec, EngineRegistry engines, Instant now) {
    var problems = new ArrayList<>(checkTimes(spec, now));
    BackupRules.check(spec.backup(), engines).stream()
        .map(problem ->
            new Problem(
                problem.field().replaceFirst("^spec\\.", "spec.backup."),
                problem.value(),
                problem.allowed()))
        .forEach(problems::add);
    return problems;
  }

  /** Returns the problems of the retention, the schedule and the time zone. */
  public static List<Problem> checkTimes(BackupScheduleSpec spec, Instant now) {
    var problems = new ArrayList<Problem>();
    Optional.ofNullable(spec.retention())
        .map(BackupScheduleSpec.RetentionSpec::keepFor)
        .filter(keepFor -> !TypedPeriod.isValid(keepFor))
        .ifPresent(keepFor ->
            problems.add(
                new Problem("spec.retention.keepFor", keepFor, TypedPeriod.advice(keepFor))));
    parseSchedule(spec.schedule(), spec.zone(), now, problems);
    return problems;
  }

  /** Returns the parsed schedule, or empty if it is invalid. */
  static Optional<CronTimes> times(BackupScheduleSpec spec, Instant now) {
    return parseSchedule(spec.schedule(), spec.zone(), now, new ArrayList<>());
  }

  /** Returns the problems of {@code spec.schedule} and {@code spec.timeZone} with these values. */
  public static List<Problem> checkCron(String cron, String zone, Instant now) {
    var problems = new ArrayList<Problem>();
    parseSchedule(cron, zone, now, problems);
    return problems;
  }

  private static Optional<CronTimes> parseSchedule(
      String cron, String zoneName, Instant now, List<Problem> problems) {
    Optional<ZoneId> zone = zone(zoneName);
    if (zone.isEmpty()) {
      problems.add(
          new Problem("spec.timeZone", zoneName, "an IANA time zone name, such as Europe/Berlin"));
    }
    try {
      CronTimes times = CronTimes.of(cron, zone.orElse(ZoneId.of("Etc/UTC")));
      if (times.next(now).isEmpty()) {
        problems.add(new Problem("spec.schedule", cron, "a schedule that matches a future time"));
        return Optional.empty();
      }
      return zone.map(known -> times);
    } catch (IllegalArgumentException e) {
      problems.add(new Problem("spec.schedule", cron, ALLOWED));
      return Optional.empty();
    }
  }

  /** Accepts only region names, because a fixed offset has no daylight saving time. */
  private static Optional<ZoneId> zone(String name) {
    try {
      return ZoneId.getAvailableZoneIds().contains(name)
          ? Optional.of(ZoneId.of(name))
          : Optional.empty();
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }
}
