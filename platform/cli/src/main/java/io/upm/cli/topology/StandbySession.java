package io.upm.cli.topology;

import io.upm.api.UnitSet;
import io.upm.cli.support.PlanRunner;
import io.upm.operations.operation.Poller;
import io.upm.operations.operation.StandbyObservation;
import io.upm.operations.operation.StandbySwitchover;
import io.upm.operations.operation.TopologyFinder;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Observes one standby during a command. */
record StandbySession(PlanRunner runner, String name, Duration timeout) {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  TopologyFinder finder() {
    return new TopologyFinder(runner.cluster().client(), runner.cluster().namespace());
  }

  StandbyObservation observe() {
    return new StandbyObservation(
        runner.cluster().require(UnitSet.class, name), finder().findIfPresent(name));
  }

  /** Polls until nothing more is awaited, and returns the last observation. */
  StandbyObservation await(Function<StandbyObservation, Optional<String>> awaited)
      throws InterruptedException {
    return poll(this::observe, awaited);
  }

  <T> T poll(Supplier<T> observe, Function<T, Optional<String>> awaited)
      throws InterruptedException {
    return runner.await(
        () -> Thread.sleep(POLL_INTERVAL),
        timeout,
        "upm status " + name,
        () -> {
          T now = observe.get();
          Optional<String> message = awaited.apply(now);
          return new Poller.Result<>(now, message.isEmpty(), message.orElse(""));
        });
  }

  /** After a disaster other units may stay down, so this waits only for the primary. */
  Optional<String> awaitedPrimary(StandbyObservation now) {
    if (now.topology().isEmpty()
        || now.hasStandbyTopology()
        || StandbySwitchover.isStandby(now.set())) {
      return Optional.of(now.message());
    }
    var progress = finder().progress(now.topology().orElseThrow()).ofPrimaryChange(now.primary());
    return Optional.of(progress.message()).filter(_ -> !progress.done());
  }
}
