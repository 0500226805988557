package io.upm.plugin.mysql.client;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * A transaction that a replica had only partly received when its receiver stopped. It is in no GTID
 * set and was never acknowledged, but the parallel applier has begun it, and {@code STOP REPLICA}
 * waits 60 s for the rest ({@code sql_slave_killed} in the server's {@code rpl_replica.cc}). A
 * {@code KILL} of the applier's coordinator rolls it back at once, but only before {@code STOP
 * REPLICA} is run.
 *
 * <p>That {@code KILL} needs {@code SYSTEM_USER}, which the replication account of a UnitSet lacks.
 * So the agent does it as the administrator, and the runtime waits for that.
 */
public final class PartialTransaction {
  /** The applier's error after it was killed: {@code ER_MTA_INCONSISTENT_DATA}. */
  public static final int APPLIER_KILLED = 1756;

  private static final String BEGUN =
      "SELECT CONCAT(queueing_transaction, @@global.gtid_owned) AS gtid"
          + " FROM performance_schema.replication_connection_status WHERE channel_name = ''";

  /** The agent probes at least once a second. */
  private static final Duration WAIT_FOR_AGENT = Duration.ofSeconds(3);

  private static final Duration POLL = Duration.ofMillis(50);

  private PartialTransaction() {}

  /** Whether a replica that has applied all complete transactions has begun another one. */
  public static boolean exists(MysqlSession session) throws SQLException {
    return session.row(BEGUN).filter(row -> !row.getOrDefault("gtid", "").isEmpty()).isPresent();
  }

  /** Runs {@code STOP REPLICA} without waiting for the rest of a partial transaction. */
  public static void stopReplica(MysqlSession session) throws SQLException {
    long deadline = System.nanoTime() + WAIT_FOR_AGENT.toNanos();
    while (System.nanoTime() - deadline < 0 && killBlockedApplier(session)) {
      session.pause(POLL);
    }
    session.run("STOP REPLICA");
  }

  /**
   * Kills the applier if it waits for the rest of a transaction that the stopped receiver won't
   * fetch, and if this account may kill it.
   *
   * @return whether the applier was in that state
   */
  public static boolean killBlockedApplier(MysqlSession session) throws SQLException {
    // Read before the check, so that an applier which somebody starts meanwhile isn't hit.
    OptionalLong coordinator = coordinator(session);
    if (coordinator.isEmpty() || !blocksApplier(session)) {
      return false;
    }
    MysqlClients.kill(session, coordinator.getAsLong());
    return true;
  }

  private static boolean blocksApplier(MysqlSession session) throws SQLException {
    List<Map<String, String>> channels = session.rows("SHOW REPLICA STATUS");
    if (channels.size() != 1) {
      return false;
    }
    Map<String, String> channel = channels.getFirst();
    return "No".equals(channel.get("replica_io_running"))
        && "Yes".equals(channel.get("replica_sql_running"))
        && session
            .executed()
            .contains(GtidSet.parse(channel.getOrDefault("retrieved_gtid_set", "")))
        && exists(session);
  }

  /** With the receiver stopped, it is the oldest replication thread: it has started the workers. */
  private static OptionalLong coordinator(MysqlSession session) throws SQLException {
    return session.rows("SHOW PROCESSLIST").stream()
        .filter(row -> "system user".equals(row.get("user")))
        .mapToLong(row -> Long.parseLong(row.getOrDefault("id", "0")))
        .min();
  }
}
