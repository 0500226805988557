package io.upm.testkit.simulation;

import io.upm.spi.PluginException;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.Reading;
import io.upm.spi.topology.Step;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the runtime's reconciliation loop for one topology object: observe, decide, either
 * persist state or perform one step, and repeat. State is persisted before anything depends on it,
 * and only if there was no concurrent write. The runtime can be replaced between any two of these
 * phases, and a step that the old one has started may still take effect.
 */
final class ControlLoop<S extends Record, R, O> {
  /** After this time a node is unknown. */
  private static final Duration ANSWER = Duration.ofSeconds(5);

  private static final Duration SHORTEST_ANSWER = Duration.ofSeconds(1);

  /** A step that has not taken effect after this time never will. */
  private static final Duration STEP = Duration.ofSeconds(20);

  private static final int MOST_ATTEMPTS = 4;
  private static final Duration SOON = Duration.ofMillis(30);
  private static final Duration INSTANT = Duration.ofNanos(100_000);
  private static final Duration UNDER_WAY = Duration.ofMillis(250);
  private static final Duration FIRST_PAUSE = Duration.ofMillis(500);
  private static final Duration WATCHFUL = Duration.ofSeconds(5);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(60);

  /** The input that one reconciliation started with. */
  private record Look<S extends Record>(int life, S spec, Memory memory, int version) {}

  private final World world;
  private final Engines<S, R, O> engines;
  private final Decider<S, O> decider;

  // The state in the API server.
  private Memory memory = Memory.EMPTY;
  private int version;

  private final Set<String> calls = new HashSet<>();

  private int life;
  private long epoch;
  private int turn;
  private int looks;
  private int sameAgain;
  private boolean slow;
  private boolean dying;
  private boolean looking;

  /** Whether an event has arrived since the current reconciliation started. */
  private boolean woken;

  private @Nullable Step last;
  private int repeats;
  private Decision latest = new Decision.Nothing();

  ControlLoop(World world, Engines<S, R, O> engines, Decider<S, O> decider) {
    this.world = world;
    this.engines = engines;
    this.decider = decider;
  }

  Memory memory() {
    return memory;
  }

  Decision latest() {
    return latest;
  }

  /** Returns how many times in a row the latest decision was repeated. */
  int sameAgain() {
    return sameAgain;
  }

  int looks() {
    return looks;
  }

  void setSlow(boolean value) {
    slow = value;
  }

  void replaceAtNextStep() {
    dying = true;
  }

  /** Signals that another writer has changed the object. */
  void specChanged() {
    version++;
    wake();
  }

  /** Signals that an agent has reported, or that the object has changed. */
  void wake() {
    if (looking) {
      woken = true;
    } else {
      next(SOON);
    }
  }

  /** Schedules the next reconciliation, replacing one that was already scheduled. */
  void next(Duration pause) {
    looking = false;
    int own = ++turn;
    world.after(
        pause,
        () -> {
          if (own == turn) {
            look();
          }
        });
  }

  private void look() {
    looking = true;
    woken = false;
    var look = new Look<>(life, engines.spec(), raised(memory), version);
    var readings = new HashMap<String, Reading<R>>();
    Duration longest = Duration.ZERO;
    for (String node : engines.nodes()) {
      Duration takes = world.chance().between(INSTANT, slow ? ANSWER : SOON);
      boolean silent = !reaches(node) && !world.network().refuses(World.RUNTIME, node);
      takes = silent ? world.chance().between(SHORTEST_ANSWER, ANSWER) : takes;
      longest = takes.compareTo(longest) > 0 ? takes : longest;
      world.after(takes, () -> readings.put(node, read(node)));
    }
    world.after(longest, () -> decide(look, readings));
  }

  private Reading<R> read(String node) {
    return reaches(node)
        ? Reading.of(engines.read(node), world.clock(World.RUNTIME))
        : Reading.unknown(world.clock(World.RUNTIME), "it does not answer");
  }

  private boolean reaches(String node) {
    return world.network().connects(World.RUNTIME, node);
  }

  private void decide(Look<S> look, Map<String, Reading<R>> readings) {
    if (look.life() != life) {
      return;
    }
    Decision decision = decider.decide(look.spec(), engines.observation(readings), look.memory());
    sameAgain = decision.equals(latest) ? sameAgain + 1 : 0;
    if (sameAgain == 0 && world.isTraced()) {
      world.note("decided: %s", Telling.of(decision));
    }
    looks++;
    latest = decision;
    switch (decision) {
      case Decision.Perform perform -> perform(look, perform.step());
      case Decision.Remember remember -> remember(look, remember.memory());
      case Decision.WaitFor wait -> await(look, wait);
      case Decision.Call call -> call(look, call);
      case Decision.Nothing nothing -> rest(WATCHFUL);
    }
  }

  /** A call runs once for each epoch, node and purpose, and is retried if it fails. */
  private void call(Look<S> look, Decision.Call call) {
    if (calls.add("%d %s %s".formatted(look.memory().epoch(), call.node(), call.purpose()))) {
      attempt(call, MOST_ATTEMPTS);
    }
    rest(WATCHFUL);
  }

  private void attempt(Decision.Call call, int left) {
    world.after(
        world.chance().between(SHORTEST_ANSWER, STEP),
        () -> {
          try {
            engines.call(call);
            world.note("done: %s on %s", call.action(), call.node());
            world.count(call.action());
            wake();
          } catch (PluginException e) {
            world.note("failed: %s on %s: %s", call.action(), call.node(), e.getMessage());
            if (left > 1) {
              attempt(call, left - 1);
            }
          }
        });
  }

  private void await(Look<S> look, Decision.WaitFor wait) {
    if (wait.deadline().filter(until -> !until.isAfter(world.clock(World.RUNTIME))).isPresent()) {
      throw new RuleBrokenException("a wait whose deadline has passed: " + wait);
    }
    rest(look.memory().intent().isPresent() ? UNDER_WAY : WATCHFUL);
  }

  private void rest(Duration most) {
    last = null;
    next(woken ? SOON : world.chance().between(SOON, most));
  }

  private void remember(Look<S> look, Memory next) {
    boolean dies = dies();
    if (dies && world.chance().oneIn(2)) {
      return;
    }
    if (look.version() == version) {
      if (!next.source().equals(memory.source()) && next.epoch() <= memory.epoch()) {
        throw new RuleBrokenException("a new source without a new epoch: " + next);
      }
      version++;
      memory = raised(next);
      world.count("remembered");
    }
    if (!dies) {
      next(INSTANT);
    }
  }

  private Memory raised(Memory read) {
    epoch = Math.max(epoch, read.epoch());
    return epoch == read.epoch() ? read : read.withEpoch(epoch);
  }

  /**
   * Returns whether the runtime is replaced at this point. The next one starts after a short or a
   * long delay.
   */
  private boolean dies() {
    if (!dying) {
      return false;
    }
    world.note("the runtime is replaced");
    dying = false;
    life++;
    epoch = 0;
    last = null;
    next(world.chance().between(INSTANT, world.chance().oneIn(2) ? SOON : WATCHFUL));
    return true;
  }

  private void perform(Look<S> look, Step step) {
    Duration toLook = world.chance().between(INSTANT, SOON);
    Duration toLand = world.chance().between(INSTANT, SOON);
    if (dies()) {
      switch (world.chance().below(4)) {
        case 0 -> {
          return;
        }
        case 1 -> {
          // The runtime is killed while its last statement is in flight.
        }
        // The runtime is paused until another one has taken over, and then continues.
        case 2 -> toLook = world.chance().between(SOON, STEP);
        default -> toLand = world.chance().between(SOON, STEP);
      }
    }
    Duration landing = toLand;
    world.after(
        toLook,
        () -> {
          if (attempt(look, step, "checked", () -> engines.check(step))) {
            world.after(landing, () -> land(look, step));
          }
        });
  }

  private void land(Look<S> look, Step step) {
    if (attempt(look, step, "done", () -> change(step)) && look.life() == life) {
      repeats = step.equals(last) ? repeats + 1 : 0;
      last = step;
      next(repeats > 0 ? doubled(repeats) : INSTANT);
    }
  }

  private void change(Step step) {
    if (!reaches(step.node())) {
      throw PluginException.retryable(step.node() + " does not answer", null);
    }
    engines.act(step);
    world.count(step.kind());
  }

  private boolean attempt(Look<S> look, Step step, String how, Runnable what) {
    String whose = look.life() == life ? "" : " (of a previous runtime)";
    try {
      what.run();
      world.note("%s: %s on %s%s", how, step.kind(), step.node(), whose);
      return true;
    } catch (PluginException e) {
      world.note("failed: %s on %s%s: %s", step.kind(), step.node(), whose, e.getMessage());
      if (look.life() == life) {
        repeats++;
        next(doubled(repeats));
      }
      return false;
    }
  }

  private static Duration doubled(int times) {
    Duration pause = FIRST_PAUSE.multipliedBy(1L << Math.min(times - 1, 10));
    return pause.compareTo(LONGEST_PAUSE) < 0 ? pause : LONGEST_PAUSE;
  }
}
