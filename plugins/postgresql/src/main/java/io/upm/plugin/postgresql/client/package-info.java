/** Connections to a server, and PostgreSQL's own programs. */
@NullMarked
package io.upm.plugin.postgresql.client;

import org.jspecify.annotations.NullMarked;
