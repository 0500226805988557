package io.upm.plugin.mysql.group;

import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.group.GroupState.Peer;
import io.upm.plugin.mysql.group.GroupState.Settings;
import io.upm.plugin.mysql.group.GroupState.State;
import io.upm.plugin.mysql.group.GroupState.View;
import io.upm.spi.engine.EngineVersion;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Reads a server's view of its group, in three queries. */
final class GroupReader {
  private static final String SETTINGS =
      """
      SHOW GLOBAL VARIABLES WHERE variable_name IN ('group_replication_group_name',
        'group_replication_local_address', 'group_replication_bootstrap_group')\
      """;

  private static final String MEMBERS =
      """
      SELECT member_id AS uuid, member_host AS host, member_port AS port, member_state AS state,
        member_role AS role, member_version AS version
      FROM performance_schema.replication_group_members\
      """;

  /** Workers apply in commit order, so the oldest transaction being applied gives the lag. */
  private static final String PROGRESS =
      """
      SELECT
        (SELECT view_id FROM performance_schema.replication_group_member_stats
          WHERE member_id = @@global.server_uuid) AS view,
        (SELECT received_transaction_set FROM performance_schema.replication_connection_status
          WHERE channel_name = 'group_replication_applier') AS received,
        (SELECT GREATEST(0, TIMESTAMPDIFF(
            SECOND, MIN(applying_transaction_original_commit_timestamp), NOW(6)))
          FROM performance_schema.replication_applier_status_by_worker
          WHERE channel_name = 'group_replication_applier' AND applying_transaction <> '') AS behind\
      """;

  private GroupReader() {}

  static GroupState read(MysqlSession session) throws SQLException {
    Map<String, String> settings = session.pairs(SETTINGS);
    if (settings.isEmpty()) {
      return GroupState.NONE;
    }
    List<Peer> members =
        session.rows(MEMBERS).stream()
            .filter(row -> !field(row, "uuid").isEmpty())
            .map(GroupReader::peer)
            .toList();
    Map<String, String> progress = session.row(PROGRESS).orElseThrow();
    return new GroupState(
        true,
        new Settings(
            field(settings, "group_replication_group_name"),
            field(settings, "group_replication_local_address"),
            field(settings, "group_replication_bootstrap_group").equals("ON")),
        view(field(progress, "view")),
        members,
        GtidSet.parse(field(progress, "received")),
        members.isEmpty()
            ? OptionalLong.empty()
            : OptionalLong.of(number(field(progress, "behind"))));
  }

  private static Peer peer(Map<String, String> row) {
    String state = field(row, "state");
    return new Peer(
        field(row, "uuid"),
        field(row, "host"),
        (int) number(field(row, "port")),
        // A state that a later MySQL version adds counts as unreachable.
        state.matches("ONLINE|RECOVERING|OFFLINE|ERROR") ? State.valueOf(state) : State.UNREACHABLE,
        field(row, "role").equals("PRIMARY"),
        EngineVersion.tryParse(field(row, "version")));
  }

  /** Parses a view id such as {@code 17660929153364911:4}. */
  private static Optional<View> view(String text) {
    int colon = text.lastIndexOf(':');
    return colon < 0
        ? Optional.empty()
        : Optional.of(new View(text.substring(0, colon), number(text.substring(colon + 1))));
  }

  private static long number(String text) {
    return text.matches("\\d{1,18}") ? Long.parseLong(text) : 0;
  }

  private static String field(Map<String, String> row, String name) {
    return row.getOrDefault(name, "");
  }
}
