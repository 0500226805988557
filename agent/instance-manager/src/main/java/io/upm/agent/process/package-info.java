/** Runs short-lived programs in the engine's container. */
@org.jspecify.annotations.NullMarked
package io.upm.agent.process;
