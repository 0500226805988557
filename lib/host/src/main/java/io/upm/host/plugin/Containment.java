package io.upm.host.plugin;

import java.time.Duration;

/**
 * The limits that isolate one plugin from the others in a host. A call that exceeds {@code call} is
 * interrupted and abandoned. Whether it then ends is up to the plugin.
 *
 * @param load timeout for loading: constructor, static initializers and descriptor
 * @param call timeout for a call
 * @param fastCall how long every caller waits. Only {@code maxSlowCalls} callers wait longer, so
 *     that a slow plugin cannot block all of the host's threads
 * @param maxSlowCalls maximum number of concurrent callers that wait longer
 * @param maxAbandonedCalls number of abandoned calls still running at which new calls are rejected
 * @param logBurst bytes that a plugin may write in one burst to standard output and error
 * @param logPerSecond bytes per second that it may write on average
 */
public record Containment(
    Duration load,
    Duration call,
    Duration fastCall,
    int maxSlowCalls,
    int maxAbandonedCalls,
    long logBurst,
    long logPerSecond) {
  /** The limits for a process that hosts many engines. */
  public static final Containment SHARED =
      new Containment(
          Duration.ofSeconds(30),
          Duration.ofSeconds(10),
          Duration.ofSeconds(2),
          4,
          4,
          1 << 20,
          16 << 10);
}
