package io.upm.agent.supervise;

import io.upm.agent.config.ConfigApplier;
import io.upm.agent.plugin.EngineTarget;
import io.upm.agent.report.Status;
import io.upm.spi.instance.EngineLifecycle;
import io.upm.spi.instance.Instance;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls the methods of a new plugin version that leave the engine unchanged, while the previous
 * version is still active. The probe is not among them, because it starts a plugin's background
 * work, such as archiving.
 */
final class PluginPrecheck {
  static final Duration TIMEOUT = Duration.ofSeconds(30);

  private static final Logger LOG = LoggerFactory.getLogger(PluginPrecheck.class);
  private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(3);

  /** One call, whose name is that of the same operation elsewhere in the agent. */
  private record Check(String operation, Consumer<EngineTarget> call) {}

  private static final List<Check> ALWAYS =
      List.of(
          new Check(
              "render configuration",
              target ->
                  ConfigApplier.render(target.plugin(), target.document(), target.instance())),
          ofLifecycle("logs", (lifecycle, instance) -> List.copyOf(lifecycle.logs(instance))),
          ofLifecycle("rotatesLogs", (lifecycle, _) -> lifecycle.rotatesLogs()),
          ofLifecycle("live accounts", (lifecycle, _) -> lifecycle.liveAccounts()),
          ofLifecycle(
              "imageRequirements",
              (lifecycle, instance) -> List.copyOf(lifecycle.imageRequirements(instance))));

  private static final List<Check> WITH_READY_ENGINE =
      List.of(
          ofLifecycle(
              "awaitNews",
              (lifecycle, instance) -> lifecycle.awaitNews(instance, Duration.ofMillis(50))),
          ofLifecycle(
              "check for drift",
              (lifecycle, instance) ->
                  lifecycle.live().map(live -> live.drift(instance, instance.layout().config()))),
          ofLifecycle(
              "metrics",
              (lifecycle, instance) ->
                  lifecycle.metrics().map(metrics -> metrics.collect(instance, QUERY_TIMEOUT))));

  private PluginPrecheck() {}

  /** Returns the first fault of the candidate that the current version doesn't have too. */
  static Optional<String> findNewFault(EngineTarget candidate, EngineTarget current, Status status)
      throws InterruptedException {
    var checks = new ArrayList<>(ALWAYS);
    if (status.ready()) {
      checks.addAll(WITH_READY_ENGINE);
    }
    for (Check check : checks) {
      Optional<String> fault = run(check, candidate);
      if (fault.isPresent() && run(check, current).isEmpty()) {
        return fault;
      }
    }
    return Optional.empty();
  }

  private static Optional<String> run(Check check, EngineTarget target)
      throws InterruptedException {
    try {
      return AbandonableCall.run(
          TIMEOUT,
          () -> {
            check.call().accept(target);
            return Optional.empty();
          });
    } catch (TimeoutException e) {
      LOG.error("plugin {} hangs in {}", target.plugin().key(), check.operation(), e);
      return Optional.of(PluginFaults.describeHang(check.operation(), TIMEOUT));
    } catch (RuntimeException e) {
      return PluginFaults.isFault(e)
          ? Optional.of(PluginFaults.describe(check.operation(), e))
          : Optional.empty();
    }
  }

  private static Check ofLifecycle(
      String operation, BiFunction<EngineLifecycle, Instance, Object> call) {
    return new Check(
        operation,
        target ->
            target
                .plugin()
                .lifecycle()
                .call(
                    operation,
                    lifecycle ->
                        Objects.requireNonNull(
                            call.apply(lifecycle, target.instance()), "it returned null")));
  }
}
