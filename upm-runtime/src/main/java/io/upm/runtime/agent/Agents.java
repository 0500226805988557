package io.upm.runtime.agent;

import io.upm.agent.protocol.v1.ProbeStoreRequest;
import io.upm.spi.PluginException;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The connections to all agents. Each attached agent is watched through its report stream, and its
 * desired state is pushed whenever it is out of date. Only {@link #kill}, {@link #probeStore} and
 * {@link #control} block the caller.
 */
public interface Agents extends AutoCloseable {
  /** Starts watching an agent and keeps it in the desired state. Idempotent. */
  void attach(UnitKey unit, AgentTarget target, DesiredAgent desired);

  /** Stops watching an agent. */
  void detach(UnitKey unit);

  Optional<AgentView> view(UnitKey unit);

  /**
   * Starts an operation unless the agent already has it, and watches it on the current connection.
   *
   * @param onChange called after each change of the watch's state
   * @return empty while there is no connection
   */
  Optional<OperationWatch> follow(UnitKey unit, OperationRequest order, Runnable onChange);

  /**
   * Kills an engine's process. Its agent restarts it if it should run. Returns when that process no
   * longer exists. A process that was started later is not affected.
   *
   * @param run the process as its agent reported it
   * @param reason one sentence for the agent's log
   * @throws io.upm.spi.PluginException if the outcome is unknown, because the agent is unreachable
   *     or the process does not exit
   */
  void kill(UnitKey unit, AgentView.EngineRun run, String reason);

  /**
   * Sends a request to the plugin in an agent, as {@link io.upm.spi.topology.Nodes#control}
   * describes.
   */
  default Map<String, String> control(UnitKey unit, Map<String, String> request) {
    throw PluginException.retryable("the agent of %s is not connected".formatted(unit), null);
  }

  /**
   * Has an agent test an object store, and returns the errors by step. It blocks for up to half a
   * minute.
   */
  default Map<String, String> probeStore(UnitKey unit, ProbeStoreRequest request) {
    throw PluginException.retryable("the agent of %s is not connected".formatted(unit), null);
  }

  /** Calls the listener after each change of a view, except for changes of gauges alone. */
  void onChange(Consumer<UnitKey> listener);

  @Override
  void close();
}
