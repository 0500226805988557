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
   * after the last write.
   */
  private static final int MOST_LOOKS = 400;

  /** The same limit in virtual time, for a loop that has stopped reconciling. */
  private static final Duration LONGEST = Duration.ofHours(2);

  /** After this many identical waits, the simulated user follows the hint. */
  private static final int PATIENCE = 5;

  private static final Duration BETWEEN_WRITES = Duration.ofMillis(900);

  private final World world;
  private final Engines<S, R, O> engines;
  private final ControlLoop<S, R, O> loop;
  private final List<Fault> faults;
  private final Duration troubled;
  private boolean writing = true;

  History(Simulation<S, R, O> simulation, Script script, boolean traced) {
    this.world = new World(Chance.of(script.seed()), traced);
    this.engines = simulation.engines().apply(world);
    this.loop = new ControlLoop<>(world, engines, simulation.decider());
    this.faults = script.faults();
    this.troubled = simulation.troubled();
  }

  /** Runs the history, and returns the violated invariant, if any. */
  Optional<String> run() {
    try {
      begin();
      Duration calm =
          faults.stream().map(Fault::ends).reduce(troubled, (one, other) -> longer(one, other));
      while (world.elapsed().compareTo(calm) < 0) {
        next();
      }
      end();
      return Optional.empty();
    } catch (RuleBrokenException e) {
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
    loop.next(Duration.ZERO);
    write();
    var happening = new Faults(world, engines, loop);
    faults.forEach(happening::plan);
  }

  private void next() {
    world.next();
    Optional<String> wrong = engines.wrong();
    if (wrong.isPresent()) {
      throw new RuleBrokenException(wrong.get());
    }
  }

  private void write() {
    if (writing) {
      engines.write(world.chance().pick(engines.nodes()), world.writes().next());
      world.after(world.chance().between(Duration.ZERO, BETWEEN_WRITES), this::write);
    }
  }

  private void end() {
    world.note("no more faults");
    int acknowledged = world.writes().acknowledged();
    calm(() ->
        world.writes().acknowledged() > acknowledged
            ? Optional.empty()
            : Optional.of("no write was acknowledged any more"));
    writing = false;
    world.note("no more writes");
    calm(() ->
        loop.latest() instanceof Decision.Perform || loop.latest() instanceof Decision.Remember
            ? Optional.of("it still goes on")
            : engines.unsettled(loop.memory()));
    world.count("histories");
  }

  /** Runs until nothing is missing. The simulated user follows the hints of waits. */
  private void calm(Supplier<Optional<String>> missing) {
    int looks = loop.looks();
    int seen = looks;
    Duration latest = world.elapsed().plus(LONGEST);
    while (loop.looks() - looks < MOST_LOOKS && world.elapsed().compareTo(latest) < 0) {
      next();
      if (loop.looks() > seen) {
        seen = loop.looks();
        if (missing.get().isEmpty()) {
          return;
        }
        if (loop.latest() instanceof Decision.WaitFor awaited && loop.sameAgain() >= PATIENCE) {
          engines.help(awaited);
        }
      }
    }
    throw new RuleBrokenException(
        "%d reconciliations after all faults had ended: %s; latest decision: %s"
            .formatted(MOST_LOOKS, missing.get().orElse(""), loop.latest()));
  }
}
