package io.upm.plugin.mysql.engine;

import io.upm.plugin.mysql.client.MysqlSession;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;

/**
 * Decides whether a group's member is ready. Drains and rollouts count ready Pods, so only a member
 * that is ONLINE is. That includes one that has lost its majority, because it serves reads.
 *
 * <p>A server that has never tried to join a group is ready too, because users who write their own
 * topology object wait for the units first. Unready Pods are still reachable by their DNS names.
 */
final class GroupReadiness {
  /** The channel exists from the first START GROUP_REPLICATION on, also after a restart. */
  private static final String STATE =
      """
      SELECT
        (SELECT MIN(member_state) FROM performance_schema.replication_group_members
          WHERE member_id = @@global.server_uuid) AS state,
        (SELECT COUNT(*) FROM performance_schema.replication_applier_configuration
          WHERE channel_name = 'group_replication_applier') AS channels
      """;

  private GroupReadiness() {}

  /** Returns why the server is not ready, or empty if it is. */
  static Optional<String> unreadyReason(MysqlSession session) throws SQLException {
    Map<String, String> row = session.row(STATE).orElseThrow();
    return switch (row.getOrDefault("state", "")) {
      case "ONLINE" -> Optional.empty();
      case "RECOVERING" -> Optional.of("it is catching up with its group (distributed recovery)");
      case "ERROR" -> Optional.of("it has dropped out of its group with an error");
      default ->
          "0".equals(row.get("channels"))
              ? Optional.empty()
              : Optional.of("it has not joined its group yet");
    };
  }
}
