package io.upm.plugin.mysql.replication;

import io.upm.plugin.kit.client.ReportedCas;
import io.upm.plugin.kit.client.SqlSession;
import io.upm.plugin.kit.topology.GuardedStep;
import io.upm.plugin.mysql.client.MysqlFailure;
import io.upm.plugin.mysql.client.MysqlLogin;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.client.ServerReader.UnsupportedServerException;
import io.upm.spi.Password;
import io.upm.spi.topology.Credential;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Node;
import io.upm.spi.topology.Nodes;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;

/** Opens sessions with servers that may not have the Secret's current passwords yet. */
public final class MysqlLogins {
  /** The purpose of the credential that UPM logs in with. */
  public static final String MANAGEMENT = "mysql";

  /** The purpose of the credential that replicas log in with. */
  public static final String REPLICATION = "replication";

  /** Reads something in a session. */
  @FunctionalInterface
  public interface ServerQuery<T> {
    T query(MysqlSession session) throws SQLException, UnsupportedServerException;
  }

  /** Says why a server can't be read, without the driver's message, which may contain secrets. */
  public static final class UnreadableException extends Exception {
    private static final long serialVersionUID = 1L;

    /** Whether the connection was refused. */
    final boolean refused;

    private UnreadableException(Exception e) {
      super(e instanceof SQLException ? MysqlFailure.describe(e) : String.valueOf(e.getMessage()));
      this.refused = MysqlFailure.isRefused(e);
    }
  }

  private MysqlLogins() {}

  /** Runs a query on a server. */
  public static <T> T query(
      Nodes nodes, Node node, Credential credential, Duration timeout, ServerQuery<T> query)
      throws UnreadableException {
    try (MysqlSession session = session(nodes, node, credential, timeout)) {
      return query.query(session);
    } catch (SQLException | UnsupportedServerException e) {
      throw new UnreadableException(e);
    }
  }

  /** Describes a step's failure for {@link GuardedStep}. */
  public static Optional<String> explain(Exception failure) {
    return failure instanceof SQLException sql
        ? Optional.of(MysqlFailure.describeWithoutServerText(sql))
        : Optional.empty();
  }

  /** Opens a {@linkplain #MANAGEMENT management} session with the first password that works. */
  public static MysqlSession session(
      Nodes nodes, Node node, Credential credential, Duration timeout) throws SQLException {
    return SqlSession.shared(
        nodes,
        node,
        MysqlSession.class,
        timeout,
        total ->
            MysqlLogin.PASSWORD_FALLBACK.open(
                credential,
                total,
                (password, remaining) -> open(node, credential.user(), password, remaining)));
  }

  /**
   * Returns the credential with the password that the server accepts. Without previous passwords no
   * login is tried, because the account may not be allowed to connect from the runtime.
   */
  public static Credential withAcceptedPassword(Node node, Credential credential, Duration timeout)
      throws SQLException {
    if (credential.former().isEmpty()) {
      return credential;
    }
    return MysqlLogin.PASSWORD_FALLBACK.open(
        credential,
        timeout,
        (password, remaining) -> {
          open(node, credential.user(), password, remaining).close();
          return new Credential(credential.user(), password);
        });
  }

  private static MysqlSession open(Node node, String user, Password password, Duration timeout)
      throws SQLException {
    Endpoint endpoint = node.endpoint();
    return MysqlSession.open(
        new MysqlLogin(endpoint.host(), endpoint.port(), user, password, ReportedCas.of(node)),
        timeout);
  }
}
