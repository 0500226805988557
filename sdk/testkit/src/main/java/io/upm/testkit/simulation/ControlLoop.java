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
  private static final Duration READ_TIMEOUT = Duration.ofSeconds(5);

  private static final Duration MIN_READ_TIMEOUT = Duration.ofSeconds(1);

  /** A step that has not taken effect after this time never will. */
  private static final Duration STEP_TIMEOUT = Duration.ofSeconds(20);

  private static final int MAX_ATTEMPTS = 4;
  private static final Duration SHORT_DELAY = Duration.ofMillis(30);
  private static final Duration MIN_DELAY = Duration.ofNanos(100_000);
  private static final Duration INTENT_INTERVAL = Duration.ofMillis(250);
  private static final Duration INITIAL_BACKOFF = Duration.ofMillis(500);
  private static final Duration IDLE_INTERVAL = Duration.ofSeconds(5);
  private static final Duration MAX_BACKOFF = Duration.ofSeconds(60);

  /** The input that one reconciliation started with. */
  private record Reconciliation<S extends Record>(
      int incarnation, S spec, Memory memory, int version) {}

  private final World world;
  private final Engines<S, R, O> engines;
  private final Decider<S, O> decider;

  // The state in the API server.
  private Memory memory = Memory.EMPTY;
  private int version;

  private final Set<String> calls = new HashSet<>();

  private int incarnation;
  private long epoch;
  private int scheduleId;
  private int reconciliations;
  private int repeatedDecisions;
  private boolean slow;
  private boolean replacementPending;
  private boolean reconciling;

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
  int repeatedDecisions() {
    return repeatedDecisions;
  }

  int reconciliations() {
    return reconciliations;
  }

  void setSlow(boolean value) {
    slow = value;
  }

  void replaceAtNextStep() {
    replacementPending = true;
  }

  /** Signals that another writer has changed the object. */
  void specChanged() {
    version++;
    wake();
  }

  /** Signals that an agent has reported, or that the object has changed. */
  void wake() {
    if (reconciling) {
      woken = true;
    } else {
      scheduleNext(SHORT_DELAY);
    }
  }

  /** Schedules the next reconciliation, replacing one that was already scheduled. */
  void scheduleNext(Duration pause) {
    reconciling = false;
    int own = ++scheduleId;
    world.after(
        pause,
        () -> {
          if (own == scheduleId) {
            observe();
          }
        });
  }

  private void observe() {
    reconciling = true;
    woken = false;
    var reconciliation =
        new Reconciliation<>(incarnation, engines.spec(), withMonotonicEpoch(memory), version);
    var readings = new HashMap<String, Reading<R>>();
    Duration longest = Duration.ZERO;
    for (String node : engines.nodes()) {
      Duration latency = world.chance().between(MIN_DELAY, slow ? READ_TIMEOUT : SHORT_DELAY);
      boolean silent = !reaches(node) && !world.network().refuses(World.RUNTIME, node);
      latency = silent ? world.chance().between(MIN_READ_TIMEOUT, READ_TIMEOUT) : latency;
      longest = latency.compareTo(longest) > 0 ? latency : longest;
      world.after(latency, () -> readings.put(node, read(node)));
    }
    world.after(longest, () -> decide(reconciliation, readings));
  }

  private Reading<R> read(String node) {
    return reaches(node)
        ? Reading.of(engines.read(node), world.clock(World.RUNTIME))
        : Reading.unknown(world.clock(World.RUNTIME), "it does not answer");
  }

  private boolean reaches(String node) {
    return world.network().connects(World.RUNTIME, node);
  }

  private void decide(Reconciliation<S> reconciliation, Map<String, Reading<R>> readings) {
    if (reconciliation.incarnation() != incarnation) {
      return;
    }
    Decision decision =
        decider.decide(
            reconciliation.spec(), engines.observation(readings), reconciliation.memory());
    repeatedDecisions = decision.equals(latest) ? repeatedDecisions + 1 : 0;
    if (repeatedDecisions == 0 && world.isTraced()) {
      world.note("decided: %s", DecisionFormatter.of(decision));
    }
    reconciliations++;
    latest = decision;
    switch (decision) {
      case Decision.Perform perform -> perform(reconciliation, perform.step());
      case Decision.Remember remember -> remember(reconciliation, remember.memory());
      case Decision.WaitFor wait -> await(reconciliation, wait);
      case Decision.Call call -> call(reconciliation, call);
      case Decision.Nothing nothing -> idle(IDLE_INTERVAL);
    }
  }

  /** A call runs once for each epoch, node and purpose, and is retried if it fails. */
  private void call(Reconciliation<S> reconciliation, Decision.Call call) {
    if (calls.add(
        "%d %s %s".formatted(reconciliation.memory().epoch(), call.node(), call.purpose()))) {
      attempt(call, MAX_ATTEMPTS);
    }
    idle(IDLE_INTERVAL);
  }

  private void attempt(Decision.Call call, int attemptsLeft) {
    world.after(
        world.chance().between(MIN_READ_TIMEOUT, STEP_TIMEOUT),
        () -> {
          try {
            engines.call(call);
            world.note("done: %s on %s", call.action(), call.node());
            world.count(call.action());
            wake();
          } catch (PluginException e) {
            world.note("failed: %s on %s: %s", call.action(), call.node(), e.getMessage());
            if (attemptsLeft > 1) {
              attempt(call, attemptsLeft - 1);
            }
          }
        });
  }

  private void await(Reconciliation<S> reconciliation, Decision.WaitFor wait) {
    if (wait.deadline().filter(until -> !until.isAfter(world.clock(World.RUNTIME))).isPresent()) {
      throw new InvariantViolationException("a wait whose deadline has passed: " + wait);
    }
    idle(reconciliation.memory().intent().isPresent() ? INTENT_INTERVAL : IDLE_INTERVAL);
  }

  private void idle(Duration maxDelay) {
    last = null;
    scheduleNext(woken ? SHORT_DELAY : world.chance().between(SHORT_DELAY, maxDelay));
  }

  private void remember(Reconciliation<S> reconciliation, Memory next) {
    boolean replaced = replaceIfPending();
    if (replaced && world.chance().oneIn(2)) {
      return;
    }
    if (reconciliation.version() == version) {
      if (!next.source().equals(memory.source()) && next.epoch() <= memory.epoch()) {
        throw new InvariantViolationException("a new source without a new epoch: " + next);
      }
      version++;
      memory = withMonotonicEpoch(next);
      world.count("remembered");
    }
    if (!replaced) {
      scheduleNext(MIN_DELAY);
    }
  }

  private Memory withMonotonicEpoch(Memory read) {
    epoch = Math.max(epoch, read.epoch());
    return epoch == read.epoch() ? read : read.withEpoch(epoch);
  }

  /**
   * Returns whether the runtime is replaced at this point. The next one starts after a short or a
   * long delay.
   */
  private boolean replaceIfPending() {
    if (!replacementPending) {
      return false;
    }
    world.note("the runtime is replaced");
    replacementPending = false;
    incarnation++;
    epoch = 0;
    last = null;
    scheduleNext(
        world.chance().between(MIN_DELAY, world.chance().oneIn(2) ? SHORT_DELAY : IDLE_INTERVAL));
    return true;
  }

  private void perform(Reconciliation<S> reconciliation, Step step) {
    Duration checkDelay = world.chance().between(MIN_DELAY, SHORT_DELAY);
    Duration applyDelay = world.chance().between(MIN_DELAY, SHORT_DELAY);
    if (replaceIfPending()) {
      switch (world.chance().below(4)) {
        case 0 -> {
          return;
        }
        case 1 -> {
          // The runtime is killed while its last statement is in flight.
        }
        // The runtime is paused until another one has taken over, and then continues.
        case 2 -> checkDelay = world.chance().between(SHORT_DELAY, STEP_TIMEOUT);
        default -> applyDelay = world.chance().between(SHORT_DELAY, STEP_TIMEOUT);
      }
    }
    Duration finalApplyDelay = applyDelay;
    world.after(
        checkDelay,
        () -> {
          if (attempt(reconciliation, step, "checked", () -> engines.check(step))) {
            world.after(finalApplyDelay, () -> applyStep(reconciliation, step));
          }
        });
  }

  private void applyStep(Reconciliation<S> reconciliation, Step step) {
    if (attempt(reconciliation, step, "done", () -> change(step))
        && reconciliation.incarnation() == incarnation) {
      repeats = step.equals(last) ? repeats + 1 : 0;
      last = step;
      scheduleNext(repeats > 0 ? backoff(repeats) : MIN_DELAY);
    }
  }

  private void change(Step step) {
    if (!reaches(step.node())) {
      throw PluginException.retryable(step.node() + " does not answer", null);
    }
    engines.act(step);
    world.count(step.kind());
  }

  private boolean attempt(Reconciliation<S> reconciliation, Step step, String how, Runnable what) {
    String origin = reconciliation.incarnation() == incarnation ? "" : " (of a previous runtime)";
    try {
      what.run();
      world.note("%s: %s on %s%s", how, step.kind(), step.node(), origin);
      return true;
    } catch (PluginException e) {
      world.note("failed: %s on %s%s: %s", step.kind(), step.node(), origin, e.getMessage());
      if (reconciliation.incarnation() == incarnation) {
        repeats++;
        scheduleNext(backoff(repeats));
      }
      return false;
    }
  }

  private static Duration backoff(int times) {
    Duration pause = INITIAL_BACKOFF.multipliedBy(1L << Math.min(times - 1, 10));
    return pause.compareTo(MAX_BACKOFF) < 0 ? pause : MAX_BACKOFF;
  }
}
