/** Connections to an engine's servers: logins, persistent connections and plain JDBC. */
@NullMarked
package io.upm.plugin.kit.client;

import org.jspecify.annotations.NullMarked;
