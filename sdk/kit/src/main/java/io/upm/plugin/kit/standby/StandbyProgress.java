package io.upm.plugin.kit.standby;

import java.time.Instant;

/**
 * How far a unit has followed its source.
 *
 * @param rank orders the positions of a set's units; not negative
 * @param dataUntil the time up to which it has every commit; the epoch if that is unknown
 * @param hasFinalPosition whether it has applied {@link Upstream#finalPosition}
 * @param problem why it doesn't follow, and what the user can do; empty if it does
 */
public record StandbyProgress(
    Phase phase,
    String position,
    long rank,
    Instant dataUntil,
    boolean hasFinalPosition,
    String problem) {
  /** What the unit is doing. */
  public enum Phase {
    /** It has logs left to apply. */
    APPLYING,
    /** It is connected to the source. */
    STREAMING,
    /** It has applied all logs that it can get now. */
    WAITING,
    /** It has commits that the source lacks, and applies nothing. */
    DIVERGED,
    /** It has every commit up to {@link Upstream#until}, and no later one. */
    AT_TARGET,
    /** It has a commit after {@link Upstream#until}, and applies nothing. */
    PAST_TARGET
  }
}
