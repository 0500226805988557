package io.upm.plugin.kit.quorum;

/**
 * One membership change of a quorum, as {@link Roster#next} chooses it. Names are {@link Seat}
 * names.
 */
public sealed interface MemberChange {
  /** Adds a member as a learner, which replicates the data and doesn't vote. */
  record Add(String name) implements MemberChange {}

  /** Promotes a learner that has caught up to a voter. */
  record Promote(String name) implements MemberChange {}

  /** Removes a member, which is never the leader. */
  record Remove(String name) implements MemberChange {}

  /** Transfers leadership. The other members form a majority without the leader. */
  record HandOver(String from, String to) implements MemberChange {}

  /**
   * No change is possible now. {@code what} is the awaited state, printed after "waiting until".
   */
  record Await(String what) implements MemberChange {}
}
