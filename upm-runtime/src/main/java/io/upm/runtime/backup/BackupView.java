package io.upm.runtime.backup;

import io.upm.api.Backup;
import io.upm.api.BackupSpec;
import io.upm.api.BackupStatus;
import io.upm.api.GrpcCall;
import io.upm.runtime.engine.BackupRemoval;
import io.upm.spi.Problem;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The inputs of a decision about a Backup.
 *
 * @param problems the known validation errors of its spec
 * @param pluginAvailable whether there is a plugin for its engine
 * @param removal the plugin's action that deletes the stored data, if it has one
 * @param units the Units of its engine in its namespace
 * @param backupCall the call that takes the backup, if it exists
 * @param discardCall the call that deletes the stored data, if it exists
 */
record BackupView(
    Backup backup,
    List<Problem> problems,
    boolean pluginAvailable,
    Optional<BackupRemoval> removal,
    List<Candidate> units,
    Optional<GrpcCall> backupCall,
    Optional<GrpcCall> discardCall,
    Instant now) {

  /**
   * A Unit that could run the call.
   *
   * @param set its UnitSet; empty for none
   * @param source whether it is the primary
   * @param failed whether the last backup of this kind failed on it
   * @param current whether its topology reports it as up to date; true without a topology
   * @param independent whether it shares its data with no other unit
   */
  record Candidate(
      String name,
      String set,
      int ordinal,
      boolean ready,
      boolean source,
      String version,
      boolean failed,
      boolean current,
      boolean independent) {
    Candidate(String name, String set, int ordinal, boolean ready, boolean source, String version) {
      this(name, set, ordinal, ready, source, version, false, true, false);
    }
  }

  BackupView {
    problems = List.copyOf(problems);
    units = List.copyOf(units);
  }

  BackupSpec spec() {
    return backup.getSpec();
  }

  @Nullable BackupStatus status() {
    return backup.getStatus();
  }
}
