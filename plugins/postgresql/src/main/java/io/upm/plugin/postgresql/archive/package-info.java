/** WAL archiving to an object store, and what can be restored from the archive. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.postgresql.archive;
