package io.upm.testkit.simulation;

import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.Reading;
import io.upm.spi.topology.Step;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A model of the nodes of one topology, which a plugin's author writes. It behaves like the engine
 * as far as decisions are concerned, and knows the true state, which {@link #wrong} and {@link
 * #unsettled} check. A new model is created for each history. Nodes schedule their own activity
 * with {@link World#after}.
 *
 * @param <S> the record of {@code spec}
 * @param <R> what is read from one node
 * @param <O> the observation of all nodes
 */
public interface Engines<S extends Record, R, O> {
  List<String> nodes();

  /** Returns the user's current spec. */
  S spec();

  /** Reads one node. It is called only for a reachable one. */
  R read(String node);

  /**
   * Returns what the manager's {@code observe} builds from the readings, which were taken at
   * different times.
   */
  O observation(Map<String, Reading<R>> readings);

  /**
   * Models the preconditions that {@code act} checks on other nodes before it changes one.
   *
   * @throws io.upm.spi.PluginException if the precondition no longer holds
   */
  void check(Step step);

  /**
   * Models what {@code act} does on the step's node a moment later, including its precondition
   * there.
   *
   * @throws io.upm.spi.PluginException if the precondition no longer holds, or the step fails
   */
  void act(Step step);

  /**
   * Models one of the plugin's own actions, which a node's agent runs.
   *
   * @throws io.upm.spi.PluginException if it fails
   */
  default void call(Decision.Call call) {
    throw new UnsupportedOperationException(call.action());
  }

  /** Kills the node's process. Its data on disk is kept. */
  void crash(String node);

  /** Starts the node with the data on its disk. */
  void start(String node);

  /** Whether the durability guarantee tolerates the loss of this node's data at this moment. */
  boolean mayLoseData(String node);

  /** Replaces the disk of a node that is down with an empty one. */
  void loseData(String node);

  /**
   * A client tries to write a row. Call {@link Writes#acknowledge} when the write is acknowledged
   * to it.
   */
  void write(String node, int row);

  /**
   * Returns the safety invariant that is violated at this moment, if any. It is called after each
   * event, so keep it cheap.
   */
  Optional<String> wrong();

  /**
   * The liveness check: returns what has not converged long after the last fault and the last
   * write. It is empty if all nodes have the same data and one is writable.
   */
  Optional<String> unsettled(Memory memory);

  /** Models a user who follows the hint of a wait, after the last fault. */
  default void help(Decision.WaitFor awaited) {}

  /**
   * Returns the names of plugin-specific events in addition to process and network faults, such as
   * a user who changes the spec.
   */
  default List<String> incidents() {
    return List.of();
  }

  /** Applies one of the {@link #incidents()} to a node. */
  default void happen(String incident, String node) {}
}
