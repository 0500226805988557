package io.upm.testkit.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * A deterministic simulation of one topology under faults. Each history depends only on its seed.
 *
 * @param engines creates the model of the nodes for one history
 * @param decider the decision logic under test
 * @param troubled the period in which faults start, in virtual time
 */
public record Simulation<S extends Record, R, O>(
    Function<World, Engines<S, R, O>> engines, Decider<S, O> decider, Duration troubled) {

  /** Runs histories with consecutive seeds on all cores, until one fails. */
  public Outcome run(long first, long count) {
    var next = new AtomicLong(first);
    var failed = new AtomicLong(Long.MAX_VALUE);
    var tally = new TreeMap<String, Long>();
    IntStream.range(0, Runtime.getRuntime().availableProcessors())
        .parallel()
        .forEach(core -> {
          var localTally = new TreeMap<String, Long>();
          for (long seed = next.getAndIncrement();
              seed < first + count && seed < failed.get();
              seed = next.getAndIncrement()) {
            var history = new History<>(this, script(seed), false);
            if (history.run().isPresent()) {
              failed.accumulateAndGet(seed, Math::min);
            } else {
              add(history.world().tally(), localTally);
            }
          }
          synchronized (tally) {
            add(localTally, tally);
          }
        });
    return new Outcome(
        failed.get() == Long.MAX_VALUE ? Optional.empty() : replay(failed.get()), tally);
  }

  /**
   * Replays one history, shrunk to the faults that it needs to fail. Returns empty if it succeeds.
   */
  public Optional<Failure> replay(long seed) {
    Script script = script(seed);
    if (new History<>(this, script, false).run().isEmpty()) {
      return Optional.empty();
    }
    Script shortest = shrink(script);
    var traced = new History<>(this, shortest, true);
    String rule = traced.run().orElseThrow();
    return Optional.of(
        new Failure(
            seed,
            rule,
            shortest.faults().stream().map(Fault::toString).toList(),
            traced.world().trace()));
  }

  /** Returns the trace of one history. */
  public List<String> trace(long seed) {
    var traced = new History<>(this, script(seed), true);
    traced.run();
    return traced.world().trace();
  }

  private Script script(long seed) {
    var world = new World(Chance.of(seed), false);
    Engines<S, R, O> nodes = engines.apply(world);
    return new Script(
        seed, Fault.generate(world.chance().split(), nodes.nodes(), nodes.incidents(), troubled));
  }

  /** Removes one fault after another, as long as some invariant is still violated. */
  private Script shrink(Script script) {
    Script shortest = script;
    for (int index = script.faults().size() - 1; index >= 0; index--) {
      var fewer = new ArrayList<>(shortest.faults());
      fewer.remove(index);
      var candidate = new Script(script.seed(), fewer);
      if (new History<>(this, candidate, false).run().isPresent()) {
        shortest = candidate;
      }
    }
    return shortest;
  }

  private static void add(Map<String, Long> more, Map<String, Long> tally) {
    more.forEach((what, count) -> tally.merge(what, count, Long::sum));
  }
}
