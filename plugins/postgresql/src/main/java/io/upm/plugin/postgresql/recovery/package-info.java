/** Exports one table or database from a temporary server, and loads it into a running primary. */
@NullMarked
package io.upm.plugin.postgresql.recovery;

import org.jspecify.annotations.NullMarked;
