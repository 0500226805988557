/** Binary log backups and point-in-time restore. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.mysql.backup.pitr;
