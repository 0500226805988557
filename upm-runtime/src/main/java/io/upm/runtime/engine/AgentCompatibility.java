package io.upm.runtime.engine;

import io.upm.host.archive.PluginArchive;
import io.upm.operations.ReleaseFloor;
import java.util.Optional;

/** Decides whether an agent can run a plugin. Has no side effects. */
public final class AgentCompatibility {
  private AgentCompatibility() {}

  /**
   * Returns why the agent can't run the engine's plugin, as a clause; empty if it can.
   *
   * @param reportedSpi the agent's SPI version; empty if it reports none
   */
  public static Optional<String> obstacle(Engine engine, String agentVersion, String reportedSpi) {
    Optional<String> spi = ReleaseFloor.spiOfAgent(agentVersion, reportedSpi);
    if (spi.isEmpty()) {
      return Optional.of(
          "the agent has version %s, and one before %s gets no plugin"
              .formatted(agentVersion, ReleaseFloor.VERSION));
    }
    return spi.filter(version -> !PluginArchive.isInRange(version, engine.requiredSpi()))
        .map(version ->
            "plugin %s@%s needs SPI %s, and the agent has %s"
                .formatted(
                    engine.plugin().id(),
                    engine.plugin().version(),
                    engine.requiredSpi(),
                    version));
  }
}
