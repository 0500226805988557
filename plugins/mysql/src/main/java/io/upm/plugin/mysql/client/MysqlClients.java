package io.upm.plugin.mysql.client;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Disconnects a server's clients. Replicas don't count as clients. */
public final class MysqlClients {
  /**
   * The options of every {@code mysql} client that reads users' names or definitions. They turn off
   * the client's own commands, such as {@code system}, and its access to files.
   */
  public static final List<String> CLIENT_OPTIONS =
      List.of(
          "--binary-mode",
          "--local-infile=0",
          "--comments",
          "--default-character-set=utf8mb4",
          "--max-allowed-packet=1G");

  private static final Set<String> SYSTEM_USERS = Set.of("system user", "event_scheduler");

  /** The errors for an unknown thread, another user's thread and a missing privilege. */
  private static final Set<Integer> NOT_TO_BE_KILLED = Set.of(1094, 1095, 1227);

  /** A connection. Its address has no port, and is {@code localhost} for the socket. */
  private record Client(String id, String user, String address) {}

  private MysqlClients() {}

  /**
   * Kills client connections, so that writers reconnect to the new source. It skips this session,
   * and connections that are gone or that this account may not kill.
   *
   * @param exemptUser a user whose connections stay; empty for none
   * @return the ids of the killed connections
   */
  public static Set<String> disconnectAll(MysqlSession session, String exemptUser)
      throws SQLException {
    return disconnectIf(session, client -> !client.user().equals(exemptUser));
  }

  /** Like {@link #disconnectAll}, but only for the connections with these ids. */
  public static void disconnect(MysqlSession session, Set<String> ids) throws SQLException {
    disconnectIf(session, client -> ids.contains(client.id()));
  }

  /** Like {@link #disconnectAll}, but only for the connections of a user from some addresses. */
  public static void disconnectUser(MysqlSession session, String name, Predicate<String> byAddress)
      throws SQLException {
    disconnectIf(session, client -> client.user().equals(name) && byAddress.test(client.address()));
  }

  private static Set<String> disconnectIf(MysqlSession session, Predicate<Client> selected)
      throws SQLException {
    String ownId = session.value("SELECT CONNECTION_ID()");
    var disconnected = new TreeSet<String>();
    for (Map<String, String> row : session.rows("SHOW PROCESSLIST")) {
      String user = row.getOrDefault("user", "");
      String id = row.getOrDefault("id", "0");
      String address = row.getOrDefault("host", "").replaceFirst(":\\d+$", "");
      boolean client =
          !id.equals(ownId)
              && selected.test(new Client(id, user, address))
              && !SYSTEM_USERS.contains(user)
              && !row.getOrDefault("command", "").startsWith("Binlog Dump");
      if (client && kill(session, Long.parseLong(id))) {
        disconnected.add(id);
      }
    }
    return disconnected;
  }

  /** Kills a thread. Returns false if it is gone, or this account may not kill it. */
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
