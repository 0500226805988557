package io.upm.spi;

import java.time.Clock;

/**
 * The services that the runtime provides to a plugin. It is valid until the plugin is drained, and
 * the host closes everything in it.
 */
public interface RuntimeContext {
  /**
   * Returns the clock for observations. Decisions must take the time from the observation, never
   * from this clock.
   */
  Clock clock();
}
