/** Supervises the engine: configures, initializes, starts, probes and stops it. */
@org.jspecify.annotations.NullMarked
package io.upm.agent.supervise;
