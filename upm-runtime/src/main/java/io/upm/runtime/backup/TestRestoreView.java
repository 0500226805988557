package io.upm.runtime.backup;

import io.upm.api.Backup;
import io.upm.api.GrpcCall;
import io.upm.api.TrialStatus;
import io.upm.api.UnitSet;
import io.upm.runtime.engine.DataCheck;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The inputs of a decision about a test restore.
 *
 * @param pluginAvailable whether there is a plugin for the backup's engine
 * @param check the plugin's action that checks data, if it has one
 * @param original the UnitSet that was backed up
 * @param blockedBy the Backup whose test restore is running in the same namespace
 * @param checkCall the call that checks the data
 */
record TestRestoreView(
    Backup backup,
    boolean pluginAvailable,
    Optional<DataCheck> check,
    Optional<UnitSet> original,
    Optional<String> blockedBy,
    TemporarySet temporary,
    Optional<GrpcCall> checkCall,
    Instant now) {

  @Nullable TrialStatus trial() {
    return backup.getStatus() == null ? null : backup.getStatus().trial();
  }
}
