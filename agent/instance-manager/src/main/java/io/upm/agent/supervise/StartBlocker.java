package io.upm.agent.supervise;

import io.upm.agent.engine.EngineRun;
import io.upm.agent.plugin.EngineTarget;
import io.upm.agent.report.Status;
import io.upm.agent.supervise.EngineSituation.DesiredState;
import io.upm.agent.supervise.EngineSituation.Engine;
import io.upm.host.plugin.PluginFault;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Health;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the engine's start is waiting for, according to its plugin.
 *
 * @param awaited empty if nothing blocks the start
 */
record StartBlocker(Optional<Health> awaited) {
  private static final Logger LOG = LoggerFactory.getLogger(StartBlocker.class);

  static final StartBlocker NONE = new StartBlocker(Optional.empty());

  /** Queries the plugin. If the plugin fails, the start is not blocked. */
  static StartBlocker query(
      Optional<EngineTarget> target, DesiredState desired, Engine engineState) {
    boolean starts =
        engineState == Engine.ABSENT
            && (desired == DesiredState.RUN || desired == DesiredState.RESTART);
    if (!starts || target.isEmpty()) {
      return NONE;
    }
    EngineTarget engineTarget = target.get();
    try {
      return new StartBlocker(
          engineTarget
              .plugin()
              .lifecycle()
              .call(
                  "awaits",
                  lifecycle -> Objects.requireNonNull(lifecycle.awaits(engineTarget.instance()))));
    } catch (PluginException | PluginFault e) {
      LOG.warn(
          "the plugin failed to report what the engine's start is waiting for: {}", e.getMessage());
      return NONE;
    }
  }

  boolean isBlocking() {
    return awaited.isPresent();
  }

  /**
   * Returns the probe to report: the blocker, or else the last probe if the same run still exists.
   */
  Optional<Status.Probe> probe(Status before, Optional<EngineRun> run) {
    boolean same = run.filter(engineRun -> engineRun.pid() == before.process().pid()).isPresent();
    return awaited
        .map(health -> new Status.Probe(health, System.currentTimeMillis(), 0))
        .or(() -> same ? before.probe() : Optional.empty());
  }
}
