package io.upm.spi.action;

import java.util.Map;
import java.util.Objects;

/**
 * How an engine is backed up when a UnitSet names only a store.
 *
 * <p>A store supplies the action parameters {@code destination}, {@code endpoint}, {@code region},
 * {@code compression} and {@code encryption}, as far as an action has them.
 *
 * @param action the action that takes a full backup
 * @param logAction the backup action that archives the logs since the last backup, which the host
 *     runs every few minutes; empty if there is none
 * @param archiveSettings for an engine whose agent archives logs by itself: the name of the
 *     instance's setting for each of the store's parameters, and for {@link #SECRET_MOUNT}. Empty
 *     for other engines. In the profile of new sets, {@code defaultsVersion} may name a setting
 *     that gets the value 2
 */
public record BackupProfile(String action, String logAction, Map<String, String> archiveSettings) {
  /** The key of the setting that gets the folder in which the store's Secret is mounted. */
  public static final String SECRET_MOUNT = "secretMount";

  /**
   * The name of an action without parameters that an engine with {@link #archiveSettings} may have.
   * It returns once the primary has archived all its logs. {@code upm restore} runs it first.
   */
  public static final String FLUSH_ACTION = "flush-log-archive";

  /**
   * The name of an action without parameters that lets a database move to another cluster. It runs
   * on the primary after all units have stopped. It succeeds only once the archive has every commit
   * of that unit, and reports {@link #FINAL_POSITION}.
   */
  public static final String FINISH_ACTION = "finish-log-archive";

  /**
   * The key of a result value of {@link #FINISH_ACTION}. A restore with this value as its parameter
   * {@code until} has every commit, or fails.
   */
  public static final String FINAL_POSITION = "until";

  /**
   * The parameter of a backup action that can take incremental backups. It gets {@code
   * spec.backup.fullEvery}, such as {@code 7d}.
   */
  public static final String FULL_EVERY = "fullEvery";

  public BackupProfile {
    Objects.requireNonNull(action, "action");
    Objects.requireNonNull(logAction, "logAction");
    archiveSettings = Map.copyOf(archiveSettings);
  }

  /** Returns the profile of an engine without point-in-time recovery. */
  public static BackupProfile withoutLogs(String action) {
    return new BackupProfile(action, "", Map.of());
  }
}
