package io.upm.spi.action;

import java.util.Objects;

/**
 * Marks an action as one that takes backups. The host needs nothing else to track, schedule and
 * delete them. The action's result has the value {@value #LOCATION}, and {@value #BYTES} and
 * {@value #STORED_BYTES} if they are known. All its other values are recorded with the backup.
 *
 * @param discard the name of the plugin's action that deletes a backup. Its parameter {@value
 *     #SOURCE} gets the location. Its other parameters get the values that the backup's parameters
 *     of the same name had. Deleting a backup that no longer exists must succeed.
 */
public record BackupDescriptor(String discard) {
  /** The result value with the backup's location. */
  public static final String LOCATION = "backup";

  /** The result value with the size of the data that was backed up. */
  public static final String BYTES = "bytes";

  /** The result value with the size of the stored backup. */
  public static final String STORED_BYTES = "storedBytes";

  /**
   * The result value with the location of the base backup that an incremental backup depends on. A
   * full backup has none. A base backup isn't deleted before the backups that depend on it.
   */
  public static final String BASE = "base";

  /** The parameter of the deleting action that gets the location. */
  public static final String SOURCE = "source";

  /**
   * The key of the UnitSet's spec and declared objects, as JSON without passwords. The host passes
   * it to a backup action with its {@linkplain ActionContext#secret secrets}. The action stores it
   * in the manifest's position, for a restore after the loss of the cluster.
   */
  public static final String DEFINITION = "upm:definition";

  /** The result value that is "true" if the backup's manifest has a MAC. */
  public static final String AUTHENTICATED = "authenticated";

  /**
   * The action's secret that is "true" if the host has recorded the backup in {@value #SOURCE} as
   * {@value #AUTHENTICATED}. A manifest without a MAC is then a substitute.
   */
  public static final String AUTHENTICATED_SOURCE = "upm:authenticated-source";

  /** The result value and position key of the mode that a set needs to restore this backup. */
  public static final String RESTORE_MODE = "restoreMode";

  /** Likewise, the number of units that a restored set gets by default. */
  public static final String RESTORE_UNITS = "restoreUnits";

  /** Likewise, why a copy of the set that took the backup can't hold it. */
  public static final String RESTORE_OBSTACLE = "restoreObstacle";

  /**
   * A log backup has this result value if logs are missing between the previous one and its base.
   */
  public static final String LOG_GAP = "logGap";

  /**
   * A full backup has this result value if the agents archive the logs that continue it, although
   * the engine has a log action.
   */
  public static final String LOG_ARCHIVE = "logArchive";

  /**
   * The parameter of a restore action whose units each read the archive. In a set of several units
   * it gets the time of the set's creation, on which they can agree while the archive grows.
   */
  public static final String SET_CREATED = "setCreated";

  /** The description of that parameter. */
  public static final String SET_CREATED_DESCRIPTION =
      "Set by UPM: when the UnitSet was created. The target latest is not after it.";

  public BackupDescriptor {
    Objects.requireNonNull(discard, "discard");
  }
}
