package io.upm.operations.coverage;

import java.time.Duration;
import java.util.Optional;

/**
 * What a user requires of backups, beyond each set's own schedule.
 *
 * @param backupAge the maximum age of the last backup
 * @param testRestoreAge the maximum age of the last test restore, which must have passed
 * @param restoreTime the maximum duration of a restore, which must have been measured
 */
public record CoverageLimits(
    Optional<Duration> backupAge,
    Optional<Duration> testRestoreAge,
    Optional<Duration> restoreTime) {
  public static final CoverageLimits DEFAULT =
      new CoverageLimits(Optional.empty(), Optional.empty(), Optional.empty());
}
