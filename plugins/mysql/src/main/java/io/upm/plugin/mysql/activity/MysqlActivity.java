package io.upm.plugin.mysql.activity;

import io.upm.plugin.kit.activity.SqlDialect;
import io.upm.plugin.mysql.client.MysqlFailure;
import io.upm.plugin.mysql.client.MysqlLogin;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.spi.activity.ActivityTable;
import io.upm.spi.activity.EngineActivity;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Reads the process list, and the locks and statement digests of the performance schema. */
public record MysqlActivity(Accounts accounts) implements EngineActivity {
  /**
   * MySQL doesn't say which metadata lock blocks another. Two conflict if one excludes writers, and
   * such a lock holds up ordinary statements while it still waits itself. A flush waits for LOCK
   * TABLES, and for older statements.
   */
  private static final String SESSIONS =
      """
      WITH object_locks AS (
        SELECT processlist_id AS id, CONCAT_WS('/', object_type, object_schema, object_name) AS object, lock_status = 'PENDING' AS pending,
          lock_type IN ('EXCLUSIVE', 'SHARED_NO_READ_WRITE', 'SHARED_NO_WRITE', 'SHARED_READ_ONLY')
            OR (lock_type = 'SHARED' AND object_type <> 'TABLE') AS strong
        FROM performance_schema.metadata_locks JOIN performance_schema.threads ON thread_id = owner_thread_id
        WHERE object_type IN ('TABLE', 'GLOBAL', 'COMMIT', 'BACKUP LOCK', 'USER LEVEL LOCK')),
      waits AS (
        SELECT w.trx_mysql_thread_id AS waiter, b.trx_mysql_thread_id AS blocker FROM performance_schema.data_lock_waits
          JOIN information_schema.innodb_trx w ON w.trx_id = requesting_engine_transaction_id
          JOIN information_schema.innodb_trx b ON b.trx_id = blocking_engine_transaction_id
        UNION SELECT w.id, b.id FROM object_locks w JOIN object_locks b USING (object)
          WHERE w.pending AND w.id <> b.id AND IF(w.strong, NOT b.pending, b.strong)
        UNION SELECT w.id, b.id FROM information_schema.processlist w, information_schema.processlist b JOIN object_locks l USING (id)
          WHERE w.state = 'Waiting for table flush' AND NOT b.state <=> w.state AND l.object LIKE 'TABLE/%%' AND NOT l.pending
            AND (l.strong OR (b.command <> 'Sleep' AND b.time > w.time)))
      SELECT p.id, p.user, p.db AS `database`, p.host AS client,
        CONCAT_WS(', ', p.command, NULLIF(p.state, ''), IF(p.command = 'Sleep' AND trx_id IS NOT NULL, 'in transaction', NULL)) AS state,
        p.time AS seconds, LEFT(p.info, 2000) AS statement, ? AS start,
        (SELECT GROUP_CONCAT(blocker) FROM waits WHERE waiter = p.id) AS blockers,
        IF(%s, CONCAT_WS(',', IF(p.command = 'Sleep', NULL, '%s'), '%s'), '') AS actions
      FROM information_schema.processlist p LEFT JOIN information_schema.innodb_trx ON trx_mysql_thread_id = p.id
      WHERE p.id <> CONNECTION_ID() AND %s
      ORDER BY p.id IN (SELECT blocker FROM waits) DESC, p.command = 'Sleep' AND trx_id IS NULL, p.time DESC LIMIT %d
      """
          .formatted(
              MysqlSessionSignals.INTERRUPTIBLE,
              CANCEL,
              TERMINATE,
              MysqlSessionSignals.CLIENTS,
              ActivityTable.MAX_ROWS + 1);

  private static final String STATEMENTS =
      """
      SELECT schema_name AS `database`, FORMAT(sum_timer_wait / 1e12, 1) AS `total seconds`, count_star AS calls,
        FORMAT(avg_timer_wait / 1e9, 2) AS `mean ms`, sum_rows_sent + sum_rows_affected AS `rows`, digest_text AS statement
      FROM performance_schema.events_statements_summary_by_digest ORDER BY sum_timer_wait DESC LIMIT 20
      """;

  @Override
  public List<ActivityTable> tables(Instance instance, Literals literals, Duration timeout) {
    try (MysqlSession session =
        MysqlSession.open(MysqlLogin.administrator(instance, accounts), timeout)) {
      String note =
          session.global("performance_schema").equals("1")
              ? ""
              : "Locks and top statements need the parameter performance_schema, which is off by default below 1Gi of memory.";
      return List.of(
          SqlDialect.BACKTICKS.table(
              "Sessions",
              List.of("ID", "User", "Database", "Client", "State", "Seconds", "Statement"),
              session.rows(SESSIONS, MysqlSessionSignals.serverStart(session)),
              literals,
              note),
          SqlDialect.BACKTICKS.table(
              "Top statements",
              List.of("Database", "Total seconds", "Calls", "Mean ms", "Rows", "Statement"),
              session.rows(STATEMENTS),
              literals,
              note));
    } catch (SQLException e) {
      throw MysqlFailure.queryFailed(e);
    }
  }

  @Override
  public Map<String, String> parameters(Instance instance, Duration timeout) {
    try (MysqlSession session =
        MysqlSession.open(MysqlLogin.administrator(instance, accounts), timeout)) {
      return session.pairs(
          "SHOW GLOBAL VARIABLES WHERE variable_name NOT REGEXP '(password|pwd|secret_id)$'");
    } catch (SQLException e) {
      throw MysqlFailure.queryFailed(e);
    }
  }
}
