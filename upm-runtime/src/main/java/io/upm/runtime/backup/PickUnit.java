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
 * Which Unit does the work. Pure. Only those that serve and have current data; of them a replica,
 * as a backup costs its server time, and of those the one with the highest number, which is the
 * least likely to become the source. One whose last backup of that kind failed comes after all
 * others: it may lack what the backup needs.
 */
final class PickUnit {
  private static final Comparator<Candidate> PREFERRED =
      Comparator.comparing(Candidate::failed)
          .thenComparing(Candidate::source)
          .thenComparing(Candidate::ordinal, Comparator.reverseOrder())
          .thenComparing(Candidate::name);

  private PickUnit() {}

  /** The one to back up. */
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

  /** The units that a backup names and that are ready, whatever data they have. */
  static Stream<Candidate> ready(BackupSpec spec, List<Candidate> units) {
    return units.stream().filter(Candidate::ready).filter(unit -> isMeant(spec, unit));
  }

  /** Names of the units beside which the last backup of the same set and action failed. */
  static Set<String> failedLast(BackupSpec spec, Stream<Backup> backups) {
    var last = new HashMap<String, Phase>();
    backups
        .filter(one -> isAlike(one.getSpec(), spec))
        .sorted(Comparator.comparing(one -> one.getMetadata().getCreationTimestamp()))
        .map(Backup::getStatus)
        .filter(status -> status != null && status.over() && status.unit() != null)
        .forEach(status ->
            last.put(
                Objects.requireNonNull(status.unit()), Objects.requireNonNull(status.phase())));
    last.values().removeIf(phase -> phase != Phase.FAILED);
    return last.keySet();
  }

  private static boolean isAlike(@Nullable BackupSpec one, BackupSpec other) {
    return one != null
        && Objects.equals(one.unitSet(), other.unitSet())
        && Objects.equals(one.action(), other.action());
  }

  /** The one to remove a backup: any of the engine, as the backup may outlive its database. */
  static Optional<Candidate> toRemove(BackupSpec spec, List<Candidate> units) {
    return units.stream()
        .filter(Candidate::ready)
        .min(
            Comparator.comparing((Candidate unit) -> !isMeant(spec, unit))
                .thenComparing(PREFERRED));
  }

  private static boolean isMeant(BackupSpec spec, Candidate unit) {
    return spec.unitSet() == null
        ? unit.name().equals(spec.unit())
        : unit.set().equals(spec.unitSet());
  }
}
