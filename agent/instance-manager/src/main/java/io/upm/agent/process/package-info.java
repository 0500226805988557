/** Runs short-lived programs in the engine's container. */
@NullMarked
package io.upm.agent.process;

import org.jspecify.annotations.NullMarked;
