package io.upm.plugin.postgresql.activity;

import io.upm.plugin.kit.activity.AffectedClients.Client;
import io.upm.plugin.postgresql.client.PostgresFailure;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.spi.action.ActionContext;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

/** Finds the clients whose next login {@code require_tls} would refuse. */
public final class PostgresPlainClients {
  /** The server's own Pod needs no TLS, and UPM changes to it by itself. */
  private static final String QUERY =
      """
      SELECT usename, host(client_addr) AS address
      FROM pg_stat_activity JOIN pg_stat_ssl USING (pid)
      WHERE NOT ssl AND client_addr NOT IN ('127.0.0.1', '::1') AND application_name <> ?
      """;

  private PostgresPlainClients() {}

  public static List<Client> find(ActionContext context) {
    try (PostgresSession session =
        PostgresSession.openLocal(context.instance(), context.accounts(), Duration.ofSeconds(10))) {
      return session.rows(QUERY, PostgresSession.APPLICATION).stream()
          .map(row -> new Client(row.getOrDefault("usename", ""), row.getOrDefault("address", "")))
          .toList();
    } catch (SQLException e) {
      throw PostgresFailure.queryFailed(e);
    }
  }
}
