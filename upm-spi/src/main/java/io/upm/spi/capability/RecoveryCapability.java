package io.upm.spi.capability;

import io.upm.spi.action.ActionContext;
import io.upm.spi.action.AgentAction;
import java.util.Optional;

/**
 * The recovery of dropped or damaged tables into a running set. It needs a {@link
 * LogArchiveCapability}. The kit's {@code RecoverySteps} implements it.
 *
 * <p>The host restores the set into a temporary one, and exports the data there. It then loads and
 * discards the dump on the primary. An exception of kind USER from {@link #check}, {@link #export}
 * or {@link #load} ends the recovery with its message. After any other failure the step is
 * repeated, also on a new primary, so each must be idempotent.
 */
public non-sealed interface RecoveryCapability extends Capability {

  /** Lists the accidents in the archived and local logs. It may run beside any other action. */
  AccidentList accidents(AccidentQuery query, ActionContext context);

  /** Refuses a request that can't succeed, such as one that lacks disk space. Changes nothing. */
  void check(RecoveryParameters request, ActionContext context);

  /** Dumps the data from the temporary server to the object store. */
  ExportedDump export(RecoveryParameters request, ActionContext context);

  /** Loads that dump into the primary. It overwrites nothing, and a repetition adds no copy. */
  RecoveredData load(RecoveryParameters request, ActionContext context);

  /** Deletes the dump, and what an unfinished load has left in the primary. */
  void discard(RecoveryParameters request, ActionContext context);

  /**
   * Whether the set's own units read the archive, so that no temporary set is needed. The host then
   * runs {@link #export} and {@link #discard} on each unit that has passed the {@link #check}. The
   * export's request has the target and those units, and reports its folder on the unit as the
   * dump's location. The data are whole databases.
   */
  default boolean restoresDirectly() {
    return false;
  }

  /** Writes a restore point into the primary's log, which {@link #accidents} then lists. */
  void createRestorePoint(String name, ActionContext context);

  /**
   * Returns the restore action, if it can bring an {@linkplain
   * io.upm.spi.action.RecoveryActions#INSPECTED_SERVER inspected server} to a later target. Users
   * can then query the data before the load.
   */
  default Optional<AgentAction<?>> replay() {
    return Optional.empty();
  }

  @Override
  default Kind kind() {
    return Kind.RECOVERY;
  }
}
