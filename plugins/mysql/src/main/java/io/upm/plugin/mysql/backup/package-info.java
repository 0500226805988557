/** Backups to object stores, restores, point-in-time recovery and cloning. */
@NullMarked
package io.upm.plugin.mysql.backup;

import org.jspecify.annotations.NullMarked;
