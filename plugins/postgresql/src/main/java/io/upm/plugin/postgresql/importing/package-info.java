/** Imports a database from a running PostgreSQL server, with logical replication. */
@NullMarked
package io.upm.plugin.postgresql.importing;

import org.jspecify.annotations.NullMarked;
