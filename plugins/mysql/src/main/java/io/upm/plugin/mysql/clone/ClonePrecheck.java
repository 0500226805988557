package io.upm.plugin.mysql.clone;

import io.upm.plugin.mysql.client.LocalMysql;
import io.upm.plugin.mysql.client.MonitoringLogins;
import io.upm.plugin.mysql.client.MysqlFailure;
import io.upm.plugin.mysql.client.MysqlLogin;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import io.upm.spi.topology.Nodes;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * Finds out whether a unit could be re-cloned, while it still has its data. The topology asks the
 * unit's agent, which has the clone's logins and network path. Its own account sees no user's
 * table.
 */
public final class ClonePrecheck {
  private static final String DONOR = "checkCloneFrom";
  private static final String OBSTACLE = "obstacle";
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private ClonePrecheck() {}

  /** Asks a unit's agent why it couldn't clone the donor. A missing answer is an obstacle too. */
  public static Optional<String> ask(Nodes nodes, String recipient, String donor) {
    try {
      String obstacle =
          nodes
              .on(recipient, TIMEOUT, node -> nodes.control(node, Map.of(DONOR, donor)))
              .getOrDefault(OBSTACLE, "The agent didn't check whether the unit can be re-cloned.");
      return Optional.of(obstacle).filter(text -> !text.isEmpty());
    } catch (PluginException e) {
      return Optional.of(
          "It is unknown whether %s can be re-cloned. Check that its agent is connected, and runs the current plugin: %s"
              .formatted(recipient, e.getMessage()));
    }
  }

  /** Answers {@link #ask} in the agent. Returns empty for any other request. */
  public static Optional<Map<String, String>> answer(
      Instance instance, Accounts accounts, Map<String, String> request) {
    return Optional.ofNullable(request.get(DONOR))
        .map(donor ->
            Map.of(OBSTACLE, findObstacle(CloneDonor.find(donor, instance, accounts)).orElse("")));
  }

  private static Optional<String> findObstacle(CloneDonor donor) {
    try {
      // Replication that is already connected doesn't show that its account can still log in.
      MysqlSession.open(donor.login(), TIMEOUT).close();
      donor.bytes();
      return Optional.empty();
    } catch (SQLException e) {
      return Optional.of(
          "User %s can't log in to %s for a clone: %s"
              .formatted(donor.login().user(), donor.unit(), MysqlFailure.describe(e)));
    } catch (PluginException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  /** Returns a health warning about a table that prevents clones. Only a writable server warns. */
  public static Map<String, String> advice(
      Instance instance, Accounts accounts, MonitoringLogins logins) {
    try (MysqlSession session =
        logins.open(MysqlLogin.administrator(instance, accounts), LocalMysql.TIMEOUT)) {
      if (!session.isWritable()) {
        return Map.of();
      }
      return LocalClone.findUncopiedTable(session)
          .map(table -> Map.of("recloneTables", CloneRules.describeUncopied(table)))
          .orElse(Map.of());
    } catch (SQLException e) {
      throw MysqlFailure.queryFailed(e);
    }
  }
}
