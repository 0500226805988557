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
record TrialView(
    Backup backup,
    boolean pluginThere,
    Optional<DataCheck> check,
    Optional<UnitSet> original,
    Optional<String> before,
    Made made,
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
  record Made(
      Optional<UnitSet> set,
      Optional<Unit> unit,
      List<GrpcCall> restores,
      Optional<GrpcCall> checker,
      List<String> claims) {
    static final Made NOTHING =
        new Made(Optional.empty(), Optional.empty(), List.of(), Optional.empty(), List.of());

    Made {
      restores = List.copyOf(restores);
      claims = List.copyOf(claims);
    }
  }

  @Nullable TrialStatus trial() {
    return backup.getStatus() == null ? null : backup.getStatus().trial();
  }
}
