/** WAL archiving to an object store, and what can be restored from the archive. */
@NullMarked
package io.upm.plugin.postgresql.archive;

import org.jspecify.annotations.NullMarked;
