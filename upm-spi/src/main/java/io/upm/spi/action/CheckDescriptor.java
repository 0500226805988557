package io.upm.spi.action;

import java.util.Set;

/**
 * Marks an action as an integrity check of all data of a running instance. The host needs nothing
 * else to verify a backup with a test restore. The action fails if anything is corrupt or missing,
 * and the values of its result are recorded with the backup. Its parameters, which are all
 * optional, get the values of the same name from the result of the backup's action.
 *
 * @param backups the names of the plugin's actions whose backups it verifies. Each such backup can
 *     be restored into a set of its own. If it depends on a {@linkplain BackupDescriptor#BASE base
 *     backup}, the restore finds that
 */
public record CheckDescriptor(Set<String> backups) {
  public CheckDescriptor {
    backups = Set.copyOf(backups);
  }
}
