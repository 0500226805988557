package io.upm.runtime.topology;

import io.upm.host.plugin.LoadedPlugin;
import io.upm.host.plugin.StuckCallException;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the plugin calls for one topology object, one at a time and each with a timeout. A call that
 * ignores its interruption blocks all later calls, so a plugin never works on the same object twice
 * at once. Another version of the plugin waits only for a step, because no other call changes a
 * server. Not thread-safe.
 */
final class ExclusivePluginCalls {
  private @Nullable StuckCallException stuck;

  /**
   * Runs the work on one of the plugin's threads.
   *
   * @throws StuckCallException if the call times out, or the previous call is still running
   */
  <T> T call(LoadedPlugin plugin, String operation, Duration timeout, Supplier<T> work)
      throws InterruptedException {
    StuckCallException previous = stuck;
    if (previous != null
        && previous.running()
        && (previous.key().equals(plugin.key()) || previous.operation().equals("act"))) {
      throw previous;
    }
    stuck = null;
    try {
      return plugin.within(operation, timeout, work);
    } catch (StuckCallException e) {
      stuck = e;
      throw e;
    }
  }
}
