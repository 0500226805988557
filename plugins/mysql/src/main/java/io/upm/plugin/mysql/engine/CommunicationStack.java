package io.upm.plugin.mysql.engine;

import io.upm.plugin.mysql.client.MysqlHealthFacts;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.config.UpmParameters;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import io.upm.spi.topology.Node;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** How the members of a group connect. An agent reports the desired one to the runtime. */
public enum CommunicationStack {
  /** Members log in on the clients' port. */
  MYSQL,
  /** Members need no login. */
  XCOM;

  private static final String DESIRED_FACT = "desiredStack";

  /** A member that is outside the group doesn't know the group's stack. */
  private static final String OF_GROUP =
      """
      SELECT @@global.group_replication_communication_stack
      FROM performance_schema.replication_group_members
      WHERE member_id = @@global.server_uuid AND member_state = 'ONLINE'
      """;

  /** Returns the stack in the parameters of a node's Unit. */
  public static Optional<CommunicationStack> desiredBy(Node node) {
    return node.fact(DESIRED_FACT).map(CommunicationStack::valueOf);
  }

  /** The runtime can reach a starting server before the agent's first successful probe. */
  public static boolean isUnreportedBy(Node node) {
    return node.managed()
        && node.fact(MysqlHealthFacts.SERVER_UUID).isEmpty()
        && node.health().filter(Health::ready).isEmpty();
  }

  /** Returns the facts of a member's probe, with advice while its group has yet to change. */
  static Map<String, String> readFacts(Instance instance, MysqlSession session) {
    Optional<String> desired =
        UpmParameters.configured(instance, UpmParameters.GROUP_STACK)
            .map(name -> name.strip().toUpperCase(Locale.ROOT));
    if (desired.isEmpty()) {
      return Map.of();
    }
    if (desired.get().equals(MYSQL.name()) && isInXcomGroup(session)) {
      return Map.of(
          DESIRED_FACT,
          desired.get(),
          Health.ADVICE + "groupStack",
          "The group still uses the communication stack XCOM, so anyone who can reach port 33061 can join it. To change to MYSQL with a short outage, run: upm stop %1$s && upm start %1$s"
              .formatted(instance.identity().set()));
    }
    return Map.of(DESIRED_FACT, desired.get());
  }

  private static boolean isInXcomGroup(MysqlSession session) {
    try {
      return session.value(OF_GROUP).equals(XCOM.name());
    } catch (SQLException e) {
      // The server refuses to show the variable while Group Replication starts or stops.
      return false;
    }
  }
}
