package io.upm.runtime.backup;

import io.upm.api.Backup;
import io.upm.api.BackupSchedule;
import io.upm.api.GrpcCall;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import java.time.Instant;
import java.util.List;

/**
 * What was observed of a UnitSet's backups.
 *
 * @param set with its next status, which still has the previous coverage
 * @param independent the names of its units that share their data with no other one
 * @param backups all Backups under its name, including those of earlier databases
 * @param schedules its own and the hand-written ones
 * @param restores the calls that have restored it, if they were read
 * @param cluster the sets that form one cluster with it
 */
record CoverageView(
    UnitSet set,
    List<Unit> units,
    List<String> independent,
    Support support,
    List<Backup> backups,
    List<BackupSchedule> schedules,
    List<GrpcCall> restores,
    List<UnitSet> cluster,
    Instant now) {

  /** What the set's engine offers. */
  enum Support {
    BACKUPS,
    NO_BACKUPS,
    NO_DATA
  }
}
