package io.upm.hub.workflows.run;

import java.time.Instant;
import org.jdbi.v3.core.Handle;

/** Keeps the runs in a restored store from repeating what they did after its backup. */
public final class RestoredRuns {
  private RestoredRuns() {}

  /**
   * Marks all runs that could continue or be retried. The first replica that starts cancels the
   * open ones, and notifies their tickets.
   *
   * @return how many runs were open
   */
  public static int suspend(Handle handle, Instant backupTime, Instant now) {
    return RunTable.markRestored(handle, backupTime, now);
  }
}
