package io.upm.runtime.engine;

import io.upm.spi.PluginException;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.ProcessRunner;
import java.time.Clock;
import java.util.Optional;

/** The agent context for plugin calls in the runtime, where there is no database and no agent. */
public final class DetachedAgentContext implements AgentContext {
  @Override
  public ProcessRunner processes() {
    return (spec, input, limit) -> {
      throw PluginException.retryable(
          "programs cannot be run here, outside of a database's Pod", null);
    };
  }

  @Override
  public Accounts accounts() {
    return user -> Optional.empty();
  }

  @Override
  public Clock clock() {
    return Clock.systemUTC();
  }
}
