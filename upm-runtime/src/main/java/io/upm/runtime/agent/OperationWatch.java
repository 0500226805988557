package io.upm.runtime.agent;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Watches an operation until it ends or the connection breaks. */
public interface OperationWatch extends AutoCloseable {
  /** Returns the current state. It is the same object as before if nothing has changed. */
  State state();

  /** Asks the agent to cancel the operation. The outcome appears in the state. */
  void cancel();

  /** Stops watching. The operation continues. */
  @Override
  void close();

  /** The phase of an operation. */
  enum Phase {
    RUNNING,
    SUCCEEDED,
    FAILED,
    CANCELLED
  }

  /** Why the watch has stopped. */
  enum StopReason {
    /** It is still watching, or the operation has ended. */
    NONE,
    /** The agent cannot start the operation now, but may later. */
    DEFERRED,
    /** The agent will never start the operation. */
    REFUSED,
    /** The agent does not know the operation. */
    UNKNOWN,
    /** The connection broke. */
    BROKEN
  }

  /**
   * The state of a watch.
   *
   * @param report the agent's last report; empty before the first
   * @param end why the watch has stopped
   * @param problem one sentence for the user; empty if there is no problem
   */
  record State(Optional<Report> report, StopReason end, String problem) {}

  /**
   * An agent's report of an operation.
   *
   * @param plugin version of the plugin that runs it
   * @param done completed bytes or items
   * @param total 0 if it is unknown
   * @param beganMillis since the epoch
   * @param endedMillis since the epoch; 0 while it runs
   */
  record Report(
      Phase phase,
      String plugin,
      String message,
      long done,
      long total,
      Map<String, String> values,
      List<String> log,
      long beganMillis,
      long endedMillis,
      boolean retryable) {
    public Report {
      values = Map.copyOf(values);
      log = List.copyOf(log);
    }
  }
}
