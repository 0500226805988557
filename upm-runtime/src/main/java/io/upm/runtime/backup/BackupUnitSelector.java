package io.upm.runtime.backup;

import io.upm.api.Backup;
import io.upm.api.BackupSpec;
import io.upm.api.BackupStatus.Phase;
import io.upm.runtime.backup.BackupView.Candidate;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the Unit that runs a backup. Has no side effects. Only ready Units with current data
 * qualify. A replica is preferred, because a backup adds load, and among replicas the highest
 * ordinal, which is least likely to become the primary. A Unit whose last backup of this kind
 * failed comes last, because it may lack something that the backup needs.
 */
final class BackupUnitSelector {
  private static final Comparator<Candidate> PREFERRED =
      Comparator.comparing(Candidate::failed)
          .thenComparing(Candidate::source)
          .thenComparing(Candidate::ordinal, Comparator.reverseOrder())
          .thenComparing(Candidate::name);

  private BackupUnitSelector() {}

  /** Returns the Unit to back up. */
  static Optional<Candidate> toBackUp(Backup backup, List<Candidate> units) {
    return ready(backup.getSpec(), units)
        .filter(unit -> unit.current() || !needsCurrentData(backup))
        .min(PREFERRED);
  }

  /**
   * A user may name a unit that lacks current data, to save what it has. A schedule may not,
   * because its retention would replace good backups with those.
   */
  static boolean needsCurrentData(Backup backup) {
    return backup.getSpec().unitSet() != null || ScheduledBackups.isScheduled(backup);
  }

  /** Returns the backup's target units that are ready, regardless of their data. */
  static Stream<Candidate> ready(BackupSpec spec, List<Candidate> units) {
    return units.stream()
        .filter(Candidate::ready)
        .filter(unit -> isTarget(spec, unit) && (spec.unitSet() == null || !hasOtherData(unit)));
  }

  /** The connection Secret of a set of independent units names the first one. */
  static boolean hasOtherData(Candidate unit) {
    return unit.independent() && unit.ordinal() > 0;
  }

  /** Returns the names of the units on which the last backup of the same set and action failed. */
  static Set<String> unitsWhoseLastBackupFailed(BackupSpec spec, Stream<Backup> backups) {
    var last = new HashMap<String, Phase>();
    backups
        .filter(one -> hasSameSetAndAction(one.getSpec(), spec))
        .sorted(Comparator.comparing(one -> one.getMetadata().getCreationTimestamp()))
        .map(Backup::getStatus)
        .filter(status -> status != null && status.finished() && status.unit() != null)
        .forEach(status ->
            last.put(
                Objects.requireNonNull(status.unit()), Objects.requireNonNull(status.phase())));
    last.values().removeIf(phase -> phase != Phase.FAILED);
    return last.keySet();
  }

  private static boolean hasSameSetAndAction(@Nullable BackupSpec one, BackupSpec other) {
    return one != null
        && Objects.equals(one.unitSet(), other.unitSet())
        && Objects.equals(one.action(), other.action());
  }

  /**
   * Returns the Unit that deletes a backup. Any Unit of the engine qualifies, because a backup may
   * outlive its database.
   */
  static Optional<Candidate> toRemove(BackupSpec spec, List<Candidate> units) {
    return units.stream()
        .filter(Candidate::ready)
        .min(
            Comparator.comparing((Candidate unit) -> !isTarget(spec, unit))
                .thenComparing(PREFERRED));
  }

  private static boolean isTarget(BackupSpec spec, Candidate unit) {
    return spec.unitSet() == null
        ? unit.name().equals(spec.unit())
        : unit.set().equals(spec.unitSet());
  }
}
