/** Backups, and the stores that hold them. */
@NullMarked
package io.upm.cli.backup;

import org.jspecify.annotations.NullMarked;
