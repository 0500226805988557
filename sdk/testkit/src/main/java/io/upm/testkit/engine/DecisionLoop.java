package io.upm.testkit.engine;

import io.upm.spi.PluginException;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.NodeReport;
import io.upm.spi.topology.Nodes;
import io.upm.spi.topology.SetView;
import io.upm.spi.topology.Step;
import io.upm.spi.topology.TopologyManager;
import io.upm.spi.topology.TopologyReport;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;

/**
 * The runtime's reconciliation loop for one topology object, driven by a test: observe, decide,
 * act, and repeat. One thread drives it, and others may read {@link #lastReport()}. {@link
 * #toString()} lists everything that was done, with times and reasons, for the message of an
 * assertion.
 *
 * {@snippet :
 * var loop = new DecisionLoop<>(new MyCluster(), set) {
 *   protected Nodes nodes(List<Endpoint> endpoints) {
 *     return LiveNodes.well(endpoints, credentials, node -> {});
 *   }
 * };
 * loop.settle();
 * }
 *
 * @param <S> the record of {@code spec}
 */
public abstract class DecisionLoop<S extends Record> {
  private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(3);

  /** Another step may follow a step at once, but servers that are waited for take longer. */
  private static final Duration DELAY_AFTER_STEP = Duration.ofMillis(20);

  private static final Duration DELAY_WHILE_WAITING = Duration.ofMillis(100);

  private final TopologyManager<S, ?> manager;
  private final List<String> journal = new CopyOnWriteArrayList<>();
  private final List<String> log = new CopyOnWriteArrayList<>();
  private final Map<Endpoint, AutoCloseable> sessions = new ConcurrentHashMap<>();
  private boolean running;
  private Optional<SetView> followed = Optional.empty();
  private Optional<S> spec = Optional.empty();
  private Memory memory = Memory.EMPTY;
  private volatile TopologyReport lastReport =
      new TopologyReport(List.of(), false, "not reconciled yet");

  /** Creates the loop for an object that a user wrote. */
  protected DecisionLoop(TopologyManager<S, ?> manager, S spec) {
    this.manager = manager;
    this.spec = Optional.of(spec);
  }

  /** Creates the loop for the object of a UnitSet, which it {@linkplain #follow follows}. */
  protected DecisionLoop(TopologyManager<S, ?> manager, SetView set) {
    this.manager = manager;
    this.followed = Optional.of(set);
  }

  /** Returns the nodes for one reconciliation; usually {@link LiveNodes}. */
  protected abstract Nodes nodes(List<Endpoint> endpoints);

  /**
   * Runs an action as an agent would. Unlike the runtime, the loop doesn't deduplicate repeated
   * calls.
   */
  protected void call(Decision.Call call) {
    throw new AssertionError("override DecisionLoop.call to run " + call);
  }

  /** From now on, derives the spec from this UnitSet before each reconciliation. */
  public final void follow(SetView set) {
    followed = Optional.of(set);
  }

  /** From now on, uses this spec. */
  public final void use(S value) {
    followed = Optional.empty();
    spec = Optional.of(value);
  }

  public final S spec() {
    followed.ifPresent(set -> spec = manager.specFor(set, spec, memory));
    return spec.orElseThrow(() -> new AssertionError("the manager has no spec for " + followed));
  }

  public final Memory memory() {
    return memory;
  }

  /** Replaces the persisted state, as the runtime does when it promotes a standby set. */
  public final void startFrom(Memory initial) {
    memory = initial;
  }

  /** Simulates the loss of the object's status. */
  public final void forget() {
    memory = Memory.EMPTY;
  }

  /**
   * Returns what was done, in order: {@code KIND NODE} for a step, {@code ACTION NODE} for a call,
   * {@code remember NODE} for a new primary, and {@code failed: WHY}. A test may clear the list.
   */
  public final List<String> journal() {
    return journal;
  }

  /**
   * Reconciles once: observes, decides and acts.
   *
   * @throws PluginException if the step failed
   */
  public final Decision turn() {
    try {
      return reconcileOnce();
    } finally {
      if (!running) {
        closeSessions();
      }
    }
  }

  private Decision reconcileOnce() {
    S currentSpec = spec();
    Nodes nodes = new SessionCachingNodes(nodes(manager.endpoints(currentSpec)), sessions);
    Decision decision = decide(manager, currentSpec, nodes);
    switch (decision) {
      case Decision.Perform(Step step) -> {
        recordAction(step.kind() + " " + step.node(), step.reason());
        manager.act(step, currentSpec, nodes);
      }
      case Decision.Call call -> {
        recordAction(call.action() + " " + call.node(), call.reason());
        call(call);
      }
      case Decision.Remember remember -> {
        if (!remember.memory().source().equals(memory.source())) {
          journal.add("remember " + remember.memory().source().orElse(""));
        }
        appendToLog("remember: " + remember.reason());
        memory = remember.memory();
      }
      case Decision.WaitFor wait -> appendToLog("wait: " + wait.predicate());
      case Decision.Nothing _ -> appendToLog("nothing to do");
    }
    return decision;
  }

  /**
   * Reconciles once like {@link #turn}, but records a failed step and returns a wait for another
   * attempt.
   */
  public final Decision turnOrRetry() {
    try {
      return turn();
    } catch (PluginException e) {
      journal.add("failed: " + e.getMessage());
      appendToLog("failed: " + e.getMessage());
      return new Decision.WaitFor("another attempt", Instant.now(), "");
    }
  }

  /** Reconciles until nothing is left to do and the report is ready. */
  public final void settle() {
    until(last -> last instanceof Decision.Nothing && lastReport.ready());
  }

  /** Reconciles until the decision is a wait whose predicate contains these words. */
  public final Decision.WaitFor settleWaiting(String words) {
    return (Decision.WaitFor)
        until(last -> last instanceof Decision.WaitFor wait && wait.predicate().contains(words));
  }

  /** Reconciles until the condition holds for a decision, for at most three minutes. */
  public final Decision until(Predicate<Decision> condition) {
    return until(DEFAULT_TIMEOUT, condition);
  }

  /**
   * Reconciles until the condition holds for a decision. Sessions are {@linkplain Nodes#keep
   * cached} until then.
   *
   * @return that decision
   * @throws AssertionError with everything that was done, if the timeout passes
   */
  public final Decision until(Duration patience, Predicate<Decision> condition) {
    running = true;
    try {
      return reconcileUntil(patience, condition);
    } finally {
      running = false;
      closeSessions();
    }
  }

  private void closeSessions() {
    for (AutoCloseable session : sessions.values()) {
      try {
        session.close();
      } catch (Exception e) {
        throw new AssertionError("a cached session can't be closed", e);
      }
    }
    sessions.clear();
  }

  private Decision reconcileUntil(Duration patience, Predicate<Decision> condition) {
    long began = System.nanoTime();
    while (true) {
      Decision last = turnOrRetry();
      if (condition.test(last)) {
        return last;
      }
      if (System.nanoTime() - began > patience.toNanos()) {
        throw new AssertionError("not reached within " + patience + ":\n" + this);
      }
      pause(
          last instanceof Decision.Nothing || last instanceof Decision.WaitFor
              ? DELAY_WHILE_WAITING
              : DELAY_AFTER_STEP);
    }
  }

  /** Observes and returns a fresh report, without acting. */
  public final TopologyReport report() {
    return report(manager, spec());
  }

  /** Returns one node's part of a fresh report. */
  public final NodeReport report(String node) {
    TopologyReport report = report();
    return report.nodes().stream()
        .filter(one -> one.name().equals(node))
        .findFirst()
        .orElseThrow(() -> new AssertionError(node + " is not in " + report));
  }

  /**
   * Returns the report of the last reconciliation, which the status and the Services would reflect.
   */
  public final TopologyReport lastReport() {
    return lastReport;
  }

  @Override
  public final String toString() {
    return String.join("\n", log) + "\n" + lastReport;
  }

  private <O> Decision decide(TopologyManager<S, O> typed, S currentSpec, Nodes nodes) {
    O observed = typed.observe(currentSpec, nodes);
    lastReport = typed.report(currentSpec, observed, memory);
    return typed.decide(currentSpec, observed, memory);
  }

  private <O> TopologyReport report(TopologyManager<S, O> typed, S currentSpec) {
    return typed.report(
        currentSpec, typed.observe(currentSpec, nodes(typed.endpoints(currentSpec))), memory);
  }

  /** Asks the manager, with a fresh observation, why a node's volumes must not be deleted. */
  public final Optional<String> askBeforeReplacing(String node) {
    return askBeforeReplacing(manager, spec(), node);
  }

  private <O> Optional<String> askBeforeReplacing(
      TopologyManager<S, O> typed, S currentSpec, String node) {
    Nodes nodes = nodes(typed.endpoints(currentSpec));
    return typed.replacementObstacle(
        currentSpec, typed.observe(currentSpec, nodes), memory, node, nodes);
  }

  private void recordAction(String what, String reason) {
    journal.add(what);
    appendToLog(what + ": " + reason);
  }

  /**
   * Logs with the time, so that a long gap can be explained. Consecutive repetitions are logged
   * once.
   */
  private void appendToLog(String what) {
    if (log.isEmpty() || !log.getLast().endsWith(" " + what)) {
      log.add(Instant.now() + " " + what);
    }
  }

  private static void pause(Duration duration) {
    try {
      Thread.sleep(duration);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }
}
