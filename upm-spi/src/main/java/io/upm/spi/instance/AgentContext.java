package io.upm.spi.instance;

import io.upm.spi.store.ObjectStore;
import io.upm.spi.store.StoreLocation;
import java.time.Clock;

/**
 * The services that the agent provides to a plugin. It is valid until the plugin is replaced, and
 * the host closes everything in it.
 */
public interface AgentContext {
  ProcessRunner processes();

  Accounts accounts();

  Clock clock();

  /**
   * Returns an object store for work that lasts as long as the engine runs, such as log archiving.
   * The plugin does that work on its own thread, which {@link EngineLifecycle#close} must stop.
   *
   * @throws UnsupportedOperationException if the host is not an agent
   */
  default ObjectStore store(StoreLocation location) {
    throw new UnsupportedOperationException("this host does not support object stores");
  }
}
