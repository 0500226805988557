package io.upm.plugin.postgresql.replication;

import java.util.Collection;
import java.util.Map;
import java.util.Set;

/**
 * What one server said.
 *
 * @param life tells its process from any other
 * @param system identifier of its data, which copies share
 * @param restore tells the restore that its data come from, which keeps that identifier; empty for
 *     none
 * @param epoch of the last step that it took; it refuses those of earlier ones
 * @param standing what is known of its data: see {@link StandbyStart#STANDING}
 * @param slots UPM's replication slots, by name
 */
record PostgresState(
    String life,
    String system,
    String restore,
    long epoch,
    String standing,
    WalTrail wal,
    Intake intake,
    Commits commits,
    Map<String, Slot> slots,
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
   */
  record Intake(Flow flow, String upstream, String held) {}

  /**
   * @param awaited {@code synchronous_standby_names}
   * @param durable whether commits wait until those have them on disk
   * @param lags seconds that each standby that streams is behind, by application name
   * @param current those that have all that was written when the server was read
   */
  record Commits(String awaited, boolean durable, Map<String, Long> lags, Set<String> current) {}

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
}
