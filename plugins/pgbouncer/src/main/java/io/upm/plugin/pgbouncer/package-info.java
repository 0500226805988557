/**
 * PgBouncer in front of a PostgresReplication. The runtime decides the routing, and each agent
 * writes it into its poolers' files.
 */
@NullMarked
package io.upm.plugin.pgbouncer;

import org.jspecify.annotations.NullMarked;
