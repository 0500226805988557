package io.upm.testkit.simulation;

import io.upm.spi.topology.Decision;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * One simulated history: a period with faults, and then one without, in which the topology must
 * recover.
 */
final class History<S extends Record, R, O> {
  /**
   * The topology must converge within this many reconciliations after the last fault, and again
   * after the last write. One wait can use many of them: a failover that is abandoned after a
   * minute takes 240.
   */
  private static final int MAX_RECONCILIATIONS = 600;

  /** The same limit in virtual time, for a loop that has stopped reconciling. */
  private static final Duration MAX_CONVERGENCE_TIME = Duration.ofHours(2);

  /** After this many identical waits, the simulated user follows the hint. */
  private static final int WAITS_BEFORE_USER_ACTS = 5;

  private static final Duration MAX_WRITE_INTERVAL = Duration.ofMillis(900);

  private final World world;
  private final Engines<S, R, O> engines;
  private final ControlLoop<S, R, O> loop;
  private final List<Fault> faults;
  private final Duration faultPeriod;
  private boolean writing = true;

  History(Simulation<S, R, O> simulation, Script script, boolean traced) {
    this.world = new World(Chance.of(script.seed()), traced);
    this.engines = simulation.engines().apply(world);
    this.loop = new ControlLoop<>(world, engines, simulation.decider());
    this.faults = script.faults();
    this.faultPeriod = simulation.troubled();
  }

  /** Runs the history, and returns the violated invariant, if any. */
  Optional<String> run() {
    try {
      begin();
      Duration lastFaultEnd =
          faults.stream().map(Fault::ends).reduce(faultPeriod, (one, other) -> longer(one, other));
      while (world.elapsed().compareTo(lastFaultEnd) < 0) {
        runNextEvent();
      }
      verifyRecovery();
      return Optional.empty();
    } catch (InvariantViolationException e) {
      world.note("BROKEN %s", e.getMessage());
      return Optional.of(String.valueOf(e.getMessage()));
    } catch (RuntimeException e) {
      world.note("FAILED %s at %s", e, List.of(e.getStackTrace()).getFirst());
      return Optional.of(e.toString());
    }
  }

  World world() {
    return world;
  }

  private static Duration longer(Duration one, Duration other) {
    return one.compareTo(other) < 0 ? other : one;
  }

  private void begin() {
    loop.scheduleNext(Duration.ZERO);
    write();
    var injector = new FaultInjector(world, engines, loop);
    faults.forEach(injector::schedule);
  }

  private void runNextEvent() {
    world.next();
    Optional<String> violation = engines.wrong();
    if (violation.isPresent()) {
      throw new InvariantViolationException(violation.get());
    }
  }

  private void write() {
    if (writing) {
      engines.write(world.chance().pick(engines.nodes()), world.writes().next());
      world.after(world.chance().between(Duration.ZERO, MAX_WRITE_INTERVAL), this::write);
    }
  }

  private void verifyRecovery() {
    world.note("no more faults");
    int acknowledged = world.writes().acknowledged();
    awaitConvergence(() ->
        world.writes().acknowledged() > acknowledged
            ? Optional.empty()
            : Optional.of("no write was acknowledged any more"));
    writing = false;
    world.note("no more writes");
    awaitConvergence(() ->
        loop.latest() instanceof Decision.Perform || loop.latest() instanceof Decision.Remember
            ? Optional.of("it still goes on")
            : engines.unsettled(loop.memory()));
    world.count("histories");
  }

  /** Runs until nothing is missing. The simulated user follows the hints of waits. */
  private void awaitConvergence(Supplier<Optional<String>> missing) {
    int initialCount = loop.reconciliations();
    int lastCount = initialCount;
    Duration deadline = world.elapsed().plus(MAX_CONVERGENCE_TIME);
    while (loop.reconciliations() - initialCount < MAX_RECONCILIATIONS
        && world.elapsed().compareTo(deadline) < 0) {
      runNextEvent();
      if (loop.reconciliations() > lastCount) {
        lastCount = loop.reconciliations();
        if (missing.get().isEmpty()) {
          return;
        }
        if (loop.latest() instanceof Decision.WaitFor awaited
            && loop.repeatedDecisions() >= WAITS_BEFORE_USER_ACTS) {
          engines.help(awaited);
        }
      }
    }
    throw new InvariantViolationException(
        "%d reconciliations after all faults had ended: %s; latest decision: %s"
            .formatted(MAX_RECONCILIATIONS, missing.get().orElse(""), loop.latest()));
  }
}
