/** The WAL on its way into an object store, and what can be restored with what is there. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.postgresql.archive;
