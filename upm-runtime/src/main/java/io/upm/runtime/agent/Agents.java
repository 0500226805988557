package io.upm.runtime.agent;

import io.upm.spi.PluginException;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Connections to all agents. Each agent is watched by its health stream; what it should have is
 * handed over again whenever it lacks it, for as long as it is attached. Nothing here but {@link
 * #kill} and {@link #control} blocks the caller.
 */
public interface Agents extends AutoCloseable {
  /** Watches an agent and sees to it that it gets what is desired. Idempotent. */
  void attach(UnitKey unit, AgentTarget target, DesiredAgent desired);

  /** Forgets an agent. */
  void detach(UnitKey unit);

  Optional<AgentView> view(UnitKey unit);

  /**
   * Begins an operation if its agent does not know it, and follows it on the connection of the
   * moment.
   *
   * @param onChange called after each change of what is heard of it
   * @return empty while there is no connection
   */
  Optional<Following> follow(UnitKey unit, OperationOrder order, Runnable onChange);

  /**
   * Ends an engine's process at once; its agent starts it again, if it is to run. Returns when the
   * process is gone, also when it was before; one that was started later is left alone.
   *
   * @param run as its agent told of it
   * @param reason one sentence, for the agent's log
   * @throws io.upm.spi.PluginException when that is not known, because the agent can't be reached
   *     or the process doesn't go
   */
  void kill(UnitKey unit, AgentView.EngineRun run, String reason);

  /**
   * Sends a request to the plugin in an agent, as {@link io.upm.spi.topology.Nodes#control}
   * describes.
   */
  default Map<String, String> control(UnitKey unit, Map<String, String> request) {
    throw PluginException.retryable("the agent of %s is not connected".formatted(unit), null);
  }

  /** Calls the listener after each change of a view, heartbeats with moved gauges excepted. */
  void onChange(Consumer<UnitKey> listener);

  @Override
  void close();
}
