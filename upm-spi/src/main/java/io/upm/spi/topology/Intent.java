package io.upm.spi.topology;

import java.time.Instant;
import java.util.Map;
import java.util.Objects;

/**
 * Something that takes several steps, written to status before the first of them. Each next step
 * follows from it and from a fresh observation, so a runtime killed anywhere goes on or rolls back.
 *
 * @param kind such as {@code switchover}
 * @param target name of the node it is about
 * @param epoch epoch that it works at
 * @param began when it was written
 * @param deadline when it is abandoned and writes are restored
 * @param notes what was learned on the way, such as the GTID set of the stopped source; no secrets.
 *     Those of an intent that raises the epoch are kept for users, with its steps and their reasons
 */
public record Intent(
    String kind,
    String target,
    long epoch,
    Instant began,
    Instant deadline,
    Map<String, String> notes) {
  /** Note in one sentence what may be lost; told where users look for what happened. */
  public static final String LOSS = "loss";

  /**
   * Note the node that is expected to take writes next, if it has to wait for that and refuses them
   * meanwhile. While no node is seen to take writes, clients are led to it. It may be the source:
   * then the intent counts as done, not as abandoned, when that takes writes again.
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
