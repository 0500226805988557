package io.upm.plugin.kit.recovery;

import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.kit.backup.NewBackup;
import io.upm.spi.action.ActionContext;
import io.upm.spi.capability.RecoveredData;
import io.upm.spi.capability.TableName;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What an engine contributes to the recovery of tables, schemas or a database.
 *
 * <p>A {@link io.upm.spi.PluginException} of kind USER or an {@link SQLException} ends the recovery
 * with its message, unless {@link #writableRunId} shows that the server was interrupted. Any other
 * failure is retried.
 */
public interface RecoveryEngine extends ServerNames {
  /** The start of the names of all staging objects. Dropping one is no accident. */
  String STAGING_PREFIX = "upm_recovery_";

  /**
   * What is recovered, with the exact names that the temporary server has.
   *
   * @param id up to 16 hexadecimal digits that identify the recovery
   * @param schemas those that are recovered with all their objects
   * @param tables for an export, they include those of the schemas
   */
  record Subject(String id, String database, List<String> schemas, List<TableName> tables) {
    /** Whether the whole database is recovered. */
    public boolean isDatabase() {
      return schemas.isEmpty() && tables.isEmpty();
    }
  }

  /**
   * The result of an export.
   *
   * @param position what the load needs from the dump's manifest; keep it small
   * @param diskBytes the disk space of the dumped tables with their indexes
   */
  record Export(Map<String, String> position, long diskBytes) {}

  /**
   * Returns a value that changes when the server restarts; empty if the server is read-only or a
   * replica.
   */
  Optional<String> writableRunId(ActionContext context) throws SQLException;

  /** Returns a directory on the volume that has the server's transaction logs. */
  Path logDirectory(ActionContext context);

  /**
   * Puts the dump's objects, which the caller then publishes. It runs only on a temporary server,
   * and may change that, provided that it can be repeated after a crash.
   */
  Export export(Subject subject, NewBackup dump, ActionContext context) throws SQLException;

  /**
   * Loads the dump into the primary. It overwrites nothing, and clients never see a partial table.
   * Each table whose name is free gets it, and the copies of the others get another one.
   *
   * <p>It is repeated after a crash, also on a new primary. If an earlier attempt has made the data
   * visible, it finishes that attempt and returns its result, without a second copy.
   */
  RecoveredData load(Subject subject, FoundBackup dump, ActionContext context) throws SQLException;

  /**
   * Removes all staging objects of a recovery from the primary, whether or not its load has started
   * or ended. The recovered data stay.
   *
   * @param database as the user named it; it need not exist
   */
  void discard(String id, String database, ActionContext context) throws SQLException;

  /**
   * Writes a restore point into the primary's log, where the engine's search for accidents finds
   * it. It returns when the replicas that a commit waits for have it too.
   *
   * @param name matches {@link io.upm.spi.action.RecoveryActions#RESTORE_POINT_NAME}
   */
  void createRestorePoint(String name, ActionContext context) throws SQLException;
}
