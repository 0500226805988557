package io.upm.agent.plugin;

import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.store.ObjectStore;
import io.upm.spi.store.StoreLocation;
import java.time.Clock;
import java.util.function.Function;

/** The services that the agent provides to plugins. */
public record DefaultAgentContext(
    ProcessRunner processes,
    Accounts accounts,
    Clock clock,
    Function<StoreLocation, ObjectStore> stores)
    implements AgentContext {
  @Override
  public ObjectStore store(StoreLocation location) {
    return stores.apply(location);
  }
}
