package io.upm.plugin.proxysql.sync;

import io.upm.plugin.kit.client.FirstPassword;
import io.upm.plugin.kit.client.NetworkFailure;
import io.upm.plugin.kit.client.ReportedCas;
import io.upm.plugin.proxysql.client.WireSession;
import io.upm.spi.topology.Credential;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Node;
import io.upm.spi.topology.Nodes;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;

/**
 * Sessions of the runtime, which are kept between reconciles so that a failover doesn't wait for
 * logins.
 */
record SyncSessions(Nodes nodes, Duration timeout) {

  private static final int ACCOUNT_LOCKED = 3118;
  private static final String MYSQL_READER = "upm.reader";

  /** Statements on a session. */
  interface Work<T> {
    T on(WireSession session) throws SQLException, InterruptedException;
  }

  <T> T onProxy(Node proxy, Work<T> work) throws SQLException {
    return use(proxy, WireSession.Peer.REMOTE_PROXY, ProxysqlSyncSpec.PROXY, work);
  }

  <T> T onMysql(Endpoint server, Work<T> work) throws SQLException {
    return use(
        new Node(server, false, Optional.empty()),
        WireSession.Peer.MYSQL,
        ProxysqlSyncSpec.DATABASE,
        work);
  }

  private <T> T use(Node node, WireSession.Peer peer, String purpose, Work<T> work)
      throws SQLException {
    Optional<WireSession> kept = nodes.kept(node, WireSession.class);
    WireSession session =
        kept.isPresent() && answers(kept.get())
            ? kept.get()
            : login(node, peer, nodes.credential(purpose));
    boolean keptAgain = false;
    try {
      T result = work.on(session);
      keptAgain = nodes.keep(node, session);
      return result;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new SQLException("The step was interrupted.", e);
    } finally {
      if (!keptAgain) {
        session.close();
      }
    }
  }

  /** A server that hangs isn't waited for a second time. */
  private boolean answers(WireSession session) throws SQLException {
    try {
      session.setTimeout(timeout);
      session.run("SELECT 1");
      return true;
    } catch (SQLException e) {
      session.close();
      if (NetworkFailure.isTimeout(e)) {
        throw e;
      }
      return false;
    }
  }

  /**
   * MySQL's {@code superuser_networks} locks the administrator, and adds a reader with its
   * password.
   */
  private WireSession login(Node node, WireSession.Peer peer, Credential credential)
      throws SQLException {
    try {
      return login(node, peer, credential.user(), credential);
    } catch (SQLException e) {
      if (e.getErrorCode() != ACCOUNT_LOCKED) {
        throw e;
      }
      return login(node, peer, MYSQL_READER, credential);
    }
  }

  private WireSession login(Node node, WireSession.Peer peer, String user, Credential credential)
      throws SQLException {
    ReportedCas cas =
        ReportedCas.of(peer == WireSession.Peer.MYSQL ? nodes.followedNode(node.endpoint()) : node);
    return new FirstPassword<>(SQLException.class, WireSession::isAccessDenied)
        .open(
            credential,
            timeout,
            (password, left) -> WireSession.open(peer, node.endpoint(), cas, user, password, left));
  }
}
