package io.upm.spi.topology;

import java.time.Instant;
import java.util.Map;
import java.util.Objects;

/**
 * An operation in progress that takes several steps. It is written to the status before the first
 * step. Each next step follows from it and from a fresh observation, so a runtime that was killed
 * at any point resumes the operation or rolls it back.
 *
 * @param kind such as {@code switchover}
 * @param target the name of the node that it is about
 * @param epoch the epoch at which it runs
 * @param began when it was written
 * @param deadline when it times out. The plugin then usually aborts it, unless it is past its point
 *     of no return
 * @param notes what was learned during the operation, such as the GTID set of the stopped source;
 *     no secrets. For an intent that raises the epoch, they are recorded for users, with its steps
 *     and their reasons
 */
public record Intent(
    String kind,
    String target,
    long epoch,
    Instant began,
    Instant deadline,
    Map<String, String> notes) {
  /**
   * The key of the note that says in one sentence what data may be lost. It is shown in the record
   * of the operation.
   */
  public static final String LOSS = "loss";

  /**
   * The key of the note with the node that is expected to become the primary, if it has to wait for
   * that and refuses writes until then. While no node is observed as writable, clients are routed
   * to it. Once it is persisted as the source, clients that aren't routed to it yet wait until it
   * is writable. It may be the current source: the intent then counts as completed, not as aborted,
   * when that is writable again.
   */
  public static final String SUCCESSOR = "successor";

  public Intent {
    Objects.requireNonNull(kind, "kind");
    Objects.requireNonNull(target, "target");
    Objects.requireNonNull(began, "began");
    Objects.requireNonNull(deadline, "deadline");
    notes = Map.copyOf(notes);
  }
}
