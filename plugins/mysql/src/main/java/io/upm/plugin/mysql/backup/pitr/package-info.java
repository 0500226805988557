/** Binary log backups and point-in-time restore. */
@NullMarked
package io.upm.plugin.mysql.backup.pitr;

import org.jspecify.annotations.NullMarked;
