package io.upm.spi.instance;

import io.upm.spi.PluginException;
import io.upm.spi.metric.EngineMetrics;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * How an instance is initialised, started, stopped and probed. Called by the agent, one call at a
 * time for each instance, except {@link #probe}, which may run beside the others.
 */
public interface EngineLifecycle extends AutoCloseable {
  /**
   * Whether {@link #initialize} has finished for this data volume. Looks at that volume alone, and
   * finishes what a crash interrupted there: the volume of a unit that had data isn't initialised
   * again, but its user asked.
   */
  boolean isInitialized(Instance instance);

  /**
   * Makes an empty data volume an instance with its accounts. Idempotent; a crash half-way leaves
   * nothing that {@link #isInitialized} takes for done, and existing data is never touched.
   *
   * <p>It may take hours, as the copy of another instance does: nothing ends it for being slow, and
   * the unit is {@code Initializing} meanwhile. How far it is can be logged. What fails is tried
   * again after a pause, so one that has to wait for another instance throws {@link
   * io.upm.spi.PluginException#retryable} with what it waits for. {@link #awaits} can't say that:
   * it is asked before a start only. What is to show users how far it is, and to be cancelled by
   * them, is an {@link io.upm.spi.action.AgentAction}.
   *
   * @throws io.upm.spi.PluginException of kind USER when a password is missing
   */
  void initialize(Instance instance);

  /**
   * A program of the engine that checks the rendered configuration without starting, if there is
   * one. The files lie in {@code candidate}, laid out as in {@link Layout#config()}. A file that
   * names another by its absolute path names the one in force: pass the candidate's as an argument,
   * or it isn't checked.
   */
  default Optional<ProcessSpec> checkConfig(Instance instance, java.nio.file.Path candidate) {
    return Optional.empty();
  }

  /**
   * What an engine that is to be started waits for, told as {@link #probe} would: the reason says
   * what has to be so first. Empty when it can be started now. Asked several times a second while
   * it waits, and never for long: the plugin itself has to give up the waiting.
   */
  default Optional<Health> awaits(Instance instance) {
    return Optional.empty();
  }

  /**
   * The engine's process. It stays in the foreground; what it writes to standard output is its log.
   */
  ProcessSpec start(Instance instance);

  /**
   * A process that runs beside the engine, such as one that watches over it with those of other
   * instances; empty for none. Asked once the engine was started, after it has ended, and after
   * each change of the instance: one that is there is left as it is, or stopped when there is to be
   * none. It is kept while the engine is away, and stopped with the instance.
   */
  default Optional<ProcessSpec> companion(Instance instance) {
    return Optional.empty();
  }

  /** How to stop it, given that it must be gone within the budget. */
  StopRequest stop(Instance instance, Duration budget);

  /**
   * Reads the engine's state. Bounded by itself to 3 seconds; never throws for an engine that is
   * away.
   */
  Health probe(Instance instance);

  /**
   * Waits until the engine tells of a change that {@link #probe} would find, such as another role:
   * then it is probed at once instead of at the next second.
   *
   * @param limit how long at most
   * @return whether it told of one; false at once for an engine that never does
   */
  default boolean awaitNews(Instance instance, Duration limit) {
    return false;
  }

  /**
   * Answers a {@linkplain io.upm.spi.topology.Nodes#control request} of the plugin's topology
   * manager, for a running engine that can't be managed over the network. It may run concurrently
   * with all other calls, and come from another version of the plugin. The host neither logs nor
   * stores requests and responses.
   */
  default Map<String, String> control(Instance instance, Map<String, String> request) {
    throw PluginException.user("This version of the plugin accepts no control requests.");
  }

  /** What can be changed while the engine runs; empty when everything takes a restart. */
  default Optional<LiveParameters> live() {
    return Optional.empty();
  }

  /**
   * How passwords change while the engine runs. Empty when the plugin changes none: then the engine
   * keeps those of its initialisation until somebody changes them in it, while {@link
   * AgentContext#accounts()} follows the Secret. Whoever changes that without the engine locks the
   * plugin out, and other instances with it, so a plugin with accounts should have this.
   */
  default Optional<LiveAccounts> liveAccounts() {
    return Optional.empty();
  }

  /** What monitoring can read of the engine; empty when there is nothing. */
  default Optional<EngineMetrics> metrics() {
    return Optional.empty();
  }

  /**
   * Log files beside standard output that are followed to the container's log, each under its name
   * without {@code .log}.
   */
  default List<java.nio.file.Path> logs(Instance instance) {
    return List.of();
  }

  /** Whether {@link #reopenLogs} does what it says; files of an engine that can't only grow. */
  default boolean rotatesLogs() {
    return false;
  }

  /**
   * Has the running engine begin its log files anew, now that the former ones were renamed.
   *
   * @throws io.upm.spi.PluginException when it doesn't do so; it is asked again
   */
  default void reopenLogs(Instance instance) {}

  /** Gives back what the probe holds open, such as a connection. */
  @Override
  default void close() {}
}
