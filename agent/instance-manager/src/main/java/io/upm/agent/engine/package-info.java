/** Controls the engine's process, which is not a child of the agent. */
@org.jspecify.annotations.NullMarked
package io.upm.agent.engine;
