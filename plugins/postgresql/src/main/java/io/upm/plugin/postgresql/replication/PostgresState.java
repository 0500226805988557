package io.upm.plugin.postgresql.replication;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The state that one server reported.
 *
 * @param runId its start time, which distinguishes this run from earlier and later ones
 * @param process its cluster_name and process id, which distinguish it from another server with the
 *     same start time
 * @param systemId the system identifier of its data, which clones share
 * @param majorVersion such as 17
 * @param restoreId identifies the restore that its data comes from, since a restore keeps the
 *     system identifier; empty if there was none
 * @param epoch the epoch of its last step; it refuses steps of earlier epochs
 * @param dataMarker what is known about its data: see {@link StandbyStart#DATA_MARKER}
 * @param slots UPM's replication slots, by name
 * @param logicalSlots its usable logical slots, ordered by name
 * @param freeSlots how many more replication slots it can have
 */
record PostgresState(
    String runId,
    String process,
    String systemId,
    int majorVersion,
    String restoreId,
    long epoch,
    String dataMarker,
    WalPosition wal,
    Recovery recovery,
    Commits commits,
    Map<String, Slot> slots,
    List<LogicalSlot> logicalSlots,
    int freeSlots,
    HotStandbyLimits limits) {

  /** How a server gets its WAL. */
  enum ReceiverState {
    /** It is a primary, and writes its own WAL. */
    PRIMARY,
    /** It has recently received a message from its upstream server. */
    STREAMING,
    /** Its WAL receiver is running, but receives nothing. */
    SILENT,
    /** It has no WAL receiver, and may have more local WAL than it has reported so far. */
    REPLAYING,
    /** It has no WAL receiver, and knows where its WAL ends. */
    STOPPED,
    /** It has no WAL receiver, and has replayed all its WAL. */
    FULLY_REPLAYED
  }

  /**
   * The state of WAL receipt and replay.
   *
   * @param delayReason why it doesn't replay the WAL that it has; empty if it does
   * @param stalled whether its replay is paused, or waits for a conflicting query
   * @param replayedAt time of the last commit or checkpoint that it has replayed, in epoch seconds
   *     of the primary's clock
   */
  record Recovery(
      ReceiverState receiverState,
      String primaryConninfo,
      String delayReason,
      boolean stalled,
      long replayedAt) {}

  /**
   * How a primary commits, and how far its standbys are.
   *
   * @param unsafeSetting the server-wide setting that keeps commits from being durable; empty if
   *     there is none
   * @param lags the lag of each streaming standby in seconds, by application name
   * @param caughtUp the standbys that have all WAL that was written when the server was read
   * @param backlogs the standbys that have WAL to replay, so that their lag may be more than is
   *     measured
   */
  record Commits(
      String synchronousStandbyNames,
      String unsafeSetting,
      Map<String, Long> lags,
      Set<String> caughtUp,
      Map<String, Backlog> backlogs) {

    /**
     * Whether a commit is on the disks of the primary and the synchronous standbys when it returns.
     */
    boolean durable() {
      return unsafeSetting.isEmpty();
    }
  }

  /**
   * When a standby connected, and when it was seen to be behind, in epoch seconds of the primary's
   * clock.
   */
  record Backlog(long connectedAt, long seenAt) {}

  /**
   * A physical replication slot.
   *
   * @param stale whether it no longer retains WAL, or retains dead rows for a standby that has left
   */
  record Slot(long restartLsn, boolean active, boolean stale) {}

  /**
   * The settings, such as {@code max_connections}, that must not be lower on a standby than on its
   * primary.
   *
   * @param raisedOnCommandLine the settings that the command line raises above their configured
   *     values
   */
  record HotStandbyLimits(Map<String, Integer> values, Set<String> raisedOnCommandLine) {
    boolean exceeds(HotStandbyLimits other, Collection<String> names) {
      return names.stream()
          .anyMatch(name -> values.getOrDefault(name, 0) > other.values.getOrDefault(name, 0));
    }
  }

  boolean is(ReceiverState receiverState) {
    return recovery.receiverState() == receiverState;
  }

  /**
   * Whether {@link WalPosition#end} is the end of all its WAL, and stays so until it receives more.
   */
  boolean hasFinalWalPosition() {
    return is(ReceiverState.STOPPED) || is(ReceiverState.FULLY_REPLAYED);
  }

  /** Whether it has WAL left to replay, and no query or setting blocks that. */
  public boolean isReplayProgressing() {
    return !is(ReceiverState.FULLY_REPLAYED)
        && !recovery().stalled()
        && recovery().delayReason().isEmpty();
  }
}
