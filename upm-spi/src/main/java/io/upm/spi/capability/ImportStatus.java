package io.upm.spi.capability;

/**
 * The state of an import.
 *
 * @param lag how far the target is behind, with its unit; empty if that is unknown
 */
public record ImportStatus(State state, String message, String lag) {

  /** The states of an import. */
  public enum State {
    /** The target has no import with this id. */
    ABSENT,
    /** The existing rows are being copied. */
    COPYING,
    /** All rows are copied, and changes are being applied. */
    FOLLOWING,
    /** Replication has stopped for a reason that may pass. */
    STALLED,
    /** The import can only be aborted. */
    BROKEN,
    /** The target has taken over. */
    COMPLETE
  }

  /** Returns a status without a lag. */
  public static ImportStatus of(State state, String message) {
    return new ImportStatus(state, message, "");
  }

  /** Returns the status of an import that applies the source's changes. */
  public static ImportStatus following(String lag) {
    return new ImportStatus(
        State.FOLLOWING,
        "All tables are copied, and changes are being applied. The lag is %s.".formatted(lag),
        lag);
  }

  /** Returns the status of an import that the target doesn't have. */
  public static ImportStatus absent() {
    return of(
        State.ABSENT,
        "The UnitSet has no unfinished import. It has failed to start, or its cutover is done.");
  }

  /** Returns the status after the cutover. */
  public static ImportStatus complete() {
    return of(State.COMPLETE, "The cutover is done, and the UnitSet accepts writes.");
  }
}
