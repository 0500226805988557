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
 * All that a decision about a backup depends on.
 *
 * @param problems what is wrong with its spec, as far as that can be told
 * @param pluginThere whether there is a plugin for its engine
 * @param removal how its plugin removes what it stored; empty when it can't
 * @param units those of its engine in its namespace
 * @param maker the call that makes it, if there is one
 * @param remover the call that removes it, if there is one
 */
record BackupView(
    Backup backup,
    List<Problem> problems,
    boolean pluginThere,
    Optional<BackupRemoval> removal,
    List<Candidate> units,
    Optional<GrpcCall> maker,
    Optional<GrpcCall> remover,
    Instant now) {

  /**
   * A Unit that could be taken.
   *
   * @param set its UnitSet; empty for none
   * @param source whether it takes the writes
   * @param failed whether the last backup of that kind failed beside it
   * @param current whether its topology sees it with current data; true without a topology
   */
  record Candidate(
      String name,
      String set,
      int ordinal,
      boolean ready,
      boolean source,
      String version,
      boolean failed,
      boolean current) {
    Candidate(String name, String set, int ordinal, boolean ready, boolean source, String version) {
      this(name, set, ordinal, ready, source, version, false, true);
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
