package io.upm.runtime.backup;

import io.upm.api.Backup;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The decision for a BackupSchedule.
 *
 * @param due the scheduled time for which a backup starts now, if any
 * @param expired backups to delete together with their stored data
 * @param excessFailed failed Backup objects beyond the history limit
 * @param last the last scheduled time for which a backup was started, including this one
 * @param next when the next one is due
 * @param recheck when to reconcile again without an event
 */
record ScheduleDecision(
    Optional<Instant> due,
    List<Backup> expired,
    List<Backup> excessFailed,
    Optional<Instant> last,
    Optional<Instant> next,
    Optional<Duration> recheck) {
  ScheduleDecision {
    expired = List.copyOf(expired);
    excessFailed = List.copyOf(excessFailed);
  }
}
