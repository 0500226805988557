package io.upm.spi.action;

import io.upm.spi.instance.Instance;

/**
 * The actions with which an engine lets users recover tables or a database into a running set. An
 * engine offers all of them, or none. The host provides them for a {@link
 * io.upm.spi.capability.RecoveryCapability}.
 *
 * <p>The host restores the set into a temporary one, and runs {@link #EXPORT} there. It then runs
 * {@link #LOAD} and {@link #DISCARD} on the primary. It repeats a failed step, also on a new
 * primary, so each must be idempotent.
 */
public final class RecoveryActions {
  /** Lists the accidents in the archived logs. It may run beside any other action. */
  public static final String LIST_ACCIDENTS = "list-accidents";

  /** Checks a unit's disk space, and changes nothing. It may run beside any other action. */
  public static final String CHECK = "recovery-check";

  /**
   * Brings an {@linkplain #INSPECTED_SERVER inspected server} to a later target or the same one,
   * and discards what its users have changed. It has the parameters of the engine's restore action.
   * A refusal leaves the server's data as they were.
   */
  public static final String REPLAY = "recovery-replay";

  /** Dumps the data from the temporary server to the object store. */
  public static final String EXPORT = "recovery-export";

  /** Replaces {@link #EXPORT} if the set's own units read the archive. It runs on each of them. */
  public static final String DOWNLOAD = "recovery-download";

  /** Loads that dump into the primary, and overwrites nothing. */
  public static final String LOAD = "recovery-load";

  /** Deletes the dump, and what an unfinished load has left in the primary. */
  public static final String DISCARD = "recovery-discard";

  /**
   * Writes a restore point into the primary's log, which {@link #LIST_ACCIDENTS} then lists. Its
   * parameter is {@code name}. It may run beside any other action.
   */
  public static final String CREATE_RESTORE_POINT = "create-restore-point";

  /** The pattern of a restore point's name, which can't be mistaken for a transaction's id. */
  public static final String RESTORE_POINT_NAME = "[a-zA-Z][-a-zA-Z0-9_.]{0,39}";

  /** That pattern in words. */
  public static final String RESTORE_POINT_NAME_RULE =
      "up to 40 letters, digits, hyphens, underscores and dots, starting with a letter";

  /**
   * The instance's setting that is {@code true} in the temporary set of a recovery or a test
   * restore. Such a server must run no scheduled events, jobs or subscriptions.
   */
  public static final String TEMPORARY_SERVER = "UPM_TEMPORARY_SERVER";

  /**
   * The instance's setting that is {@code true} in a temporary set that a user queries before the
   * load. Its restore must keep what {@link #REPLAY} needs, and let only UPM's accounts log in.
   */
  public static final String INSPECTED_SERVER = "UPM_INSPECTED_SERVER";

  private RecoveryActions() {}

  /** Whether a server must run no scheduled events, jobs or subscriptions. */
  public static boolean isTemporary(Instance instance) {
    return Boolean.parseBoolean(instance.settings().get(TEMPORARY_SERVER));
  }

  /** Whether a user queries this server before the load. */
  public static boolean isInspected(Instance instance) {
    return isTemporary(instance) && Boolean.parseBoolean(instance.settings().get(INSPECTED_SERVER));
  }

  /** Whether an action only reads, and need not wait for the unit's other actions. */
  public static boolean onlyReads(String action) {
    return action.equals(LIST_ACCIDENTS) || action.equals(CHECK);
  }
}
