package io.upm.plugin.mysql.client;

import java.sql.SQLException;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Connections of a server's clients; replicas are none. */
public final class MysqlClients {
  private static final Set<String> SYSTEM_USERS = Set.of("system user", "event_scheduler");

  /** No such thread; not its owner; no privilege. */
  private static final Set<Integer> NOT_TO_BE_KILLED = Set.of(1094, 1095, 1227);

  private MysqlClients() {}

  /**
   * Ends them, so that those who write connect anew, to whoever takes writes then. One that is gone
   * meanwhile, or that this account must not end, is left; so is this session itself.
   *
   * @param spared user whose connections stay; empty for none
   * @return ids of those that were ended
   */
  public static Set<String> cut(MysqlSession session, String spared) throws SQLException {
    String own = session.value("SELECT CONNECTION_ID()");
    var cut = new TreeSet<String>();
    for (Map<String, String> row : session.rows("SHOW PROCESSLIST")) {
      String user = row.getOrDefault("user", "");
      String id = row.getOrDefault("id", "0");
      boolean client =
          !id.equals(own)
              && !user.equals(spared)
              && !SYSTEM_USERS.contains(user)
              && !row.getOrDefault("command", "").startsWith("Binlog Dump");
      if (client && kill(session, Long.parseLong(id))) {
        cut.add(id);
      }
    }
    return cut;
  }

  /** Ends a thread; returns false if it is gone, or this account must not end it. */
  static boolean kill(MysqlSession session, long id) throws SQLException {
    try {
      session.run("KILL ?", id);
      return true;
    } catch (SQLException e) {
      if (!NOT_TO_BE_KILLED.contains(e.getErrorCode())) {
        throw e;
      }
      return false;
    }
  }
}
