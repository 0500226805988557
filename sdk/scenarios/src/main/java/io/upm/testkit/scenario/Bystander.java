package io.upm.testkit.scenario;

import java.util.Set;

/**
 * Another client of the database during a walk, such as a report, a worker or a CDC reader. It
 * works on its own threads, and reconnects after errors. The walk calls its methods from one
 * thread.
 */
public interface Bystander extends AutoCloseable {
  /** Is called while the set is healthy, right before a step. */
  default void beforeStep(Step step) throws Exception {}

  /**
   * Returns whether the text of {@code upm status} says that an operation waits for this client.
   * The walk then calls {@link #resume}, as a user would.
   */
  default boolean isNamedAsObstacle(String status) {
    return false;
  }

  /** Runs a consumer again that has stopped for this step. It may be running already. */
  default void resume() {}

  /**
   * Fails unless this client works again, and the step has done it no harm. The walk repeats the
   * call until it passes, unless it throws a {@link io.upm.testkit.DataSafetyError}.
   */
  void verify(Outcome outcome) throws Exception;

  /** Returns a sentence for the walk's output, with what this client has done so far. */
  String summary();

  @Override
  void close();

  /** What a step does, as far as clients are concerned. */
  enum Trait {
    /** A Pod is killed. A step without this trait is planned work. */
    CRASH,
    BACKUP,
    /** Every unit gets an empty volume, one after the other. */
    NEW_VOLUMES,
    /** A consumer should stop until {@link #resume}, and keep its position. */
    STOPPED_CONSUMERS,
    /** The user stops the set or a unit, so too few units may be left to accept writes. */
    STOPPED_UNITS
  }

  /** Describes a step of the walk. */
  record Step(Set<Trait> traits) {
    public boolean has(Trait trait) {
      return traits.contains(trait);
    }
  }

  /**
   * Describes a step that has ended.
   *
   * @param acknowledged the ids that the walk's writer has written so far
   * @param failoverRecords the JSON of the FailoverRecords that the step has added
   */
  record Outcome(Step step, Set<Long> acknowledged, String failoverRecords) {}

  /** Starts a bystander on a healthy set, to which the walk's writer has written. */
  @FunctionalInterface
  interface Starter {
    Bystander start(ScenarioSet set) throws Exception;
  }
}
