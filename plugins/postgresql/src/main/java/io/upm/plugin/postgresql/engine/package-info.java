/** The server's lifecycle in the agent: initialize, start, stop and probe. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.postgresql.engine;
