/** Reconciles Backups and BackupSchedules, including retention and test restores. */
@org.jspecify.annotations.NullMarked
package io.upm.runtime.backup;
