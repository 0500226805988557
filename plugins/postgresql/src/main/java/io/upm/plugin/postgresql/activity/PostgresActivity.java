package io.upm.plugin.postgresql.activity;

import io.upm.plugin.kit.activity.SqlDialect;
import io.upm.plugin.postgresql.client.PostgresFailure;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.spi.PluginException;
import io.upm.spi.activity.ActivityTable;
import io.upm.spi.activity.EngineActivity;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads pg_stat_activity, pg_stat_statements and pg_settings. */
public record PostgresActivity(Accounts accounts) implements EngineActivity {
  /**
   * pg_blocking_pids locks the lock manager, so it is called only for sessions that wait for a
   * lock.
   */
  private static final String SESSIONS =
      """
      WITH sessions AS MATERIALIZED (
        SELECT *, CASE WHEN wait_event_type = 'Lock' THEN pg_blocking_pids(pid) END AS pids FROM pg_stat_activity
        WHERE backend_type IN ('client backend', 'autovacuum worker') AND pid <> pg_backend_pid()
          AND NOT (application_name = '%s' AND state = 'idle'))
      SELECT pid AS id, usename AS "user", datname AS database, concat_ws(' ', host(client_addr), application_name) AS client,
        concat_ws(', ', state, CASE WHEN state = 'active' THEN wait_event_type || ':' || wait_event END) AS state,
        greatest(0, extract(epoch FROM now() - coalesce(xact_start, state_change)))::bigint AS seconds,
        left(query, 2000) AS statement, array_to_string(pids, ',') AS blockers, %s AS start,
        CASE WHEN %s THEN concat_ws(',', CASE WHEN state = 'active' AND %s THEN '%s' END, '%s') END AS actions
      FROM sessions
      ORDER BY pid IN (SELECT unnest(pids) FROM sessions) DESC, xact_start, pid LIMIT %d
      """
          .formatted(
              PostgresSession.APPLICATION,
              PostgresSessionSignals.START,
              PostgresSessionSignals.INTERRUPTIBLE,
              PostgresSessionSignals.CANCELLABLE,
              CANCEL,
              TERMINATE,
              ActivityTable.MAX_ROWS + 1);

  private static final String STATEMENTS =
      """
      SELECT datname AS database, round(total_exec_time::numeric / 1000, 1) AS "total seconds", calls,
        round(mean_exec_time::numeric, 2) AS "mean ms", rows, left(query, 2000) AS statement
      FROM %s.pg_stat_statements LEFT JOIN pg_database ON oid = dbid ORDER BY total_exec_time DESC LIMIT 20
      """;

  @Override
  public List<ActivityTable> tables(Instance instance, Literals literals, Duration timeout) {
    try (PostgresSession session = PostgresSession.openLocal(instance, accounts, timeout)) {
      return List.of(
          SqlDialect.STANDARD.table(
              "Sessions",
              List.of("ID", "User", "Database", "Client", "State", "Seconds", "Statement"),
              session.rows(SESSIONS),
              literals,
              /* note= */ ""),
          statements(session, literals));
    } catch (SQLException e) {
      throw PostgresFailure.queryFailed(e);
    }
  }

  /** A failure here must not hide the sessions. */
  private static ActivityTable statements(PostgresSession session, Literals literals) {
    List<Map<String, String>> rows = List.of();
    String note = "";
    try {
      boolean isLoaded = StatementStatistics.isLoaded(session);
      Optional<String> schema =
          isLoaded ? StatementStatistics.findOrInstall(session) : Optional.empty();
      if (schema.isPresent()) {
        rows = session.rows(STATEMENTS.formatted(schema.get()));
      } else if (isLoaded) {
        note = "View the primary's activity once. That creates the extension pg_stat_statements.";
      } else {
        note =
            "Run upm adopt-defaults, or add pg_stat_statements to the parameter shared_preload_libraries. Then restart the set.";
      }
    } catch (SQLException e) {
      note = "The statements can't be read: " + PostgresFailure.message(e);
    } catch (PluginException e) {
      note = "The extension pg_stat_statements can't be created. " + e.getMessage();
    }
    return SqlDialect.STANDARD.table(
        "Top statements",
        List.of("Database", "Total seconds", "Calls", "Mean ms", "Rows", "Statement"),
        rows,
        literals,
        note);
  }

  /** For what this session overrides, only the configuration files have the server's value. */
  @Override
  public Map<String, String> parameters(Instance instance, Duration timeout) {
    try (PostgresSession session = PostgresSession.openLocal(instance, accounts, timeout)) {
      return session.pairs(
          """
          SELECT name, CASE WHEN source IN ('client', 'session', 'user', 'database', 'database user')
            THEN coalesce((SELECT max(setting) FROM pg_file_settings f WHERE applied AND lower(f.name) = lower(s.name)), boot_val)
            ELSE current_setting(name) END AS value
          FROM pg_settings s WHERE name !~ '(conninfo|command)$'
          """);
    } catch (SQLException e) {
      throw PostgresFailure.queryFailed(e);
    }
  }
}
