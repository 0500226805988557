package io.upm.plugin.mysql.group;

import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.client.ServerReader;
import io.upm.plugin.mysql.client.ServerReader.UnsupportedServerException;
import io.upm.plugin.mysql.event.ReportedEvents;
import io.upm.plugin.mysql.replication.ConvertedUnit;
import io.upm.plugin.mysql.replication.MysqlLogins;
import io.upm.spi.topology.Credential;
import io.upm.spi.topology.Nodes;
import io.upm.spi.topology.Reading;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;

/** Reads all members in parallel. */
final class GroupObserve {
  private static final Duration READ_TIMEOUT = Duration.ofSeconds(5);

  /** Shorter than the read timeout, so that the cause of a failure can still be reported. */
  private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(4);

  private GroupObserve() {}

  static GroupObservation observe(Nodes nodes) {
    return new GroupObservation(
        nodes.now(), readMembers(nodes), ReportedEvents.of(nodes), ConvertedUnit.among(nodes));
  }

  static Map<String, Reading<GroupMemberState>> readMembers(Nodes nodes) {
    Credential credential = nodes.credential(MysqlLogins.MANAGEMENT);
    return nodes.readAll(
        READ_TIMEOUT,
        node -> MysqlLogins.query(nodes, node, credential, SESSION_TIMEOUT, GroupObserve::read));
  }

  static GroupMemberState read(MysqlSession session)
      throws SQLException, UnsupportedServerException {
    return new GroupMemberState(ServerReader.read(session), GroupReader.read(session));
  }
}
