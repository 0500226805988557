/** Backups, and the stores that hold them. */
@NullMarked
package io.upm.hub.engines.backup;

import org.jspecify.annotations.NullMarked;
