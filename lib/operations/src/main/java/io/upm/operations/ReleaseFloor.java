package io.upm.operations;

import io.upm.spi.engine.EngineVersion;
import java.util.Optional;

/**
 * The oldest release whose programs work with this one: its runtime, agents, bundled plugins, links
 * and standbys. Stored data have no such limit.
 */
public final class ReleaseFloor {
  public static final String VERSION = "0.4.0";

  private static final String SPI_VERSION = "0.1.4";

  private ReleaseFloor() {}

  /** Whether a program is too old. A build without a version number is not. */
  public static boolean excludes(String version) {
    return EngineVersion.isOlder(version, VERSION);
  }

  /**
   * Returns the SPI version of an agent, or empty if the agent is too old to get any plugin.
   *
   * @param reported empty for an agent of 0.4.0, which doesn't report it
   */
  public static Optional<String> spiOfAgent(String agentVersion, String reported) {
    return excludes(agentVersion)
        ? Optional.empty()
        : Optional.of(reported.isEmpty() ? SPI_VERSION : reported);
  }
}
