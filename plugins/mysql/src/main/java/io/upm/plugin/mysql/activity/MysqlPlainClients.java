package io.upm.plugin.mysql.activity;

import io.upm.plugin.kit.activity.AffectedClients.Client;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.client.LocalMysql;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import java.util.List;

/** Finds the clients whose next login {@code require_tls} would refuse. */
public final class MysqlPlainClients {
  /** A connection with TLS has the type SSL/TLS. */
  private static final String QUERY =
      """
      SELECT processlist_user AS user, processlist_host AS address FROM performance_schema.threads
      WHERE connection_type = 'TCP/IP' AND processlist_user IS NOT NULL
      """;

  private MysqlPlainClients() {}

  public static List<Client> find(ActionContext context) {
    // The agent changes to TLS by itself.
    List<Client> agent =
        MysqlEngine.DESCRIPTOR.accounts().stream()
            .map(account -> new Client(context.instance().user(account), "127.0.0.1"))
            .toList();
    return LocalMysql.query(
        context,
        session -> {
          if (session.global("performance_schema").equals("0")) {
            throw PluginException.user(
                "MySQL doesn't show which clients use TLS, because performance_schema is off.");
          }
          return session.rows(QUERY).stream()
              .map(row -> new Client(row.getOrDefault("user", ""), row.getOrDefault("address", "")))
              .filter(client -> !agent.contains(client))
              .toList();
        });
  }
}
