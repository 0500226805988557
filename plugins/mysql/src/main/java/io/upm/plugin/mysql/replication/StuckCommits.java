package io.upm.plugin.mysql.replication;

import io.upm.plugin.kit.topology.GuardedStep;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.client.MysqlServerState;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.client.PartialTransaction;
import io.upm.plugin.mysql.replication.MysqlSituation.ReachableServer;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Step;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Detects and releases commits that wait for an acknowledgement although a replica has them.
 *
 * <p>A replica never acknowledges what it received before it became an in-sync replica. The
 * acknowledgement of a later commit covers that too, but a log rotation waits for the pending
 * commit and blocks all later ones. The way out needs no write: a source takes the file position at
 * which a semi-sync replica connects as its acknowledgement. So the replica reconnects once at the
 * position that it has applied, and only commits that it really has are released.
 */
final class StuckCommits {
  static final String PROBLEM =
      "its commits are blocked: a replica has received them without acknowledging them, and reconnects once it has applied them";

  private static final String LONG_WAIT =
      "SELECT id FROM information_schema.processlist WHERE state LIKE 'Waiting for semi-sync ACK%' AND time >= 5";
  private static final Pattern BEFORE_UUID =
      Pattern.compile("(?=[0-9a-f]{8}-(?:[0-9a-f]{4}-){3}[0-9a-f]{12})");
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
  private static final int CONNECT_POLLS = 50;

  private StuckCommits() {}

  static MysqlObservation.CommitWait readWait(MysqlSession session, MysqlServerState state)
      throws SQLException {
    return new MysqlObservation.CommitWait(
        readPending(session, state), !session.rows(LONG_WAIT).isEmpty());
  }

  /**
   * Returns the server's own commits that have a GTID and aren't executed yet. It accepts a replica
   * that has them.
   */
  static GtidSet readPending(MysqlSession session, MysqlServerState state) throws SQLException {
    return parseOwned(session.global("gtid_owned"), state.identity().uuid());
  }

  /**
   * Returns one server's GTIDs in {@code gtid_owned}. Its groups are {@code
   * UUID[:TAG]:NUMBER#THREAD:NUMBER#THREAD}, and nothing separates a thread's id from the next
   * UUID.
   */
  static GtidSet parseOwned(String owned, String uuid) {
    return BEFORE_UUID
        .splitAsStream(owned)
        .filter(group -> group.startsWith(uuid))
        .map(group -> GtidSet.parse(group.replaceAll("#\\d+", "")))
        .reduce(GtidSet.EMPTY, GtidSet::plus);
  }

  /**
   * Returns the in-sync replicas that have the waiting commits, if they are enough to release them.
   */
  static List<ReachableServer> holders(MysqlSituation situation, ReachableServer source) {
    if (!situation.observation().commitWaitOn(source.name()).isLong()) {
      return List.of();
    }
    List<ReachableServer> holders =
        situation.others(source).stream()
            .filter(replica -> replica.belongs() && replica.state().semiSync().replicaActive())
            .filter(replica -> ReplicaHealth.of(situation, source, replica).isConfigured())
            .filter(replica -> ReplicaHealth.of(situation, source, replica).blocker().isEmpty())
            .filter(replica -> !source.executed().contains(replica.state().received()))
            .toList();
    return holders.size() >= source.state().semiSync().requiredAcks() ? holders : List.of();
  }

  static Optional<Decision> next(MysqlSituation situation, ReachableServer source) {
    List<ReachableServer> applied =
        holders(situation, source).stream()
            .filter(replica -> replica.executed().contains(replica.state().received()))
            .toList();
    if (applied.isEmpty()) {
      return Optional.empty();
    }
    // A commit may need several acknowledgements, and the source doesn't show whose it has.
    ReachableServer replica =
        applied.get(Math.floorMod(situation.observation().at().toEpochMilli(), applied.size()));
    return Optional.of(
        new Decision.Perform(
            MysqlSteps.acknowledgeApplied(
                replica,
                source,
                "commits on %s wait for an acknowledgement, although %s has applied them"
                    .formatted(source.name(), replica.name()))));
  }

  /**
   * Reconnects a replica at its applier's file position. The caller then returns it to
   * auto-positioning, which {@link ReplicaHealth} does too if the step is interrupted.
   */
  static void reconnectAtAppliedPosition(MysqlSession session, Step step) throws SQLException {
    // The change discards the relay log, which may have acknowledged commits.
    if (!MysqlChanges.drainRelayLog(session)) {
      session.run("START REPLICA IO_THREAD");
      throw GuardedStep.changed(step, "it has received transactions that it has not applied yet");
    }
    PartialTransaction.stopReplica(session);
    session.run("CHANGE REPLICATION SOURCE TO SOURCE_AUTO_POSITION = 0");
    session.run("START REPLICA");
    for (int poll = 0; poll < CONNECT_POLLS && !hasRequestedEvents(session); poll++) {
      session.pause(POLL_INTERVAL);
    }
  }

  private static boolean hasRequestedEvents(MysqlSession session) throws SQLException {
    return session.rows("SHOW REPLICA STATUS").stream()
        .anyMatch(
            channel -> channel.getOrDefault("replica_io_state", "").endsWith("to send event"));
  }
}
