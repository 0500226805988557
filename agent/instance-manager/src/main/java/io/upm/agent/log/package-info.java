/** Writes the logs of the agent and the engine to the container's standard output. */
@org.jspecify.annotations.NullMarked
package io.upm.agent.log;
