/** Reconciles Backups and BackupSchedules, including retention and test restores. */
@NullMarked
package io.upm.runtime.backup;

import org.jspecify.annotations.NullMarked;
