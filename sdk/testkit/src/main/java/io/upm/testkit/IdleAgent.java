package io.upm.testkit;

import io.upm.spi.PluginException;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.ProcessRunner;
import java.time.Clock;

/**
 * A stub {@link AgentContext} that can't run programs.
 *
 * @param accounts the passwords that it provides
 */
public record IdleAgent(Accounts accounts) implements AgentContext {
  @Override
  public ProcessRunner processes() {
    return (spec, input, limit) -> {
      throw PluginException.retryable("no program can be run here", null);
    };
  }

  @Override
  public Clock clock() {
    return Clock.systemUTC();
  }
}
