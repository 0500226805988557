package io.upm.runtime.backup;

import io.upm.api.Backup;
import io.upm.api.GrpcCall;
import io.upm.api.TrialStatus;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.runtime.engine.DataCheck;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The inputs of a decision about a test restore.
 *
 * @param pluginAvailable whether there is a plugin for the backup's engine
 * @param check the plugin's action that checks data, if it has one
 * @param original the UnitSet that was backed up
 * @param blockedBy the Backup whose test restore is running in the same namespace
 * @param created the existing objects of this test restore
 */
record TestRestoreView(
    Backup backup,
    boolean pluginAvailable,
    Optional<DataCheck> check,
    Optional<UnitSet> original,
    Optional<String> blockedBy,
    Created created,
    Instant now) {

  /**
   * The objects of a test restore.
   *
   * @param set the UnitSet
   * @param unit its only Unit
   * @param restores the calls that restore into that Unit
   * @param checkCall the call that checks the data
   * @param pvcs names of its PVCs
   */
  record Created(
      Optional<UnitSet> set,
      Optional<Unit> unit,
      List<GrpcCall> restores,
      Optional<GrpcCall> checkCall,
      List<String> pvcs) {
    static final Created NOTHING =
        new Created(Optional.empty(), Optional.empty(), List.of(), Optional.empty(), List.of());

    Created {
      restores = List.copyOf(restores);
      pvcs = List.copyOf(pvcs);
    }
  }

  @Nullable TrialStatus trial() {
    return backup.getStatus() == null ? null : backup.getStatus().trial();
  }
}
