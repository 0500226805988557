package io.upm.spi.instance;

import io.upm.spi.store.ObjectStore;
import io.upm.spi.store.StoreLocation;
import java.time.Clock;

/**
 * What the agent lends to a plugin. Valid until the plugin is replaced; everything in it is closed
 * by the host.
 */
public interface AgentContext {
  ProcessRunner processes();

  Accounts accounts();

  Clock clock();

  /**
   * A store for work that goes on for as long as the engine does, such as archiving its log. That
   * is done on a thread of the plugin's, which {@link EngineLifecycle#close} ends. Agents of SPI
   * 0.1.0 lack this method.
   *
   * @throws UnsupportedOperationException when the host is no agent
   */
  default ObjectStore store(StoreLocation location) {
    throw new UnsupportedOperationException("there is no way to an object store here");
  }
}
