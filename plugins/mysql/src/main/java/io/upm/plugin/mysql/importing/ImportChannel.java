package io.upm.plugin.mysql.importing;

import io.upm.plugin.kit.client.SqlSession;
import io.upm.plugin.kit.importing.ImportSource;
import io.upm.plugin.kit.importing.WritePause;
import io.upm.plugin.mysql.client.MysqlFailure;
import io.upm.plugin.mysql.dump.SourcePosition;
import io.upm.spi.PluginException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The import's named replication channel on the target. Topologies manage only the default channel.
 *
 * <p>It uses file positions even if the source has GTIDs, so the target needs none of the source's
 * earlier history in {@code gtid_purged}. The server stores neither its filter nor its password, so
 * after a restart it runs again only through {@link #start}.
 */
record ImportChannel(MysqlImportServers servers, SqlSession target) {

  /** Matches the failure of DDL for a routine, and captures the routine's database. */
  private static final Pattern MISSING_DATABASE =
      Pattern.compile(
          "(?s)[^;]*; Error '(?:Unknown database '([^']+)'|(?:PROCEDURE|FUNCTION) ([^.]+)\\.\\S+ does not exist)' on query.*");

  void create(SourcePosition position, String gtidMode) throws SQLException {
    ImportSource source = servers.source();
    boolean verifies = source.tls() == ImportSource.Tls.VERIFY;
    target.run(
        "CHANGE REPLICATION SOURCE TO SOURCE_HOST = ?, SOURCE_PORT = ?, SOURCE_LOG_FILE = ?, SOURCE_LOG_POS = ?, SOURCE_AUTO_POSITION = 0,"
            + " SOURCE_SSL = ?, SOURCE_SSL_VERIFY_SERVER_CERT = ?, SOURCE_SSL_CA = ?, GET_SOURCE_PUBLIC_KEY = 1, SOURCE_CONNECT_RETRY = 5,"
            + " SOURCE_RETRY_COUNT = 86400, REQUIRE_TABLE_PRIMARY_KEY_CHECK = OFF, ASSIGN_GTIDS_TO_ANONYMOUS_TRANSACTIONS = "
            + (gtidMode.equals("ON") ? "OFF" : "LOCAL")
            + forChannel(),
        source.host(),
        source.port(),
        position.file(),
        position.offset(),
        source.tls() == ImportSource.Tls.DISABLE ? 0 : 1,
        verifies ? 1 : 0,
        verifies ? servers.file(".crt").toString() : "");
  }

  /** The filter also keeps the source's account statements away from the target's accounts. */
  void start(ImportedDatabases databases) throws SQLException {
    stop();
    String patterns =
        databases.names().stream()
            .map(name -> "'" + name.replace("_", "\\_") + ".%'")
            .collect(Collectors.joining(", "));
    target.run(
        "CHANGE REPLICATION FILTER REPLICATE_WILD_DO_TABLE = (" + patterns + ")" + forChannel());
    try {
      target.run(
          "START REPLICA USER = ? PASSWORD = ?" + forChannel(),
          servers.source().user(),
          servers.source().password().reveal());
    } catch (SQLException e) {
      throw PluginException.retryable(
          "Replication can't be started: %s.".formatted(MysqlFailure.describeWithoutServerText(e)),
          null);
    }
  }

  /**
   * Skips a failed statement about a database that isn't imported. The filter is for tables, so it
   * lets the DDL of routines and events through. A filter for databases would drop DDL with
   * qualified names.
   *
   * @return whether it skipped one; the channel must then be started
   */
  boolean skipForeignStatement(ImportedDatabases databases) throws SQLException {
    for (Map<String, String> worker :
        target.rows(
            "SELECT last_error_message AS error, applying_transaction AS gtid FROM performance_schema.replication_applier_status_by_worker WHERE channel_name = ?",
            servers.name())) {
      Matcher error = MISSING_DATABASE.matcher(worker.getOrDefault("error", ""));
      if (error.matches()
          && !databases
              .names()
              .contains(Objects.requireNonNullElse(error.group(1), error.group(2)))) {
        stop();
        skip(worker.getOrDefault("gtid", ""));
        return true;
      }
    }
    return false;
  }

  private void skip(String gtid) throws SQLException {
    boolean assignsGtids =
        !target
            .rows(
                "SELECT 1 FROM mysql.slave_relay_log_info WHERE channel_name = ? AND assign_gtids_to_anonymous_transactions_type <> 'OFF'",
                servers.name())
            .isEmpty();
    if (assignsGtids) {
      target.run("SET GLOBAL sql_replica_skip_counter = 1");
      return;
    }
    target.run("SET gtid_next = ?", gtid);
    target.run("BEGIN");
    target.run("COMMIT");
    target.run("SET gtid_next = AUTOMATIC");
  }

  void stop() throws SQLException {
    target.run("STOP REPLICA" + forChannel());
  }

  /** Returns its row of {@code SHOW REPLICA STATUS}, or empty if it doesn't exist. */
  Optional<Map<String, String>> status() throws SQLException {
    return target.rows("SHOW REPLICA STATUS").stream()
        .filter(row -> servers.name().equals(row.get("channel_name")))
        .findFirst();
  }

  static boolean isRunning(Map<String, String> status) {
    return "Yes".equals(status.get("replica_io_running"))
        && "Yes".equals(status.get("replica_sql_running"));
  }

  /** Returns whether everything before the position is applied within the timeout. */
  boolean awaitApplied(SourcePosition position, Duration timeout) throws SQLException {
    // A timeout of 0 would mean none.
    double seconds = Math.max(1, timeout.toMillis()) / 1000.0;
    String result =
        target
            .rows(
                "SELECT SOURCE_POS_WAIT(?, ?, ?, ?) AS events",
                position.file(),
                position.offset(),
                seconds,
                servers.name())
            .getFirst()
            .getOrDefault("events", "");
    return result.matches("\\d+");
  }

  /** Keeps a step from holding up writers while the target works off a backlog. */
  void awaitSmallLag(SqlSession source) throws SQLException {
    long deadline = System.nanoTime() + Duration.ofMinutes(1).toNanos();
    while (!awaitApplied(SourcePosition.current(source), Duration.ofSeconds(1))) {
      if (System.nanoTime() - deadline >= 0) {
        throw PluginException.user(
            "The target has been more than a second behind the source for a minute. Try again when the lag is smaller.");
      }
      target.pause(Duration.ofMillis(100));
    }
  }

  /** Applies all that the source has committed by now, within the pause. */
  void catchUp(SqlSession source, WritePause pause) throws SQLException {
    String awaited = "the target to catch up";
    if (!awaitApplied(SourcePosition.current(source), pause.remaining(awaited))) {
      throw pause.exceeded(awaited);
    }
  }

  void remove() throws SQLException {
    if (status().isPresent()) {
      stop();
      target.run("RESET REPLICA ALL" + forChannel());
    }
  }

  private String forChannel() {
    return " FOR CHANNEL '" + servers.name() + "'";
  }
}
