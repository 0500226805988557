package io.upm.acceptance.node.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.postgresql.PGConnection;
import org.postgresql.replication.PGReplicationStream;

/**
 * Starts clients that can delay a PostgreSQL failover or switchover. Each method returns once the
 * servers show the client's effect. The clients stay until the fault ends or a server ends them.
 */
record PostgresLoad(FaultStage stage) {
  /** The set's {@code spec.parameters}. */
  static final String PARAMETERS = "{max_standby_streaming_delay: '-1', wal_level: logical}";

  private static final String SLOT = "stalled";

  /** Runs a long query on each standby, and alters its table on the primary. */
  void blockReplayOnStandbys() throws SQLException {
    String table = "report_" + System.currentTimeMillis();
    Connection primary = connect(stage.set().source());
    execute(primary, "CREATE TABLE %s AS SELECT 1 AS a".formatted(table));
    for (String standby : stage.replicaNames()) {
      awaitRow(standby, "SELECT WHERE current_setting('max_standby_streaming_delay') = '-1'");
      awaitRow(standby, "SELECT FROM " + table);
      Connection report = connect(standby);
      // Without this, the query would outlive its client and block the next round.
      execute(report, "SET client_connection_check_interval = '1s'");
      inBackground(() -> execute(report, "SELECT pg_sleep(600) FROM " + table));
      awaitRow(standby, "SELECT FROM pg_locks WHERE relation = '%s'::regclass".formatted(table));
    }
    execute(primary, "ALTER TABLE %s ADD b int".formatted(table));
    // These rows are acknowledged, and no standby has replayed them.
    stage.awaitRows(40);
    for (String standby : stage.replicaNames()) {
      awaitRow(
          standby,
          """
          SELECT FROM pg_stat_activity WHERE backend_type = 'startup' AND wait_event_type = 'Lock'
            AND pg_last_wal_replay_lsn() < pg_last_wal_receive_lsn()
          """);
    }
    stage.remark("replay waits for a lock on " + stage.replicaNames());
  }

  /** Connects a logical replication client that answers keepalives but confirms no new changes. */
  void stallLogicalReader() throws SQLException {
    String primary = stage.set().source();
    Connection connection =
        connect(
            primary,
            Map.of(
                "replication",
                "database",
                "assumeMinServerVersion",
                "15",
                "preferQueryMode",
                "simple"));
    execute(
        connection, "CREATE_REPLICATION_SLOT %s TEMPORARY LOGICAL test_decoding".formatted(SLOT));
    PGReplicationStream stream =
        connection
            .unwrap(PGConnection.class)
            .getReplicationAPI()
            .replicationStream()
            .logical()
            .withSlotName(SLOT)
            .withStatusInterval(1, TimeUnit.SECONDS)
            .withAutomaticFlush(false)
            .start();
    // The server doesn't wait for the flush position of a client that has never reported one.
    stream.read();
    stream.setFlushedLSN(stream.getLastReceiveLSN());
    stream.forceUpdateStatus();
    FutureTask<Boolean> reader = inBackground(() -> discardChanges(stream));
    stage.awaitRows(40);
    awaitRow(
        primary,
        """
        SELECT FROM pg_stat_replication JOIN pg_replication_slots ON pid = active_pid
        WHERE slot_name = '%s' AND state = 'streaming' AND write_lsn - flush_lsn > 4096
        """
            .formatted(SLOT));
    assertThat(reader.isDone()).as("the logical reader has ended").isFalse();
    stage.remark("a logical reader of %s has unconfirmed changes".formatted(primary));
  }

  private static boolean discardChanges(PGReplicationStream stream) throws SQLException {
    while (!stream.isClosed()) {
      stream.read();
    }
    return true;
  }

  private void awaitRow(String unit, String query) throws SQLException {
    try (Connection connection = connect(unit);
        var statement = connection.createStatement()) {
      Awaitility.await("%s returns a row for %s".formatted(unit, query))
          .atMost(Duration.ofSeconds(30))
          .pollDelay(Duration.ZERO)
          .ignoreExceptionsInstanceOf(SQLException.class)
          .until(() -> statement.executeQuery(query).next());
    }
  }

  private Connection connect(String unit) throws SQLException {
    return connect(unit, Map.of());
  }

  private Connection connect(String unit, Map<String, String> options) throws SQLException {
    var properties = new Properties();
    options.forEach(properties::setProperty);
    properties.setProperty("user", "postgres");
    properties.setProperty("password", Replicated.ADMIN_PASSWORD);
    Connection connection =
        DriverManager.getConnection(
            "jdbc:postgresql://%s:%d/postgres"
                .formatted(stage.cluster().podAddress(unit), PostgresLedger.PORT),
            properties);
    stage.afterFault(() -> connection.abort(Runnable::run));
    return connection;
  }

  private static boolean execute(Connection connection, String sql) throws SQLException {
    try (var statement = connection.createStatement()) {
      return statement.execute(sql);
    }
  }

  private static FutureTask<Boolean> inBackground(Callable<Boolean> client) {
    var task = new FutureTask<>(client);
    Thread.ofVirtual().name("load").start(task);
    return task;
  }
}
