package io.upm.runtime.backup;

import io.upm.api.Backup;
import io.upm.api.BackupScheduleSpec;
import io.upm.api.BackupScheduleStatus;
import io.upm.api.BackupStatus;
import io.upm.operations.backup.Retention;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides the next step for a BackupSchedule. Has no side effects.
 *
 * <ol>
 *   <li>A Backup is named after the schedule and its scheduled time, so there is one per time, even
 *       across crashes of the runtime.
 *   <li>Of several missed backups, only the last one is taken.
 *   <li>The base of another backup is kept as long as that backup.
 *   <li>A last schedule time in the future is ignored, so a clock that was ahead does not stop the
 *       backups.
 * </ol>
 */
final class DecideSchedule {
  /** Normal clock skew and clock adjustments are smaller than this. */
  static final Duration CLOCK_SKEW_TOLERANCE = Duration.ofHours(1);

  /** Limits the delay that a clock adjustment during the wait can cause. */
  private static final Duration MAX_REQUEUE_DELAY = Duration.ofHours(1);

  private final ScheduleView view;
  private final BackupScheduleSpec spec;

  private DecideSchedule(ScheduleView view) {
    this.view = view;
    this.spec = view.spec();
  }

  static ScheduleDecision decide(ScheduleView view) {
    return new DecideSchedule(view).decide();
  }

  /** Returns whether a backup is neither finished nor discarded. */
  static boolean isActive(Backup backup) {
    BackupStatus status = backup.getStatus();
    return !backup.getSpec().discarded() && (status == null || !status.finished());
  }

  private ScheduleDecision decide() {
    Optional<Instant> last = lastScheduleTime();
    Optional<Instant> due =
        dueTime(last)
            .or(() ->
                FirstBackup.dueFrom(view)
                    .filter(time -> !time.isAfter(view.now()))
                    .map(_ -> view.now().truncatedTo(ChronoUnit.MINUTES)));
    Optional<Instant> next =
        spec.suspended() || !view.problems().isEmpty()
            ? Optional.empty()
            : view.times().flatMap(times -> times.next(view.now()));
    List<Backup> expired =
        Retention.withoutDependents(
            new AdoptedBackups(view)
                .withoutRetained(
                    Retention.isSuperseded(view.schedule())
                        ? Retention.expiredByAge(view.backups(), spec, view.now())
                        : Retention.expired(view.backups(), spec, view.now())),
            view.bases());
    return new ScheduleDecision(
        due,
        expired,
        Retention.excessFailed(view.backups(), spec),
        due.or(() -> last),
        next,
        recheck(next));
  }

  private Optional<Instant> dueTime(Optional<Instant> last) {
    if (spec.suspended() || !view.problems().isEmpty()) {
      return Optional.empty();
    }
    if (!spec.mayOverlap() && view.backups().stream().anyMatch(DecideSchedule::isActive)) {
      return Optional.empty();
    }
    Instant begin = last.orElseGet(this::created);
    if (!isPast(begin)) {
      begin = Instant.EPOCH;
    }
    Instant after = begin;
    return view.times()
        .flatMap(times -> times.last(view.now()))
        .filter(time -> time.isAfter(after))
        .filter(time ->
            spec.startingDeadline()
                .map(deadline -> !view.now().isAfter(time.plus(deadline)))
                .orElse(true))
        .filter(time -> view.backups().stream().noneMatch(one -> time.equals(timeOf(one))));
  }

  private boolean isPast(Instant time) {
    return !time.isAfter(view.now().plus(CLOCK_SKEW_TOLERANCE));
  }

  private Instant created() {
    return Instant.parse(view.schedule().getMetadata().getCreationTimestamp());
  }

  /**
   * Also considers the Backups, because the runtime may have crashed before it wrote the status.
   */
  private Optional<Instant> lastScheduleTime() {
    BackupScheduleStatus status = view.status();
    Stream<Instant> recorded =
        status == null || status.lastScheduleTime() == null
            ? Stream.empty()
            : Stream.of(Instant.parse(status.lastScheduleTime()));
    return Stream.concat(recorded, view.backups().stream().map(DecideSchedule::timeOf))
        .filter(this::isPast)
        .max(Comparator.naturalOrder());
  }

  private static Instant timeOf(Backup backup) {
    return ScheduledBackups.time(backup)
        .orElseGet(() -> Instant.parse(backup.getMetadata().getCreationTimestamp()));
  }

  private Optional<Duration> recheck(Optional<Instant> next) {
    return Stream.of(
            next.map(time -> Duration.between(view.now(), time)),
            FirstBackup.dueFrom(view).map(time -> Duration.between(view.now(), time)),
            Retention.untilNextExpiry(view.backups(), spec, view.now()))
        .flatMap(Optional::stream)
        .filter(Duration::isPositive)
        .min(Comparator.naturalOrder())
        .map(wait -> wait.compareTo(MAX_REQUEUE_DELAY) < 0 ? wait : MAX_REQUEUE_DELAY);
  }
}
