package io.upm.plugin.kit.quorum;

/**
 * A member of a quorum, as the leader lists it and as it was observed.
 *
 * @param name the identifier in the desired membership, such as its name or address
 * @param votes whether it counts towards a majority; a learner doesn't
 * @param presence its observed state
 */
public record Seat(String name, boolean votes, Presence presence) {
  /** The observed state of a member. */
  public enum Presence {
    /** In sync: it is the leader, or a follower that has caught up. */
    IN_STEP,
    /** Unavailable: it is unreachable or lagging. */
    AWAY,
    /** It has lost its data, including what it had acknowledged, and must rejoin. */
    EMPTIED
  }

  boolean isInSync() {
    return presence == Presence.IN_STEP;
  }
}
