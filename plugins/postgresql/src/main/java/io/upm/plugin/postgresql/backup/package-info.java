/** Base backups and dumps, and their restores. */
@NullMarked
package io.upm.plugin.postgresql.backup;

import org.jspecify.annotations.NullMarked;
