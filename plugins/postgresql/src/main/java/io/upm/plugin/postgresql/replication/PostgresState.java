package io.upm.plugin.postgresql.replication;

import java.util.Collection;
import java.util.Map;
import java.util.Set;

/**
 * What one server said.
 *
 * @param life its start time, which tells its process from earlier and later ones
 * @param process its cluster_name and process id, which tell it from one with the same start time
 * @param system identifier of its data, which copies share
 * @param restore tells the restore that its data come from, which keeps that identifier; empty for
 *     none
 * @param epoch of the last step that it took; it refuses those of earlier ones
 * @param standing what is known of its data: see {@link StandbyStart#STANDING}
 * @param slots UPM's replication slots, by name
 * @param freeSlots how many more replication slots it can have
 */
record PostgresState(
    String life,
    String process,
    String system,
    String restore,
    long epoch,
    String standing,
    WalTrail wal,
    Intake intake,
    Commits commits,
    Map<String, Slot> slots,
    int freeSlots,
    Capacity capacity) {

  /** How a server gets its WAL. */
  enum Flow {
    /** It writes it: a primary. */
    WRITES,
    /** It has heard from the server that it follows a moment ago. */
    HEARS,
    /** Its receiver is there, and hears nothing. */
    LISTENS,
    /** It has no receiver, and may have more WAL than it has told yet. */
    REPLAYS,
    /** It has no receiver, and knows where its WAL ends. */
    RESTS,
    /** The same, and has replayed it all. */
    DRAINED
  }

  /**
   * @param upstream {@code primary_conninfo}
   * @param held why it doesn't replay what it has; empty when it does
   * @param stalled whether its replay is paused, or waits for a conflicting query
   * @param replayedAt time of the last commit or checkpoint that it has replayed, in epoch seconds
   *     of the primary's clock
   */
  record Intake(Flow flow, String upstream, String held, boolean stalled, long replayedAt) {}

  /**
   * @param awaited {@code synchronous_standby_names}
   * @param weakened the server-wide setting that keeps commits from being durable; empty for none
   * @param lags seconds that each standby that streams is behind, by application name
   * @param current those that have all that was written when the server was read
   * @param backlogs those that have WAL to replay, so that their lag may be more than is measured
   */
  record Commits(
      String awaited,
      String weakened,
      Map<String, Long> lags,
      Set<String> current,
      Map<String, Backlog> backlogs) {

    /** Whether a commit is on the disks of the primary and the awaited standbys when it returns. */
    boolean durable() {
      return weakened.isEmpty();
    }
  }

  /** When a standby connected, and when it was seen behind, in epoch seconds of the primary. */
  record Backlog(long connectedAt, long seenAt) {}

  /**
   * @param spoilt whether it keeps no WAL any more, or keeps old rows for a standby that has left
   */
  record Slot(long kept, boolean active, boolean spoilt) {}

  /**
   * The settings that a standby can't have smaller than its primary.
   *
   * @param raised those that it was started with in place of its configuration's smaller ones
   */
  record Capacity(Map<String, Integer> values, Set<String> raised) {
    boolean exceeds(Capacity other, Collection<String> names) {
      return names.stream()
          .anyMatch(name -> values.getOrDefault(name, 0) > other.values.getOrDefault(name, 0));
    }
  }

  boolean is(Flow flow) {
    return intake.flow() == flow;
  }

  /** Whether {@link WalTrail#end} is all that it has, and stays so while nobody sends more. */
  boolean rests() {
    return is(Flow.RESTS) || is(Flow.DRAINED);
  }

  /** Whether it has WAL left that no query or setting holds back. */
  public boolean isReplayingUnhindered() {
    return !is(Flow.DRAINED) && !intake().stalled() && intake().held().isEmpty();
  }
}
