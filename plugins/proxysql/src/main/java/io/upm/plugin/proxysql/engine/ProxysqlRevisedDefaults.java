package io.upm.plugin.proxysql.engine;

import io.upm.plugin.kit.activity.AffectedClients;
import io.upm.plugin.kit.activity.AffectedClients.Client;
import io.upm.plugin.kit.config.RequireTlsDefault;
import io.upm.plugin.proxysql.client.AdminSql;
import io.upm.spi.action.ActionContext;
import io.upm.spi.engine.RevisedDefault;
import java.util.List;
import java.util.Map;

/** The parameters that new proxies get, and the clients that an older one's adoption affects. */
public final class ProxysqlRevisedDefaults {
  private static final String SESSION_POOLING = "SessionPooling";

  private ProxysqlRevisedDefaults() {}

  public static List<RevisedDefault> all() {
    return List.of(
        new RevisedDefault(
                SESSION_POOLING,
                "Each client keeps a server connection of its own, so the database's max_connections must allow for all clients. From then on, a switchover disconnects clients.",
                Map.of(AdminSql.MULTIPLEXING, "false"))
            .preventing(
                "Clients share server connections, so LAST_INSERT_ID() and ROW_COUNT() can return another client's value."),
        new RevisedDefault(
                "PrivateLogs",
                "A statement that the proxy can't parse is logged without its values.",
                Map.of("mysql-parse_failure_logs_digest", "true"))
            .automatic(),
        RequireTlsDefault.row());
  }

  /** ProxySQL's process list doesn't show which clients use TLS. */
  public static AffectedClients affectedClients() {
    return new AffectedClients(Map.of(SESSION_POOLING, ProxysqlRevisedDefaults::findClients));
  }

  private static List<Client> findClients(ActionContext context) {
    try (var local = new LocalAdmin()) {
      return local
          .use(
              context.instance(),
              admin -> admin.run("SELECT user, cli_host FROM stats_mysql_processlist"))
          .stream()
          .map(row -> new Client(row.getOrDefault("user", ""), row.getOrDefault("cli_host", "")))
          .toList();
    }
  }
}
