package io.upm.spi.instance;

import io.upm.spi.PluginException;
import io.upm.spi.activity.EngineActivity;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.metric.EngineMetrics;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Initializes, starts, stops and probes an instance. The agent makes one call at a time for each
 * instance, except for {@link #probe}, which may run concurrently with the others.
 */
public interface EngineLifecycle extends AutoCloseable {
  /**
   * Whether {@link #initialize} has finished for this data volume. It must check only that volume,
   * and finish anything that a crash interrupted there. If it returns false for a unit that had
   * data, the volume isn't initialized again without the user's confirmation.
   */
  boolean isInitialized(Instance instance);

  /**
   * Initializes an empty data volume, including the accounts. It must be idempotent, and must never
   * touch existing data. A crash must leave nothing that {@link #isInitialized} mistakes for a
   * finished initialization.
   *
   * <p>It may take hours, for example to clone another instance. There is no timeout, the unit is
   * {@code Initializing} in the meantime, and progress can be logged. A failure is retried after a
   * delay. So to wait for another instance, throw {@link io.upm.spi.PluginException#retryable} with
   * what is awaited. {@link #awaits} can't report that, because it is called only before a start.
   * Work that must show its progress to users, or be cancellable, belongs in an {@link
   * io.upm.spi.action.AgentAction}.
   *
   * @throws io.upm.spi.PluginException of kind USER if a password is missing
   */
  void initialize(Instance instance);

  /**
   * Returns the engine's command that validates a rendered configuration without starting, if it
   * has one. The files are in {@code candidate}, laid out as in {@link Layout#config()}. An
   * absolute path in one of them refers to the active file, so pass the candidate's file as an
   * argument, or it isn't checked.
   */
  default Optional<ProcessSpec> checkConfig(Instance instance, java.nio.file.Path candidate) {
    return Optional.empty();
  }

  /**
   * Checks with the programs of another image that an instance could start with it. The host calls
   * this in a Pod of its own, while the instance's server still runs with the previous image.
   *
   * <p>That Pod has the target image and the instance's Secrets, and its volumes are empty scratch
   * space. The rendered configuration is active there, and has passed {@link #checkConfig}. The
   * running server is reachable at {@link Instance.Identity#host}, unless it is down, and must not
   * be changed. Checks that don't need the target's programs belong in {@link
   * io.upm.spi.action.UpgradeActions#CHECK}.
   *
   * @param instance the instance as it will be after the upgrade
   * @param from the version that it has now; the same if only the image changes
   * @throws PluginException of kind USER with the obstacle and its remedy
   */
  default void checkUpgrade(Instance instance, EngineVersion from) {}

  /**
   * Returns the oldest version that can open the data as they are on the volume; empty without
   * data. It must count a conversion that has begun. The host refuses an older {@code
   * spec.version}, and returns a unit that can't start to its previous version only if that is not
   * older.
   *
   * <p>It is called every few seconds, concurrently with all other calls, and also while the engine
   * is down. So it must read only a few small files.
   */
  default Optional<EngineVersion> dataVersion(Instance instance) {
    return Optional.empty();
  }

  /**
   * Returns the precondition that delays the engine's start, in the form of a {@link #probe} result
   * whose reason says what must be true first. Returns empty if the engine can start now. It is
   * called several times a second during the wait, and must return quickly. The host has no
   * timeout: the plugin must end the wait itself.
   */
  default Optional<Health> awaits(Instance instance) {
    return Optional.empty();
  }

  /**
   * Returns the engine's command. The process must stay in the foreground, and its standard output
   * is its log. The agent hides what looks like a value in entries that begin with a time.
   */
  ProcessSpec start(Instance instance);

  /**
   * Returns a helper process that runs alongside the engine, such as a sentinel that monitors it;
   * empty for none. It is called after the engine has started, after the helper has exited, and
   * after each change of the instance. A running helper is left as it is, or stopped if the result
   * is empty. It keeps running while the engine is down, and is stopped with the instance.
   */
  default Optional<ProcessSpec> companion(Instance instance) {
    return Optional.empty();
  }

  /** Returns how to stop the engine, which must have exited within {@code budget}. */
  StopRequest stop(Instance instance, Duration budget);

  /**
   * Whether the engine may refuse a shutdown and keep running. The agent then repeats the signal of
   * {@link #stop} every two seconds, until the grace period is over. Leave this false if a second
   * signal forces the shutdown.
   */
  default boolean mayRefuseStop() {
    return false;
  }

  /**
   * Checks the engine's health. It must limit itself to 3 seconds, and must not throw if the engine
   * is unavailable.
   */
  Health probe(Instance instance);

  /**
   * Waits for a state change notification from the engine, such as a new role. The agent then calls
   * {@link #probe} at once instead of at the next second.
   *
   * @param limit the timeout
   * @return whether there was a notification; immediately false for an engine that never sends any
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

  /**
   * Returns the support for changing parameters without a restart; empty if every change needs one.
   */
  default Optional<LiveParameters> live() {
    return Optional.empty();
  }

  /**
   * Returns the support for rotating passwords while the engine runs; empty if the plugin has none.
   * Without it, the engine keeps its initial passwords until they are changed in the engine, while
   * {@link AgentContext#accounts()} follows the Secret. Changing only the Secret then locks out the
   * plugin and the other instances, so a plugin with accounts should implement this. UPM itself
   * doesn't rotate such a plugin's passwords.
   */
  default Optional<LiveAccounts> liveAccounts() {
    return Optional.empty();
  }

  /**
   * Returns the programs and files that this instance's features and actions need in the image.
   * Status names a missing one once its feature is turned on, and an action that lacks one fails
   * before it starts. A missing one never prevents the engine's start.
   *
   * <p>It may run concurrently with all other calls, also before {@link #initialize}, and must
   * return quickly.
   */
  default List<ImageRequirement> imageRequirements(Instance instance) {
    return List.of();
  }

  /** Returns the engine's metrics; empty if it has none. */
  default Optional<EngineMetrics> metrics() {
    return Optional.empty();
  }

  /**
   * Returns log files that are forwarded to the container's log in addition to standard output,
   * each under its name without {@code .log}.
   */
  default List<java.nio.file.Path> logs(Instance instance) {
    return List.of();
  }

  /** Whether {@link #reopenLogs} is implemented. Otherwise the log files are never rotated. */
  default boolean rotatesLogs() {
    return false;
  }

  /**
   * Makes the running engine reopen its log files, after the old ones were renamed.
   *
   * @throws io.upm.spi.PluginException if the engine doesn't; the call is then retried
   */
  default void reopenLogs(Instance instance) {}

  /** Releases what the lifecycle holds open, such as the probe's connection. */
  @Override
  default void close() {}

  /** Returns the reader of the engine's sessions and statements; empty if the plugin has none. */
  default Optional<EngineActivity> activity() {
    return Optional.empty();
  }
}
