package io.upm.plugin.mysql.importing;

import io.upm.plugin.kit.client.SqlSession;
import io.upm.plugin.kit.importing.ImportSource;
import io.upm.plugin.kit.importing.WritePause;
import io.upm.plugin.mysql.client.MysqlFailure;
import io.upm.plugin.mysql.dump.SourcePosition;
import io.upm.spi.PluginException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The import's named replication channel on the target. Topologies manage only the default channel.
 *
 * <p>It uses file positions even if the source has GTIDs, so the target needs none of the source's
 * earlier history in {@code gtid_purged}. The server stores neither its filter nor its password, so
 * after a restart it runs again only through {@link #start}.
 *
 * <p>Invariant: unless the user trusts the source's owners, the channel has only the privileges of
 * {@link ImportApplier}. It has more only while an UNTIL condition ends it after one checked
 * statement.
 */
record ImportChannel(MysqlImportServers servers, SqlSession target) {
  private static final int RELAY_LOG_READ_FAILURE = 13121;

  private static final Duration STATEMENT_TIMEOUT = Duration.ofMinutes(1);

  private static final Comparator<FailedStatement> LOG_ORDER =
      Comparator.comparing(
          failed -> failed.end().orElse(new SourcePosition("", 0)),
          Comparator.comparing(SourcePosition::file).thenComparing(SourcePosition::offset));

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
    // A channel keeps its account if the user trusts the owners only later.
    if (!servers.trustsOwners() || !isUnrestricted()) {
      restrictTo(databases);
    }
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

  private boolean isUnrestricted() throws SQLException {
    return !target
        .rows(
            "SELECT 1 FROM mysql.slave_relay_log_info WHERE channel_name = ? AND COALESCE(privilege_checks_username, '') = ''",
            servers.name())
        .isEmpty();
  }

  private void restrictTo(ImportedDatabases databases) throws SQLException {
    applier().restrictTo(databases);
    if (isUnrestricted()) {
      target.run(
          "CHANGE REPLICATION SOURCE TO PRIVILEGE_CHECKS_USER = "
              + applier().account()
              + forChannel());
    }
  }

  /**
   * Admits or skips the statement that has stopped the channel, and starts it again. The filter is
   * for tables, so it lets the DDL of routines and events through. A filter for databases would
   * drop DDL with qualified names.
   *
   * @return whether the channel was started
   */
  boolean passFailedStatement(SqlSession source, ImportedDatabases databases) throws SQLException {
    if (firstFailure().isEmpty()) {
      return false;
    }
    // Another worker may still fail on an earlier statement.
    target.run("STOP REPLICA SQL_THREAD" + forChannel());
    FailedStatement failed = firstFailure().orElseThrow();
    FailedStatement.Remedy remedy = failed.remedy(databases);
    if (remedy == FailedStatement.Remedy.NONE || refusedDefiner(source, databases).isPresent()) {
      return false;
    }
    if (remedy == FailedStatement.Remedy.SKIP && assignsGtids()) {
      applyAllBefore(failed);
    }
    if (remedy == FailedStatement.Remedy.ADMIT) {
      Optional<FailedStatement> again = admit(failed, databases);
      if (again.isPresent()) {
        remedy =
            again.get().isAboutAnotherDatabase(databases)
                ? FailedStatement.Remedy.SKIP
                : FailedStatement.Remedy.NONE;
      }
    }
    if (remedy == FailedStatement.Remedy.NONE) {
      return false;
    }
    if (remedy == FailedStatement.Remedy.SKIP) {
      stop();
      skip(failed.gtid());
    }
    start(databases);
    return true;
  }

  /** Returns the definer because of which the channel doesn't continue. */
  Optional<String> refusedDefiner(SqlSession source, ImportedDatabases databases)
      throws SQLException {
    if (servers.trustsOwners()) {
      return Optional.empty();
    }
    return firstFailure()
        .filter(failed -> failed.remedy(databases) == FailedStatement.Remedy.ADMIT)
        .flatMap(FailedStatement::definer)
        .filter(GainingAccounts.read(source, target)::contains);
  }

  private Optional<FailedStatement> firstFailure() throws SQLException {
    return target
        .rows(
            "SELECT last_error_number AS number, last_error_message AS error, applying_transaction AS gtid FROM performance_schema.replication_applier_status_by_worker WHERE channel_name = ? AND last_error_number <> 0",
            servers.name())
        .stream()
        .map(row ->
            new FailedStatement(
                Integer.parseInt(row.getOrDefault("number", "0")),
                row.getOrDefault("error", ""),
                row.getOrDefault("gtid", "")))
        .min(LOG_ORDER);
  }

  /** Returns the statement's error, if it fails with more privileges too. */
  private Optional<FailedStatement> admit(FailedStatement failed, ImportedDatabases databases)
      throws SQLException {
    // A killed agent may have left some.
    applier().revokeAllowances();
    SourcePosition end = applyAllBefore(failed);
    try {
      if (failed.needsSuper()) {
        applier().allowDefiners();
      }
      Optional<FailedStatement> again = applyUntil(end);
      if (again.filter(denial -> denial.isDeniedIn(databases)).isEmpty()) {
        return again;
      }
      applier().allowProgramsInDefaultDatabase(databases);
      return applyUntil(end);
    } finally {
      revokeInNewSession();
    }
  }

  /** A cancellation interrupts this thread, which closes the connection that it uses. */
  private void revokeInNewSession() throws SQLException {
    boolean interrupted = Thread.interrupted();
    try (SqlSession session = servers.openTarget()) {
      session.within(STATEMENT_TIMEOUT);
      session.run("STOP REPLICA SQL_THREAD" + forChannel());
      new ImportApplier(session, servers.name()).revokeAllowances();
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /**
   * Makes the statement the channel's next one, and returns its end. Parallel workers may have left
   * earlier transactions, which must neither get its privileges nor be skipped in its place.
   */
  private SourcePosition applyAllBefore(FailedStatement failed) throws SQLException {
    SourcePosition start = appliedPosition();
    SourcePosition end = failed.end().orElse(new SourcePosition(start.file(), start.offset() + 1));
    do {
      start = appliedPosition();
      if (applyUntil(end).filter(failed::isSameAs).isEmpty()) {
        throw PluginException.retryable(
            "The import is still applying the changes before a definition. Try again.", null);
      }
    } while (!appliedPosition().equals(start));
    return end;
  }

  private SourcePosition appliedPosition() throws SQLException {
    Map<String, String> status = status().orElseThrow();
    return new SourcePosition(
        status.getOrDefault("relay_source_log_file", ""),
        Long.parseLong(status.getOrDefault("exec_source_log_pos", "")));
  }

  /** Runs the applier up to a position, and stops it. Returns the error, if there is one. */
  private Optional<FailedStatement> applyUntil(SourcePosition end) throws SQLException {
    target.run(
        "START REPLICA SQL_THREAD UNTIL SOURCE_LOG_FILE = ?, SOURCE_LOG_POS = ?" + forChannel(),
        end.file(),
        end.offset());
    awaitApplied(end, STATEMENT_TIMEOUT);
    target.run("STOP REPLICA SQL_THREAD" + forChannel());
    Map<String, String> row = status().orElseThrow();
    var last =
        new FailedStatement(
            Integer.parseInt(row.getOrDefault("last_sql_errno", "0")),
            row.getOrDefault("last_sql_error", ""),
            /* gtid= */ "");
    if (last.error() == 0) {
      return Optional.empty();
    }
    // A coordinator only refers to its workers' errors, or reports the read that they interrupted.
    return last.message().startsWith("Coordinator") || last.error() == RELAY_LOG_READ_FAILURE
        ? firstFailure()
        : Optional.of(last);
  }

  private boolean assignsGtids() throws SQLException {
    return !target
        .rows(
            "SELECT 1 FROM mysql.slave_relay_log_info WHERE channel_name = ? AND assign_gtids_to_anonymous_transactions_type <> 'OFF'",
            servers.name())
        .isEmpty();
  }

  private void skip(String gtid) throws SQLException {
    if (assignsGtids()) {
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
  void awaitSmallLag(SqlSession source, ImportedDatabases databases) throws SQLException {
    long deadline = System.nanoTime() + Duration.ofMinutes(1).toNanos();
    while (!awaitApplied(SourcePosition.current(source), Duration.ofSeconds(1))) {
      if (System.nanoTime() - deadline >= 0) {
        throw PluginException.user(
            "The target has been more than a second behind the source for a minute. Try again when the lag is smaller.");
      }
      passFailedStatement(source, databases);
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
      // An interrupted skip would otherwise apply to the next channel.
      if (!target.value("SELECT @@sql_replica_skip_counter").equals("0")) {
        target.run("SET GLOBAL sql_replica_skip_counter = 0");
      }
      target.run("RESET REPLICA ALL" + forChannel());
    }
    applier().drop();
  }

  private ImportApplier applier() {
    return new ImportApplier(target, servers.name());
  }

  private String forChannel() {
    return " FOR CHANNEL '" + servers.name() + "'";
  }
}
