package io.upm.plugin.mysql.activity;

import io.upm.plugin.mysql.client.LocalMysql;
import io.upm.plugin.mysql.client.MysqlFailure;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.spi.action.ActionContext;
import io.upm.spi.capability.TargetSession;
import java.nio.file.Path;
import java.sql.SQLException;

/** Cancels statements and ends sessions. */
public final class MysqlSessionSignals {
  static final String CLIENTS =
      "p.user <> 'system user' AND p.command <> 'Daemon' AND p.command NOT LIKE 'Binlog Dump%'";

  /** A commit that is killed while it waits for a replica may be acknowledged without one. */
  static final String INTERRUPTIBLE =
      "COALESCE(p.state, '') NOT LIKE '%semi-sync%' AND COALESCE(p.state, '') NOT LIKE '%handler commit%'";

  private MysqlSessionSignals() {}

  public static boolean cancel(TargetSession target, ActionContext context) {
    return send("KILL QUERY ", target, context);
  }

  public static boolean terminate(TargetSession target, ActionContext context) {
    return send("KILL CONNECTION ", target, context);
  }

  /** Ids begin again at each start of the server, which writes its pid file then. */
  static String serverStart(MysqlSession session) throws SQLException {
    return String.valueOf(Path.of(session.global("pid_file")).toFile().lastModified());
  }

  private static boolean send(String command, TargetSession target, ActionContext context) {
    try (MysqlSession session = LocalMysql.open(context)) {
      if (!target.id().matches("\\d+")
          || !target.startedAt(serverStart(session))
          || session
              .rows(
                  "SELECT id FROM information_schema.processlist p WHERE id = ? AND %s AND %s"
                      .formatted(CLIENTS, INTERRUPTIBLE),
                  target.id())
              .isEmpty()) {
        return false;
      }
      session.run(command + Long.parseLong(target.id()));
      return true;
    } catch (SQLException e) {
      throw MysqlFailure.queryFailed(e);
    }
  }
}
