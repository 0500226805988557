/** Supervises the engine: configures, initializes, starts, probes and stops it. */
@NullMarked
package io.upm.agent.supervise;

import org.jspecify.annotations.NullMarked;
