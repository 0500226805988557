package io.upm.hub.workflows.run;

import io.upm.hub.api.Caller;
import java.util.Optional;
import java.util.function.ToLongFunction;
import org.jdbi.v3.core.Handle;

/**
 * Plans and carries out workflows. Each run belongs to one ticket, and has its number. The caller
 * checks permissions and writes the audit entry of a start, a cancellation and a retry.
 */
public interface Runs {
  /**
   * Runs the workflow's first checks, and previews its changes with the requester's rights.
   *
   * @throws io.upm.hub.api.ApiProblem if a parameter is invalid, or a check or a dry run fails
   */
  RunPlan plan(RunRequest request);

  /**
   * Stores a run and starts it.
   *
   * @param insertTicket runs in the same transaction, and returns the ticket's number
   * @return that number
   */
  long start(RunRequest request, RunPlan plan, ToLongFunction<Handle> insertTicket);

  Optional<RunView> find(long ticket);

  /** Has the run check again at once what it is waiting for. */
  void wake(long ticket);

  /**
   * @throws io.upm.hub.api.ApiProblem with the reason {@code CONFLICT} if the run has ended
   */
  void cancel(long ticket, Caller by);

  /**
   * Continues a failed run at the step that failed. Its approval and window are checked again.
   *
   * @throws io.upm.hub.api.ApiProblem with the reason {@code CONFLICT} unless the run has failed
   */
  void retry(long ticket, Caller by);
}
