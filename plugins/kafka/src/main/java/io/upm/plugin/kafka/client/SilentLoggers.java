package io.upm.plugin.kafka.client;

import org.slf4j.Logger;
import org.slf4j.helpers.NOPLogger;

/**
 * Replaces SLF4J's {@code LoggerFactory} in the bundled {@code kafka-clients}; see the plugin's
 * POM. The library logs its whole configuration for each client, and requests at the debug level,
 * and a plugin can't configure its host's log. Failures still arrive as exceptions.
 */
public final class SilentLoggers {
  private SilentLoggers() {}

  public static Logger getLogger(Class<?> unusedType) {
    return NOPLogger.NOP_LOGGER;
  }

  public static Logger getLogger(String unusedName) {
    return NOPLogger.NOP_LOGGER;
  }
}
