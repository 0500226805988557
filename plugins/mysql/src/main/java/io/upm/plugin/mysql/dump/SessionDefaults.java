package io.upm.plugin.mysql.dump;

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
public final class SessionDefaults implements AutoCloseable {
  private static final String NO_LIMIT = "18446744073709551615";

  /**
   * If this is off, a dump lacks the generated invisible primary keys. It exists from 8.0.30 on.
   */
  public static final String SHOW_GENERATED_KEYS =
      "show_gipk_in_create_table_and_information_schema";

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
  public static SessionDefaults forDump(ActionContext context) {
    var overrides = new LinkedHashMap<>(DUMP);
    if (context.instance().version().atLeast("8.0.30")) {
      overrides.put(SHOW_GENERATED_KEYS, "1");
    }
    return new SessionDefaults(context).change(overrides);
  }

  /** Overrides the variables for loading a dump. */
  public static SessionDefaults forLoad(ActionContext context) {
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
  public synchronized void restore() {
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
