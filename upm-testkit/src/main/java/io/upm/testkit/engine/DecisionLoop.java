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
 * The runtime's loop for one topology object, turned by a test: observe, decide, act, and again.
 * One thread turns it; others may read {@link #lastReport()}. {@link #toString()} tells all that
 * was done, with times and reasons, for the message of an assertion.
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
 * @param <S> record of {@code spec}
 */
public abstract class DecisionLoop<S extends Record> {
  private static final Duration PATIENCE = Duration.ofMinutes(3);

  /** After a step there may be another one; servers that are waited for take longer. */
  private static final Duration AT_ONCE = Duration.ofMillis(20);

  private static final Duration SOON = Duration.ofMillis(100);

  private final TopologyManager<S, ?> manager;
  private final List<String> journal = new CopyOnWriteArrayList<>();
  private final List<String> story = new CopyOnWriteArrayList<>();
  private final Map<Endpoint, AutoCloseable> sessions = new ConcurrentHashMap<>();
  private boolean turning;
  private Optional<SetView> followed = Optional.empty();
  private Optional<S> spec = Optional.empty();
  private Memory memory = Memory.EMPTY;
  private volatile TopologyReport lastReport = new TopologyReport(List.of(), false, "no look yet");

  /** For an object that a user wrote. */
  protected DecisionLoop(TopologyManager<S, ?> manager, S spec) {
    this.manager = manager;
    this.spec = Optional.of(spec);
  }

  /** For the object of a UnitSet, which it {@linkplain #follow follows}. */
  protected DecisionLoop(TopologyManager<S, ?> manager, SetView set) {
    this.manager = manager;
    this.followed = Optional.of(set);
  }

  /** The nodes for one look; usually {@link LiveNodes}. */
  protected abstract Nodes nodes(List<Endpoint> endpoints);

  /** Does what an agent would. Unlike the runtime, the loop passes on a call that is repeated. */
  protected void call(Decision.Call call) {
    throw new AssertionError("override DecisionLoop.call to do " + call);
  }

  /** From now on the spec is made of this UnitSet before each look. */
  public final void follow(SetView set) {
    followed = Optional.of(set);
  }

  /** From now on this is the spec. */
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

  /** The object's status is lost. */
  public final void forget() {
    memory = Memory.EMPTY;
  }

  /**
   * What was done, in order: {@code KIND NODE} for a step, {@code ACTION NODE} for a call, {@code
   * remember NODE} for another source, {@code failed: WHY}. A test may clear it.
   */
  public final List<String> journal() {
    return journal;
  }

  /**
   * One look, and what follows from it.
   *
   * @throws PluginException when the step failed
   */
  public final Decision turn() {
    try {
      return lookAndAct();
    } finally {
      if (!turning) {
        closeSessions();
      }
    }
  }

  private Decision lookAndAct() {
    S present = spec();
    Nodes nodes = new KeepingNodes(nodes(manager.endpoints(present)), sessions);
    Decision decision = decide(manager, present, nodes);
    switch (decision) {
      case Decision.Perform(Step step) -> {
        note(step.kind() + " " + step.node(), step.reason());
        manager.act(step, present, nodes);
      }
      case Decision.Call call -> {
        note(call.action() + " " + call.node(), call.reason());
        call(call);
      }
      case Decision.Remember remember -> {
        if (!remember.memory().source().equals(memory.source())) {
          journal.add("remember " + remember.memory().source().orElse(""));
        }
        tell("remember: " + remember.reason());
        memory = remember.memory();
      }
      case Decision.WaitFor wait -> tell("wait: " + wait.predicate());
      case Decision.Nothing _ -> tell("nothing to do");
    }
    return decision;
  }

  /** The same; a step that failed is noted, and told as a wait for another attempt. */
  public final Decision turnOrRetry() {
    try {
      return turn();
    } catch (PluginException e) {
      journal.add("failed: " + e.getMessage());
      tell("failed: " + e.getMessage());
      return new Decision.WaitFor("another attempt", Instant.now(), "");
    }
  }

  /** Turns until nothing is left to do, and the report says ready. */
  public final void settle() {
    until(last -> last instanceof Decision.Nothing && lastReport.ready());
  }

  /** Turns until it waits for something with these words. */
  public final Decision.WaitFor settleWaiting(String words) {
    return (Decision.WaitFor)
        until(last -> last instanceof Decision.WaitFor wait && wait.predicate().contains(words));
  }

  /** Turns until the condition holds after a turn, for three minutes at most. */
  public final Decision until(Predicate<Decision> condition) {
    return until(PATIENCE, condition);
  }

  /**
   * Turns until the condition holds after a turn. Sessions are {@linkplain Nodes#keep kept} until
   * then.
   *
   * @return the decision of that turn
   * @throws AssertionError with all that was done, when the time is over
   */
  public final Decision until(Duration patience, Predicate<Decision> condition) {
    turning = true;
    try {
      return turnUntil(patience, condition);
    } finally {
      turning = false;
      closeSessions();
    }
  }

  private void closeSessions() {
    for (AutoCloseable session : sessions.values()) {
      try {
        session.close();
      } catch (Exception e) {
        throw new AssertionError("a session that was kept", e);
      }
    }
    sessions.clear();
  }

  private Decision turnUntil(Duration patience, Predicate<Decision> condition) {
    long began = System.nanoTime();
    while (true) {
      Decision last = turnOrRetry();
      if (condition.test(last)) {
        return last;
      }
      if (System.nanoTime() - began > patience.toNanos()) {
        throw new AssertionError("not reached within " + patience + ":\n" + this);
      }
      pause(last instanceof Decision.Nothing || last instanceof Decision.WaitFor ? SOON : AT_ONCE);
    }
  }

  /** The report of a look of its own, after which nothing is done. */
  public final TopologyReport report() {
    return report(manager, spec());
  }

  /** What that report says of one node. */
  public final NodeReport report(String node) {
    TopologyReport report = report();
    return report.nodes().stream()
        .filter(one -> one.name().equals(node))
        .findFirst()
        .orElseThrow(() -> new AssertionError(node + " is not in " + report));
  }

  /** The report of the last turn: what status and Services would show. */
  public final TopologyReport lastReport() {
    return lastReport;
  }

  @Override
  public final String toString() {
    return String.join("\n", story) + "\n" + lastReport;
  }

  private <O> Decision decide(TopologyManager<S, O> typed, S present, Nodes nodes) {
    O observed = typed.observe(present, nodes);
    lastReport = typed.report(present, observed, memory);
    return typed.decide(present, observed, memory);
  }

  private <O> TopologyReport report(TopologyManager<S, O> typed, S present) {
    return typed.report(present, typed.observe(present, nodes(typed.endpoints(present))), memory);
  }

  private void note(String what, String reason) {
    journal.add(what);
    tell(what + ": " + reason);
  }

  /** With the time, so that a long gap can be explained; what goes on is told once. */
  private void tell(String what) {
    if (story.isEmpty() || !story.getLast().endsWith(" " + what)) {
      story.add(Instant.now() + " " + what);
    }
  }

  private static void pause(Duration length) {
    try {
      Thread.sleep(length);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }
}
