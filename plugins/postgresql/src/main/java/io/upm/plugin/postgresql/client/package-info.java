/** Connections to a server, and PostgreSQL's own programs. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.postgresql.client;
