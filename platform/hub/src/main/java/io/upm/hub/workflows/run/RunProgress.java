package io.upm.hub.workflows.run;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How far a run has got. It is stored as JSON, and has no secrets.
 *
 * @param index that of the current step; after the end, that of the last one that was current
 * @param stage how many further steps of the kind approve it has reached
 * @param cleared whether its approval, window and plan are confirmed, and it has locked its targets
 * @param begun whether it has changed a cluster, after which it is never planned again
 * @param outageSince since when a cluster that it needs is unreachable
 * @param uids those of the objects that the approved plan concerns
 * @param steps one for each step of the workflow
 */
record RunProgress(
    RunState state,
    String message,
    int attempt,
    int index,
    int stage,
    boolean cleared,
    boolean begun,
    @Nullable Instant outageSince,
    Map<String, String> uids,
    List<Step> steps,
    List<String> remains) {

  /** The values of {@code RunStep.state}. */
  enum Status {
    PENDING,
    RUNNING,
    DONE,
    SKIPPED,
    FAILED,
    CANCELLED
  }

  /**
   * @param round how often an apply was redone
   * @param redo after a failure, the step at which a retry starts; empty for this one
   */
  public record Step(
      Status status,
      String message,
      @Nullable Instant started,
      @Nullable Instant ended,
      @Nullable Instant deadline,
      int round,
      String redo) {
    static Step pending(int round) {
      return new Step(Status.PENDING, "", null, null, null, round, "");
    }

    Step startedAt(Instant now, @Nullable Instant until) {
      return new Step(Status.RUNNING, "", now, null, until, round, "");
    }

    Step withMessage(String text) {
      return new Step(status, text, started, ended, deadline, round, redo);
    }

    Step endedAs(Status result, String text, Instant now) {
      return new Step(result, text, started, now, null, round, redo);
    }

    Step withRedo(String step) {
      return new Step(status, message, started, ended, deadline, round, step);
    }
  }
}
