package io.upm.agent.supervise;

import io.upm.agent.plugin.EngineTarget;
import io.upm.host.plugin.PluginFault;
import io.upm.spi.PluginException;
import io.upm.spi.instance.EngineLifecycle;
import io.upm.spi.instance.StopRequest;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Chooses the signal and grace period for stopping the engine. */
final class StopRequests {
  private static final Logger LOG = LoggerFactory.getLogger(StopRequests.class);

  private StopRequests() {}

  /** Returns the plugin's request, limited to the budget. Without a plugin, uses SIGTERM. */
  static StopRequest request(Optional<EngineTarget> target, Duration budget) {
    StopRequest request = new StopRequest(StopRequest.Signal.TERM, budget);
    if (target.isPresent()) {
      EngineTarget engineTarget = target.get();
      try {
        request =
            engineTarget
                .plugin()
                .lifecycle()
                .call(
                    "stop",
                    lifecycle ->
                        Objects.requireNonNull(lifecycle.stop(engineTarget.instance(), budget)));
      } catch (PluginException | PluginFault e) {
        LOG.warn("the plugin failed to report how to stop the engine: {}", e.getMessage());
      }
    }
    return request.patience().compareTo(budget) > 0
        ? new StopRequest(request.signal(), budget)
        : request;
  }

  /** Returns whether the signal must be repeated. Without a plugin, that isn't known to be safe. */
  static boolean mayBeRefused(Optional<EngineTarget> target) {
    try {
      return target.isPresent()
          && target
              .get()
              .plugin()
              .lifecycle()
              .call("mayRefuseStop", EngineLifecycle::mayRefuseStop);
    } catch (PluginException | PluginFault e) {
      LOG.warn("the plugin failed to report whether a stop may be refused: {}", e.getMessage());
      return false;
    }
  }
}
