package io.upm.agent.supervise;

import io.upm.host.archive.PluginKey;
import io.upm.host.plugin.LoadedPlugin;
import io.upm.host.plugin.PluginFault;
import io.upm.spi.PluginException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the faults of the loaded plugins, and remembers which operations had any. Thread-safe. */
final class PluginFaults {
  /**
   * The agent's calls limit themselves to a few seconds, except for the slow and the unlimited ones
   * below.
   */
  static final Duration HANG_TIMEOUT = Duration.ofSeconds(45);

  private static final Logger LOG = LoggerFactory.getLogger(PluginFaults.class);
  private static final Pattern UNLIMITED = Pattern.compile("action .*|initialize|start|stop|close");
  private static final Set<String> SLOW =
      Set.of("isInitialized", "control", "apply parameters", "name configuration check");

  private final Set<Operation> failed = ConcurrentHashMap.newKeySet();

  private record Operation(PluginKey plugin, String name) {}

  /** Logs the stack trace of an operation's first fault. */
  void record(PluginKey plugin, String operation, RuntimeException fault) {
    if (failed.add(new Operation(plugin, operation))) {
      LOG.error("plugin {} has a fault in {}", plugin, operation, fault);
    }
  }

  /** Forgets the faults of the operations that have succeeded since. */
  void forgetRecovered(LoadedPlugin plugin) {
    failed.removeIf(one -> one.plugin().equals(plugin.key()) && plugin.faults(one.name()) == 0);
  }

  boolean hasFailed(PluginKey plugin, String operation) {
    return failed.contains(new Operation(plugin, operation));
  }

  /** Whether an exception means a bug of the plugin, rather than a state of the engine. */
  static boolean isFault(RuntimeException failure) {
    return !(failure instanceof PluginException known)
        || known.kind() == PluginException.Kind.INTERNAL;
  }

  static Stream<LoadedPlugin.RunningCall> hungCalls(LoadedPlugin plugin) {
    return Stream.concat(
            plugin.runningLongerThan(HANG_TIMEOUT).stream()
                .filter(call -> !SLOW.contains(call.operation())),
            plugin.runningLongerThan(HANG_TIMEOUT.multipliedBy(2)).stream())
        .filter(call -> !UNLIMITED.matcher(call.operation()).matches());
  }

  static void logHang(LoadedPlugin.RunningCall call) {
    var trace = new TimeoutException(describeHang(call.operation(), HANG_TIMEOUT));
    trace.setStackTrace(call.thread().getStackTrace());
    LOG.error("a call of the plugin hangs", trace);
  }

  static String describe(String operation, RuntimeException fault) {
    return fault instanceof PluginFault known
        ? "%s failed: %s".formatted(known.operation(), known.summary())
        : "%s failed: %s".formatted(operation, fault.getMessage());
  }

  static String describeHang(String operation, Duration timeout) {
    return "%s did not end within %d s".formatted(operation, timeout.toSeconds());
  }
}
