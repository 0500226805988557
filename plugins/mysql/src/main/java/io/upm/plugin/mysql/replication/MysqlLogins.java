package io.upm.plugin.mysql.replication;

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

/** Sessions with servers that may not have been given the Secret's present passwords yet. */
public final class MysqlLogins {
  /** Purpose of the credential that UPM logs in with. */
  public static final String MANAGEMENT = "mysql";

  /** Purpose of the one that replicas log in with. */
  public static final String REPLICATION = "replication";

  /** What is read in a session. */
  @FunctionalInterface
  public interface ServerQuestion<T> {
    T ask(MysqlSession session) throws SQLException, UnsupportedServerException;
  }

  /** Why a server is unknown, without the driver's own words, which may hold anything. */
  public static final class UnreadableException extends Exception {
    private static final long serialVersionUID = 1L;

    /** Whether its host answered that nobody listens there. */
    final boolean refused;

    private UnreadableException(Exception e) {
      super(e instanceof SQLException ? MysqlFailure.sentence(e) : String.valueOf(e.getMessage()));
      this.refused = MysqlFailure.isRefused(e);
    }
  }

  private MysqlLogins() {}

  /** Asks a server. */
  public static <T> T ask(
      Nodes nodes, Node node, Credential credential, Duration limit, ServerQuestion<T> question)
      throws UnreadableException {
    try (MysqlSession session = session(nodes, node, credential, limit)) {
      return question.ask(session);
    } catch (SQLException | UnsupportedServerException e) {
      throw new UnreadableException(e);
    }
  }

  /** Why a step failed, for {@link GuardedStep}. */
  public static Optional<String> explain(Exception failure) {
    return failure instanceof SQLException sql
        ? Optional.of(MysqlFailure.withoutText(sql))
        : Optional.empty();
  }

  /**
   * For the {@linkplain #MANAGEMENT management} account, with the first password that the server
   * takes.
   */
  public static MysqlSession session(Nodes nodes, Node node, Credential credential, Duration limit)
      throws SQLException {
    return SqlSession.shared(
        nodes,
        node,
        MysqlSession.class,
        limit,
        all ->
            MysqlLogin.FIRST.open(
                credential,
                all,
                (password, left) -> open(node.endpoint(), credential.user(), password, left)));
  }

  /**
   * The same credential, with the password that the server takes. Without former ones there is
   * nothing to find out, from where the account may not even be allowed to log in.
   */
  public static Credential taken(Endpoint endpoint, Credential credential, Duration limit)
      throws SQLException {
    if (credential.former().isEmpty()) {
      return credential;
    }
    return MysqlLogin.FIRST.open(
        credential,
        limit,
        (password, left) -> {
          open(endpoint, credential.user(), password, left).close();
          return new Credential(credential.user(), password);
        });
  }

  private static MysqlSession open(
      Endpoint endpoint, String user, Password password, Duration limit) throws SQLException {
    return MysqlSession.open(
        new MysqlLogin(endpoint.host(), endpoint.port(), user, password), limit);
  }
}
