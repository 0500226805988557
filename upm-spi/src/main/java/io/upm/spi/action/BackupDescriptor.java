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

  public BackupDescriptor {
    Objects.requireNonNull(discard, "discard");
  }
}
