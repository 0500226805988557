/** Reads WAL records, and finds the drops and truncations in them. It needs no running server. */
@NullMarked
package io.upm.plugin.postgresql.wal;

import org.jspecify.annotations.NullMarked;
