package io.upm.hub.workflows.run;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.hub.api.HubJson;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** What came of one task of a run. */
sealed interface RunOutcome {
  /**
   * The current step has ended.
   *
   * @param result what later steps can refer to
   */
  record Done(String message, ObjectNode result) implements RunOutcome {
    Done(String message) {
      this(message, HubJson.object());
    }
  }

  /** The step is to be checked again soon. */
  record Waiting(String message) implements RunOutcome {}

  record Sleeping(Instant until) implements RunOutcome {}

  /** A cluster or its runtime doesn't answer. */
  record Unavailable(String message) implements RunOutcome {}

  /** The ticket doesn't let the run go on. */
  record Held(RunSupervisor.Verdict verdict) implements RunOutcome {}

  /**
   * The run may change its targets.
   *
   * @param results those of the first checks, if they have run again
   */
  record Cleared(ObjectNode results, Map<String, String> uids) implements RunOutcome {}

  record PlanChanged(RunPlan plan) implements RunOutcome {}

  /**
   * The step has writes to send.
   *
   * @param results those of the first checks, if they have run again
   */
  record Journaled(WriteJournal journal, ObjectNode results) implements RunOutcome {
    Journaled(WriteJournal journal) {
      this(journal, HubJson.object());
    }
  }

  /** No write of the journal has happened, and none will. */
  record Discarded() implements RunOutcome {}

  /**
   * @param redo the step at which a retry starts; empty for the current one
   */
  record Failed(String message, String redo) implements RunOutcome {
    Failed(String message) {
      this(message, "");
    }
  }

  /** The journal's next write has not happened, and can't. */
  record Refused(String message) implements RunOutcome {}

  /**
   * @param notes what was done about an operation that was running
   */
  record Cancelled(List<String> notes) implements RunOutcome {}

  /** The stored run can't be trusted or read, so it ends for good. */
  record Abandoned(String message) implements RunOutcome {}
}
