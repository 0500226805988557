package io.upm.plugin.mysql.backup;

import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.client.LocalMysql;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import java.sql.SQLException;

/**
 * Refuses to back up a replica that has no data and receives none, as on a new volume. Its backup
 * would pass verification, be the newest one, and restore an empty database.
 */
final class BlankReplica {
  private BlankReplica() {}

  static void refuse(ActionContext context) {
    if (MysqlEngine.replicates(context.instance().mode())
        && LocalMysql.query(context, BlankReplica::isBlank)) {
      throw PluginException.user(
          "unit %s has no transactions and isn't connected to a source, so its backup would be empty: back up another unit"
              .formatted(context.instance().identity().unit()));
    }
  }

  private static boolean isBlank(MysqlSession session) throws SQLException {
    return !session.isWritable()
        && session.executed().isEmpty()
        && session.rows("SHOW REPLICA STATUS").stream()
            .noneMatch(channel -> "Yes".equals(channel.get("replica_io_running")));
  }
}
