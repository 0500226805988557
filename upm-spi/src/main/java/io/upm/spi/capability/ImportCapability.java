package io.upm.spi.capability;

import io.upm.spi.action.ActionContext;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The import from a server outside UPM, with {@code upm import}. The kit's {@code ImportActions}
 * implements it.
 *
 * <p>All state is in the two servers, so each step can be repeated after a crash has interrupted
 * it. Clients must never be able to write to both: the imported data stay closed to them until the
 * source refuses writes, and all its changes are applied.
 *
 * <p>A cutover ends with removing the import's state from the target. A later {@link #cutOver} may
 * therefore be refused with an exception of kind USER, and must change neither server.
 */
public non-sealed interface ImportCapability extends Capability {

  /**
   * The result of a check. Each text is one line of complete sentences.
   *
   * @param summary what would be imported
   * @param blockers why the import can't start
   * @param omissions what it would leave behind
   */
  record Findings(String summary, List<String> blockers, List<String> omissions) {
    public Findings {
      blockers = List.copyOf(blockers);
      omissions = List.copyOf(omissions);
    }
  }

  /**
   * Both servers have the same data.
   *
   * @param totals how many of each thing were compared, such as {@code rows}
   */
  record Match(String message, Map<String, Long> totals) {
    public Match {
      totals = Map.copyOf(totals);
    }
  }

  /**
   * The target has taken over.
   *
   * @param match the last comparison, with the message for the user
   * @param pause how long neither server accepted writes; empty if an earlier call has cut over
   * @param unfence the statement that makes the source writable again
   */
  record Cutover(Match match, Optional<Duration> pause, String unfence) {}

  /** Finds what prevents the import, and what it would leave behind. Changes nothing. */
  Findings check(ImportParameters source, ActionContext context);

  /** Starts to copy and to follow. If that fails, it leaves both servers as they were. */
  ImportStatus start(ImportParameters source, ActionContext context);

  /** Reports the progress, and resumes replication if a restart has stopped it. */
  ImportStatus status(ImportParameters source, ActionContext context);

  /** Compares all data with the source, and throws an exception of kind USER if they differ. */
  Match compare(ImportParameters source, ActionContext context);

  /** Compares, makes the source read-only, applies its last changes, and opens the target. */
  Cutover cutOver(ImportParameters source, ActionContext context);

  /**
   * Removes the imported data, and the import's objects on both servers.
   *
   * @return whether the target had data of this import
   */
  boolean abort(ImportParameters source, ActionContext context);

  /**
   * Like {@link #abort}, for a source that is gone.
   *
   * @return the statement that cleans up the source; empty if nothing is left there
   */
  String abortOnTarget(ImportParameters source, ActionContext context);

  @Override
  default Kind kind() {
    return Kind.IMPORT;
  }
}
