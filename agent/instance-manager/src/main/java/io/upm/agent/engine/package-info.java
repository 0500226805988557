/** Controls the engine's process, which is not a child of the agent. */
@NullMarked
package io.upm.agent.engine;

import org.jspecify.annotations.NullMarked;
