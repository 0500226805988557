package io.upm.plugin.postgresql.online;

import io.upm.plugin.kit.client.SqlSession;
import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.importing.ImportCatalog;
import io.upm.plugin.postgresql.load.UpgradeTraces;
import io.upm.spi.capability.UpgradeStep;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

/**
 * Makes a whole server refuse writes, in one commit. It has three parts, because none stops all:
 *
 * <ul>
 *   <li>A connection limit of 0 keeps ordinary roles out, so their pools don't stay on this server.
 *       The maintenance database stays open for UPM's monitoring.
 *   <li>The triggers of the {@link SchemaFreeze} stop the writes of superusers.
 *   <li>Read-only transactions by default stop their calls of {@code nextval}.
 * </ul>
 *
 * <p>A session reads these settings at its login, so each change ends the clients' sessions.
 */
record WriteFence(UpgradeServer server) {
  /** Until the Service has moved, a superuser's client may reconnect to the fenced server. */
  private static final int ROUTING_SECONDS = 30;

  private static final String CLOSE =
      PostgresSession.executeEach(
          """
          SELECT format('ALTER DATABASE %%1$I SET %1$s = %%2$L; ALTER DATABASE %%1$I SET %2$s = %%3$L;'
              ' ALTER DATABASE %%1$I SET default_transaction_read_only = on; ALTER DATABASE %%1$I CONNECTION LIMIT %%4$s',
            datname, datconnlimit || ' ' || coalesce(%3$s, 'DEFAULT'), extract(epoch FROM now())::bigint,
            CASE WHEN datname = current_database() THEN datconnlimit ELSE 0 END)
          FROM pg_database d WHERE datallowconn AND datconnlimit <> -2 AND %4$s IS NULL
          """
              .formatted(
                  UpgradeTraces.SAVED,
                  UpgradeTraces.FENCED,
                  UpgradeTraces.setting("default_transaction_read_only"),
                  UpgradeTraces.setting(UpgradeTraces.SAVED)));

  /** A session that is logging in has read the settings, but shows only by its database's lock. */
  private static final String LOGINS =
      "SELECT pid FROM pg_locks WHERE locktype = 'object' AND classid = 'pg_database'::regclass AND mode = 'RowExclusiveLock' AND pid <> pg_backend_pid()";

  private static final String CLIENTS =
      """
      SELECT pid FROM pg_stat_activity WHERE datid IS NOT NULL AND backend_type !~ '^(walsender|autovacuum|logical replication|slotsync)'
        AND NOT (application_name = '%s' AND pg_has_role(usesysid, 'pg_monitor', 'MEMBER'))
      """
          .formatted(PostgresSession.APPLICATION);

  boolean isClosed() throws SQLException {
    return !fencedAt().isEmpty();
  }

  /** Returns when no client can change anything. */
  void close(UpgradeStep step, UpgradeServer nextWriter) throws SQLException {
    commit(
        step,
        List.of(
            CLOSE,
            UpgradeServer.assignment(
                PostgresLogin.MAINTENANCE, UpgradeTraces.WRITER, nextWriter.name())));
    disconnect(LOGINS + " UNION ALL " + CLIENTS);
  }

  void open(UpgradeStep step) throws SQLException {
    boolean wasClosed = isClosed();
    commit(step, UpgradeTraces.UNFENCE);
    if (wasClosed) {
      disconnect(LOGINS + " UNION ALL " + CLIENTS);
    }
  }

  /** Makes the server refuse all earlier steps. */
  void recordEpoch(UpgradeStep step) throws SQLException {
    commit(step, List.of("SELECT 1"));
  }

  /** Later sessions are those of people who inspect the fenced server. */
  void disconnectStrayClients() throws SQLException {
    disconnect(
        CLIENTS
            + " AND backend_start < to_timestamp(%d)"
                .formatted(Long.parseLong(fencedAt()) + ROUTING_SECONDS));
  }

  private String fencedAt() throws SQLException {
    return server.setting(PostgresLogin.MAINTENANCE, UpgradeTraces.FENCED);
  }

  private void commit(UpgradeStep step, List<String> statements) throws SQLException {
    server
        .maintenance()
        .run(
            "BEGIN; %s; %s; COMMIT"
                .formatted(
                    UpgradeServer.assignment(
                        PostgresLogin.MAINTENANCE,
                        UpgradeTraces.EPOCH,
                        Integer.toString(step.epoch())),
                    String.join("; ", statements)));
  }

  /** A session that has got the signal may still finish a commit, so this waits for its end. */
  private void disconnect(String query) throws SQLException {
    SqlSession session = server.maintenance();
    String pids = String.join(",", ImportCatalog.column(session, query));
    String sessions = " FROM unnest('{%s}'::int[]) pid".formatted(pids);
    session.run("SELECT pg_terminate_backend(pid)" + sessions);
    while (ImportCatalog.isTrue(
        session, "count(*) > 0" + sessions + " JOIN pg_stat_activity USING (pid)")) {
      session.pause(Duration.ofMillis(5));
    }
  }
}
