package io.upm.plugin.mysql.replication;

import io.upm.plugin.mysql.client.MysqlClients;
import io.upm.plugin.mysql.client.MysqlFailure;
import io.upm.plugin.mysql.client.MysqlLogin;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import io.upm.spi.topology.Nodes;
import io.upm.spi.topology.Step;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * Disconnects the writers that keep a switchover from making the source read-only. The source's
 * agent does that, because the topology's account may not kill a user with {@code SYSTEM_USER},
 * such as the provisioning user.
 */
public final class BlockingWriters {
  /** The value of {@link MysqlSteps#END_WRITES} after the deadline of the wait. */
  static final String ALL = "all";

  /**
   * The value if no long write was observed. It spares a migration that a failed observation has
   * missed.
   */
  static final String RECENT = "recent";

  private static final Duration MAX_RECENT_AGE = Duration.ofSeconds(15);
  private static final String REQUEST = "disconnectWriters";

  private BlockingWriters() {}

  /** Uses the topology's own session if the source has no agent, or its agent fails. */
  static void disconnect(Step step, Nodes nodes, MysqlSession session) throws SQLException {
    String scope = step.argument(MysqlSteps.END_WRITES);
    try {
      nodes.control(nodes.find(step.node()).orElseThrow(), Map.of(REQUEST, scope));
    } catch (PluginException e) {
      disconnect(scope, session);
    }
  }

  private static void disconnect(String scope, MysqlSession session) throws SQLException {
    Map<String, Duration> ages = SwitchoverObstacles.writers(session, /* minimumSeconds= */ 0);
    if (scope.equals(ALL)
        || ages.values().stream().allMatch(age -> age.compareTo(MAX_RECENT_AGE) <= 0)) {
      // KILL QUERY would acknowledge a commit that waits for a replica.
      MysqlClients.disconnect(session, ages.keySet());
    }
  }

  /** Answers the topology's request in the agent. Returns empty for any other request. */
  public static Optional<Map<String, String>> answer(
      Instance instance, Accounts accounts, Map<String, String> request) {
    String scope = request.get(REQUEST);
    if (scope == null) {
      return Optional.empty();
    }
    try (MysqlSession session =
        MysqlSession.open(
            MysqlLogin.administrator(instance, accounts), MysqlObserve.SESSION_TIMEOUT)) {
      disconnect(scope, session);
      return Optional.of(Map.of());
    } catch (SQLException e) {
      throw MysqlFailure.queryFailed(e);
    }
  }
}
