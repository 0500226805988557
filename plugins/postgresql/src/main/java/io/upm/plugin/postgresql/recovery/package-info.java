/** Exports tables, schemas or a database from a temporary server, and loads them into a primary. */
@NullMarked
package io.upm.plugin.postgresql.recovery;

import org.jspecify.annotations.NullMarked;
