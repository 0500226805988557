/** Writes the logs of the agent and the engine to the container's standard output. */
@NullMarked
package io.upm.agent.log;

import org.jspecify.annotations.NullMarked;
