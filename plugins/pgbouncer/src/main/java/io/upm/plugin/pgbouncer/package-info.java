/**
 * PgBouncer in front of a PostgresReplication. The runtime decides the routing, and each agent
 * writes it into its poolers' files.
 */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.pgbouncer;
