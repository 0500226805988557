/** The server's lifecycle in the agent: initialize, start, stop and probe. */
@NullMarked
package io.upm.plugin.postgresql.engine;

import org.jspecify.annotations.NullMarked;
