package io.upm.hub.workflows.run;

import java.time.Instant;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/** The ticket of a run decides whether it may go on, and is notified of its progress. */
public interface RunSupervisor {
  /**
   * @param message for the user: what is awaited, or why the run ends
   * @param until when to ask again at the latest, if that is known
   */
  record Verdict(Kind kind, String message, @Nullable Instant until) {
    /** What the run does next. */
    public enum Kind {
      PROCEED,
      AWAIT_APPROVAL,
      AWAIT_WINDOW,
      REJECTED,
      EXPIRED
    }
  }

  /**
   * Decides whether the ticket's latest plan is approved, and its window is open. It only reads.
   *
   * @param stage 0 before the first change; each later step of the kind approve counts one further,
   *     and needs decisions of its own
   */
  Verdict verdict(long ticket, int stage);

  /** An emergency waits for no other run, because that run may have caused it. */
  boolean isEmergency(long ticket);

  /**
   * The plan or the stage differs from the ticket's latest, so the earlier approvals no longer
   * count.
   */
  void planChanged(Handle transaction, long ticket, int stage, RunPlan plan);

  void stateChanged(Handle transaction, long ticket, RunState state, String message);

  /** Carries out a step of the kind notify. */
  void notify(Handle transaction, long ticket, String message);
}
