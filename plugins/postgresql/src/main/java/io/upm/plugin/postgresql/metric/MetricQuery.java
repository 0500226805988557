package io.upm.plugin.postgresql.metric;

import io.upm.plugin.postgresql.client.PostgresSession;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The queries whose columns are the values in {@code metrics.table}, and a row's label. */
enum MetricQuery {
  SERVER(
      """
      SELECT pg_is_in_recovery()::int AS standby, extract(epoch FROM now() - pg_postmaster_start_time()) AS uptime,
        current_setting('max_connections') AS most, (SELECT wal_bytes FROM pg_stat_wal) AS written,
        (SELECT sum(size) FROM pg_ls_waldir()) AS wal,
        (SELECT count(*) FROM pg_settings WHERE pending_restart) AS pending,
        CASE WHEN NOT pg_is_in_recovery() THEN NULL WHEN pg_last_wal_receive_lsn() <= pg_last_wal_replay_lsn() THEN 0
          ELSE extract(epoch FROM now() - pg_last_xact_replay_timestamp()) END AS delay
      """),
  SESSIONS(
      """
      SELECT count(*) FILTER (WHERE state = 'active') AS active, count(*) FILTER (WHERE state = 'idle') AS idle,
        count(*) FILTER (WHERE state LIKE 'idle in%') AS idle_in_transaction,
        count(*) FILTER (WHERE wait_event_type = 'Lock') AS blocked,
        count(*) FILTER (WHERE CASE WHEN wait_event_type = 'Lock' AND wait_event <> 'advisory' AND query_start < now() - interval '1 min'
          THEN pid IN (SELECT pid FROM pg_locks WHERE waitstart < now() - interval '1 min') END) AS stuck,
        coalesce(extract(epoch FROM now() - min(xact_start)), 0) AS longest,
        (array_agg(pid ORDER BY xact_start))[1] AS pid,
        (SELECT coalesce(extract(epoch FROM now() - min(prepared)), 0) FROM pg_prepared_xacts) AS prepared
      FROM pg_stat_activity WHERE backend_type = 'client backend' AND application_name <> 'pg_dump'
      """),
  DATABASES(
      """
      SELECT d.datname AS label, age(datfrozenxid) AS xids, mxid_age(datminmxid) AS multixacts, xact_commit, xact_rollback,
        tup_fetched, tup_inserted, tup_updated, tup_deleted, blks_hit, blks_read, deadlocks, conflicts, temp_bytes, checksum_failures,
        CASE WHEN d.datname <> current_database() OR EXISTS (SELECT FROM pg_class WHERE oid >= 16384 AND relkind = 'r')
          THEN xact_commit + xact_rollback END AS of_users,
        datallowconn AS open, current_setting('autovacuum_freeze_max_age') AS freeze
      FROM pg_database d JOIN pg_stat_database s ON s.datid = d.oid ORDER BY age(datfrozenxid) DESC, d.oid LIMIT 80
      """),
  SLOTS(
      """
      SELECT slot_name AS label, active::int AS active, (wal_status IS NOT DISTINCT FROM 'lost')::int AS lost, safe_wal_size AS safe,
        greatest(0, CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_lsn() END - restart_lsn) AS kept
      FROM pg_replication_slots ORDER BY 1 LIMIT 50
      """),
  STANDBYS(
      """
      SELECT application_name AS label,
        max(greatest(0, CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_lsn() END - replay_lsn)) AS lag
      FROM pg_stat_replication WHERE state <> 'backup' GROUP BY 1 ORDER BY 1 LIMIT 50
      """);

  /**
   * Estimates the bloat of the current database: the size of its tables, minus what their rows need
   * according to the planner's statistics. A row has 32 bytes of overhead. The query locks no
   * table.
   */
  static final String BLOAT =
      """
      SELECT coalesce(sum(size), 0) AS size, coalesce(sum(waste), 0)::int8 AS waste, (array_agg(name ORDER BY waste DESC))[1] AS worst
      FROM (SELECT c.oid::regclass::text AS name, relpages * 8192::int8 AS size,
          greatest(0, relpages * 8192::int8 - reltuples * (32 + width) * 100
            / coalesce(substring(reloptions::text FROM 'fillfactor=([0-9]+)')::int, 100)) AS waste
        FROM pg_class c JOIN (SELECT starelid, sum(stawidth * (1 - stanullfrac)) AS width FROM pg_statistic
          WHERE NOT stainherit GROUP BY 1) s ON starelid = c.oid
        WHERE relkind IN ('r', 'm') AND reltuples >= 0) tables
      """;

  private final String sql;

  MetricQuery(String sql) {
    this.sql = sql;
  }

  /** Returns the rows of all queries. */
  static Map<MetricQuery, List<Map<String, String>>> runAll(PostgresSession session)
      throws SQLException {
    var results = new TreeMap<MetricQuery, List<Map<String, String>>>();
    for (MetricQuery query : values()) {
      results.put(query, session.rows(query.sql));
    }
    return results;
  }
}
