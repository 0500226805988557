package io.upm.plugin.mysql.client;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * Checks whether replicas currently acknowledge the server's commits.
 *
 * <p>An account statement holds the ACL cache lock while its commit waits for replicas. That lock
 * blocks all logins, including that of the replica whose acknowledgement is needed. Both then wait
 * forever, and KILL ends neither (8.0.33 and 9.7.4; "Waiting for semi-sync ACK from replica" and
 * "Waiting for acl cache lock"). So such a statement starts only right after another commit was
 * acknowledged.
 */
public final class SemiSyncCheck {
  /** This statement is written to the binary log, and holds no lock that others wait for. */
  private static final String PROBE = "FLUSH OPTIMIZER_COSTS";

  private static final String STATUS = "SHOW GLOBAL STATUS LIKE 'Rpl\\_semi\\_sync\\_source\\_%'";

  private static final String NEEDED = "rpl_semi_sync_source_wait_for_replica_count";

  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  private static final String CONSEQUENCE =
      ": changing accounts now would block all logins, including those of replicas";

  private SemiSyncCheck() {}

  /**
   * The semi-sync status of a source.
   *
   * @param active whether commits wait for replicas; if not, the other values are 0
   * @param clients the connected semi-sync replicas
   * @param needed the required acks per commit
   * @param waiting the sessions that are waiting for an ack
   * @param acknowledged the number of acknowledged commits so far
   */
  private record SemiSyncStatus(
      boolean active, long clients, long needed, long waiting, long acknowledged) {
    boolean lackReplicas() {
      return active && clients < needed;
    }
  }

  /**
   * Verifies that a commit gets acknowledged, if semi-sync is active.
   *
   * @param session a session whose timeout this changes; it is unusable if a blocker is returned
   * @param replicaTimeout how long to wait for replicas to connect
   * @return why accounts can't be changed now; empty if they can
   */
  public static Optional<String> findBlocker(MysqlSession session, Duration replicaTimeout)
      throws SQLException {
    session.within(replicaTimeout.plus(TIMEOUT));
    long deadline = System.nanoTime() + replicaTimeout.toNanos();
    SemiSyncStatus status = read(session);
    while (status.lackReplicas() && System.nanoTime() < deadline) {
      session.pause(POLL_INTERVAL);
      status = read(session);
    }
    if (status.lackReplicas()) {
      return Optional.of(
          "a commit waits for %d replicas, and %d are connected"
                  .formatted(status.needed(), status.clients())
              + CONSEQUENCE);
    }
    if (!status.active() || awaitAcknowledgedCommit(session, status)) {
      return Optional.empty();
    }
    return Optional.of(
        "no replica has acknowledged a commit within %d s".formatted(TIMEOUT.toSeconds())
            + CONSEQUENCE);
  }

  /** Whether commits are waiting for replicas that aren't connected. */
  public static boolean commitsAreBlocked(MysqlSession session) throws SQLException {
    SemiSyncStatus status = read(session);
    return status.lackReplicas() && status.waiting() > 0;
  }

  /** Issues another commit if some are pending, because its acknowledgement releases them too. */
  public static void releasePendingCommits(MysqlSession session) throws SQLException {
    if (read(session).waiting() > 0) {
      try {
        session.run(PROBE);
      } catch (SQLException e) {
        // It waits like the others for one more replica, which will trigger another such commit.
      }
    }
  }

  private static boolean awaitAcknowledgedCommit(MysqlSession session, SemiSyncStatus before)
      throws SQLException {
    session.within(TIMEOUT);
    try {
      if (before.waiting() == 0) {
        session.run(PROBE);
        return true;
      }
      // A pending commit shows the same, and each of our own would block another session.
      SemiSyncStatus now = read(session);
      while (now.active() && now.acknowledged() == before.acknowledged()) {
        session.pause(POLL_INTERVAL);
        now = read(session);
      }
      return true;
    } catch (SQLException e) {
      if (MysqlFailure.isTimeout(e)) {
        return false;
      }
      throw e;
    }
  }

  private static SemiSyncStatus read(MysqlSession session) throws SQLException {
    Map<String, String> status = session.pairs(STATUS);
    if (!status.getOrDefault("rpl_semi_sync_source_status", "OFF").equals("ON")) {
      return new SemiSyncStatus(false, 0, 0, 0, 0);
    }
    return new SemiSyncStatus(
        true,
        number(status, "rpl_semi_sync_source_clients"),
        Long.parseLong(session.global(NEEDED)),
        number(status, "rpl_semi_sync_source_wait_sessions"),
        number(status, "rpl_semi_sync_source_yes_tx"));
  }

  private static long number(Map<String, String> status, String name) {
    return Long.parseLong(status.getOrDefault(name, "0"));
  }
}
