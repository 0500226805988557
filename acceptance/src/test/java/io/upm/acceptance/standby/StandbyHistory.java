package io.upm.acceptance.standby;

import io.upm.plugin.kit.Futures;
import io.upm.testkit.simulation.Failure;
import io.upm.testkit.simulation.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.FutureTask;

/**
 * One history: a source and two standbys start, a few events happen, and then the sets must settle.
 * The seed determines all of it.
 */
record StandbyHistory(long seed, List<Planned> events) {
  private static final Duration SETUP = Duration.ofSeconds(60);
  private static final int ACTIONS = 8;

  /** An event, with the seed from which it chooses its kind, its set and its values. */
  record Planned(Duration at, List<StandbyEvent> kinds, long seed) {}

  /** What a history did, and the invariant that it violated. */
  record Result(Optional<String> violation, List<String> trace, Map<String, Long> tally) {}

  static StandbyHistory of(long seed) {
    var random = new SplittableRandom(seed);
    List<StandbyEvent> theme = themeOf(seed);
    var events = new ArrayList<Planned>();
    Duration at = SETUP;
    for (int action = 0; action < ACTIONS; action++) {
      events.add(new Planned(at, theme, random.nextLong()));
      for (int faults = random.nextInt(3); faults > 0; faults--) {
        Duration during = at.plusSeconds(random.nextInt(-3, 20));
        events.add(new Planned(during, StandbyEvent.FAULTS, random.nextLong()));
      }
      // Some actions interrupt the previous one, and others find its result.
      at = at.plusSeconds(random.nextInt(3) == 0 ? random.nextInt(15) : random.nextInt(15, 50));
    }
    events.sort(Comparator.comparing(Planned::at));
    return new StandbyHistory(seed, events);
  }

  static List<StandbyEvent> themeOf(long seed) {
    return StandbyEvent.THEMES.get(Math.floorMod(seed, StandbyEvent.THEMES.size()));
  }

  static Optional<String> violationOf(long seed) {
    return of(seed).run().violation();
  }

  /** Runs histories until one fails. */
  static Outcome runAll(long firstSeed, long count) {
    var tally = new TreeMap<String, Long>();
    for (long seed = firstSeed; seed < firstSeed + count; seed++) {
      Result result = of(seed).run();
      if (result.violation().isPresent()) {
        return new Outcome(Optional.of(of(seed).shrink(result)), tally);
      }
      result.tally().forEach((event, times) -> tally.merge(event, times, Long::sum));
    }
    return new Outcome(Optional.empty(), tally);
  }

  Result run() {
    // Switching between virtual threads is much faster than waking a platform thread.
    var task = new FutureTask<>(this::runOnThisThread);
    Thread.startVirtualThread(task);
    return Futures.await("seed " + seed, task);
  }

  private Result runOnThisThread() {
    try (var world = new ModelWorld(seed)) {
      SplittableRandom random = world.randomFor("setup");
      ModelSet source = world.create("east", random.nextInt(1, 3), Optional.empty());
      world.create("west", random.nextInt(1, 3), source.asSource());
      world.create("north", 1, source.asSource());
      for (Planned planned : events) {
        world.time.after(
            planned.at(),
            () ->
                StandbyEvent.runOneOf(
                    planned.kinds(), new EventScope(world, new SplittableRandom(planned.seed()))));
      }
      world.time.runFor(events.isEmpty() ? SETUP : events.getLast().at());
      new SettlingCheck(world).run();
      return new Result(world.time.violation(), world.time.trace(), world.time.tally());
    }
  }

  /** Omits each event without which the same invariant is violated. */
  Failure shrink(Result failed) {
    List<Planned> needed = events;
    Result shortest = failed;
    for (Planned event : events.reversed()) {
      List<Planned> fewer = needed.stream().filter(one -> !one.equals(event)).toList();
      Result result = new StandbyHistory(seed, fewer).run();
      if (invariantOf(result).equals(invariantOf(failed))) {
        needed = fewer;
        shortest = result;
      }
    }
    return new Failure(
        seed,
        shortest.violation().orElseThrow(),
        shortest.trace().stream().filter(line -> line.contains(EventScope.MARK)).toList(),
        shortest.trace());
  }

  private static Optional<String> invariantOf(Result result) {
    return result.violation().map(message -> message.substring(0, message.indexOf(':')));
  }
}
