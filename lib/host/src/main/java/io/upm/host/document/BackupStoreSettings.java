package io.upm.host.document;

/**
 * Names under which the runtime passes those settings of a BackupStore to an agent that plugins
 * don't know about. The value is JSON, as {@code options} in {@code agent/mover/store.go} reads it.
 */
public final class BackupStoreSettings {
  /** The key among an action's secrets. No key of a Secret has a colon. */
  public static final String SECRET_KEY = "upm:store";

  /** The variable that applies to log archiving. */
  public static final String VARIABLE = "BACKUP_STORE_OPTIONS";

  /** Where the store's Secret is mounted if the agent archives logs. */
  public static final String MOUNT_PATH = "/BACKUP_STORE";

  private BackupStoreSettings() {}
}
