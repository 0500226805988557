/**
 * The common parts of backups in object stores: parameters, locations, manifests, results and
 * cleanup. An engine adds the program that writes the data, and the backup's log position.
 *
 * <ul>
 *   <li>To create a backup, extend {@link io.upm.plugin.kit.backup.BackupAction}.
 *   <li>To restore one, read a {@link io.upm.plugin.kit.backup.FoundBackup} into the directory that
 *       a {@link io.upm.plugin.kit.volume.DataExchange} gives you.
 *   <li>{@link io.upm.plugin.kit.backup.DiscardBackup} and {@link
 *       io.upm.plugin.kit.backup.VerifyBackup} are complete actions: list them in your plugin.
 * </ul>
 */
@NullMarked
package io.upm.plugin.kit.backup;

import org.jspecify.annotations.NullMarked;
