package io.upm.plugin.mysql.backup;

import io.upm.plugin.mysql.client.LocalMysql;
import io.upm.plugin.mysql.client.MysqlFailure;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.spi.action.ActionContext;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Temporarily overrides global variables for a client program's session. Not all programs can set
 * them themselves, but a session inherits the global values when it starts. The previous values are
 * restored afterwards.
 */
final class SessionDefaults implements AutoCloseable {
  private static final String NO_LIMIT = "18446744073709551615";

  /** Limits for application queries must not abort or truncate a dump. */
  private static final Map<String, String> DUMP =
      Map.of("max_execution_time", "0", "max_join_size", NO_LIMIT, "sql_select_limit", NO_LIMIT);

  /** The maximum, because a value can be twice as long in a statement as in its table. */
  private static final Map<String, String> LOAD = Map.of("max_allowed_packet", "1073741824");

  private final ActionContext context;
  private final Map<String, String> previous = new LinkedHashMap<>();

  private SessionDefaults(ActionContext context) {
    this.context = context;
  }

  /** Overrides the variables for a dump. */
  static SessionDefaults forDump(ActionContext context) {
    return new SessionDefaults(context).change(DUMP);
  }

  /** Overrides the variables for loading a dump. */
  static SessionDefaults forLoad(ActionContext context) {
    return new SessionDefaults(context).change(LOAD);
  }

  private SessionDefaults change(Map<String, String> overrides) {
    try (MysqlSession session = LocalMysql.open(context)) {
      for (Map.Entry<String, String> each : overrides.entrySet()) {
        String name = each.getKey();
        String current =
            session
                .row("SELECT @@GLOBAL.%s AS present".formatted(name))
                .orElseThrow()
                .get("present");
        if (!each.getValue().equals(current)) {
          previous.put(name, String.valueOf(current));
          set(name, each.getValue(), session);
        }
      }
      return this;
    } catch (SQLException e) {
      restore();
      throw MysqlFailure.queryFailed(e);
    }
  }

  /**
   * Restores the previous values. It is idempotent, and safe once the program's session has
   * started.
   */
  synchronized void restore() {
    if (previous.isEmpty()) {
      return;
    }
    try (MysqlSession session = LocalMysql.open(context)) {
      for (Map.Entry<String, String> each : previous.entrySet()) {
        set(each.getKey(), each.getValue(), session);
      }
    } catch (SQLException e) {
      context.log(
          "variables can't be restored to %s: %s".formatted(previous, MysqlFailure.describe(e)));
    }
    previous.clear();
  }

  @Override
  public void close() {
    restore();
  }

  private static void set(String name, String value, MysqlSession session) throws SQLException {
    session.run("SET GLOBAL %s = %s".formatted(name, value));
  }
}
