/** Connections to an engine's servers: logins, persistent connections and plain JDBC. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.kit.client;
