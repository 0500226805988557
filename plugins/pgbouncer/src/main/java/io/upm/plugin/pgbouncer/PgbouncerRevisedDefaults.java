package io.upm.plugin.pgbouncer;

import io.upm.plugin.kit.activity.AffectedClients;
import io.upm.plugin.kit.activity.AffectedClients.Client;
import io.upm.plugin.kit.config.RequireTlsDefault;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.engine.RevisedDefault;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** The parameters that new proxies get, and the clients that an older one's adoption affects. */
final class PgbouncerRevisedDefaults {
  private static final String SESSION_POOLING = "SessionPooling";

  private PgbouncerRevisedDefaults() {}

  static List<RevisedDefault> all() {
    return List.of(
        new RevisedDefault(
                SESSION_POOLING,
                "Each client keeps a server connection of its own, so the database's max_connections must allow for all clients. Those in a transaction or with prepared statements are disconnected once. From then on, a switchover disconnects clients.",
                Map.of(PgbouncerConfig.POOL_MODE, PgbouncerConfig.SESSION_MODE))
            .preventing(
                "Clients share server connections, so one can get another's settings, role, temporary tables and advisory locks."),
        RequireTlsDefault.row());
  }

  static AffectedClients affectedClients() {
    return new AffectedClients(
        Map.of(
            SESSION_POOLING,
            context -> findClients(context, _ -> true),
            RequireTlsDefault.NAME,
            context -> findClients(context, client -> client.getOrDefault("tls", "").isEmpty())));
  }

  /** The agent and {@code upm connect} use the Unix socket, which needs no TLS. */
  private static List<Client> findClients(
      ActionContext context, Predicate<Map<String, String>> isAffected) {
    var clients = new ArrayList<Client>();
    for (Pooler pooler : Pooler.values()) {
      try (var console = new ConsoleSession(pooler.socket(context.instance()))) {
        console.run("SHOW CLIENTS").stream()
            .filter(row -> !"unix".equals(row.get("addr")) && isAffected.test(row))
            .map(row -> new Client(row.getOrDefault("user", ""), row.getOrDefault("addr", "")))
            .forEach(clients::add);
      } catch (IOException e) {
        throw PluginException.retryable("PgBouncer doesn't answer: " + e.getMessage(), e);
      }
    }
    return clients;
  }
}
