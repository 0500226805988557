package io.upm.runtime.backup;

import io.upm.api.Names;
import io.upm.api.SetBackupSpec;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetSpec;
import io.upm.runtime.engine.Engine;
import io.upm.spi.action.BackupProfile;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Gives a set the plugin's backup profile for new sets. Its Units remember that in an annotation,
 * which survives the loss of the set's status. Has no side effects.
 */
public final class BackupDefaults {
  /** The key in a profile's archive settings whose variable gets {@link #VERSION}. */
  static final String VERSION_SETTING = "defaultsVersion";

  /** It is in the environment of Pods, so another value would replace them. */
  static final String VERSION = "2";

  private BackupDefaults() {}

  /** Returns the set with that profile's choices in the fields that {@code spec.backup} omits. */
  public static UnitSet applyTo(UnitSet set, Optional<Engine> engine) {
    UnitSetSpec spec = set.getSpec();
    SetBackupSpec backup = spec.backup();
    if (backup == null) {
      return set;
    }
    return engine
        .flatMap(one -> profile(spec, one))
        .map(profile ->
            new SetBackupSpec(
                backup.store(),
                backup.schedule(),
                backup.timeZone(),
                backup.keepFor(),
                Objects.requireNonNullElse(backup.action(), profile.action()),
                backup.archiveLogs(),
                backup.logSchedule() == null && !profile.archiveSettings().isEmpty()
                    ? SetBackupSpec.CONTINUOUS
                    : backup.logSchedule(),
                backup.verify(),
                backup.fullEvery(),
                backup.allowStandbys(),
                backup.snapshots()))
        .map(filled -> set.copyWith(spec.toBuilder().backup(filled).build()))
        .orElse(set);
  }

  /** Annotates the desired Units of such a set. */
  public static void mark(List<Unit> desired, UnitSetSpec spec, Engine engine) {
    if (profile(spec, engine).isPresent()) {
      desired.forEach(unit ->
          unit.getMetadata().getAnnotations().put(Names.ANNOTATION_BACKUP_DEFAULTS, VERSION));
    }
  }

  public static boolean isMarked(Unit unit) {
    return unit.getMetadata().getAnnotations().containsKey(Names.ANNOTATION_BACKUP_DEFAULTS);
  }

  public static Optional<BackupProfile> profile(UnitSetSpec spec, Engine engine) {
    return engine.backupProfileOfNewSets(spec.topology() == null ? "" : spec.topology().mode());
  }
}
