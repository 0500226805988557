package io.upm.plugin.proxysql.engine;

import io.upm.plugin.proxysql.ProxysqlEngine;
import io.upm.plugin.proxysql.client.WireSession;
import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Instance;
import io.upm.spi.topology.Endpoint;
import java.sql.SQLException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The agent's session with the admin interface. It is kept, so it survives a change of the
 * credentials by hand. Uses take turns.
 */
final class LocalAdmin implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private @Nullable WireSession session;

  /** Statements on a session. */
  interface Work<T> {
    T on(WireSession admin) throws SQLException;
  }

  static WireSession login(Instance instance, String user, Password password) throws SQLException {
    var address =
        new Endpoint(
            "local", "127.0.0.1", ProxysqlEngine.port(instance, ProxysqlEngine.ADMIN_PORT));
    return WireSession.open(WireSession.Peer.LOCAL_PROXY, address, user, password, TIMEOUT);
  }

  synchronized <T> T use(Instance instance, Work<T> work) {
    try {
      if (session == null) {
        session =
            login(instance, ProxysqlFiles.AGENT_USER, new ProxysqlFiles(instance).agentPassword());
      }
      return work.on(session);
    } catch (SQLException e) {
      close();
      throw PluginException.retryable("ProxySQL's admin interface failed: " + e.getMessage(), e);
    }
  }

  @Override
  public synchronized void close() {
    if (session != null) {
      session.close();
    }
    session = null;
  }
}
