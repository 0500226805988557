package io.upm.plugin.mysql.upgrade;

import io.upm.plugin.mysql.client.LocalMysql;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.client.Sql;
import io.upm.spi.action.ActionContext;
import io.upm.spi.engine.EngineVersion;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Finds the accounts and tables that a later release series doesn't support. {@link
 * TargetImageCheck} finds what only the target's server can tell.
 */
public final class LiveDataCheck {
  /** The data dictionary of a large server takes long to scan. */
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  /** The first version without each authentication plugin. */
  private static final Map<String, String> REMOVED_METHODS =
      Map.of("authentication_fido", "8.4", AccountMethod.NATIVE_PASSWORD, "9.0");

  private static final String FLOATING_COUNTERS =
      """
      SELECT table_schema AS db, table_name AS name, column_name AS col
      FROM information_schema.columns
      WHERE data_type IN ('float', 'double') AND extra LIKE '%auto_increment%'
      ORDER BY 1, 2
      """;

  /** KEY() without columns uses the primary key, or else a unique one. */
  private static final String PREFIXES_IN_PARTITION_KEYS =
      """
      SELECT DISTINCT s.table_schema AS db, s.table_name AS name, s.column_name AS col
      FROM (
          SELECT table_schema, table_name, partition_expression AS expression
          FROM information_schema.partitions WHERE partition_method LIKE '%KEY'
        UNION
          SELECT table_schema, table_name, subpartition_expression
          FROM information_schema.partitions WHERE subpartition_method LIKE '%KEY') AS p
      JOIN information_schema.statistics AS s USING (table_schema, table_name)
      WHERE s.sub_part IS NOT NULL AND s.non_unique = 0
        AND (COALESCE(p.expression, '') = ''
          OR LOCATE(BINARY LOWER(CONCAT('`', s.column_name, '`')), BINARY LOWER(p.expression)) > 0)
      ORDER BY 1, 2, 3
      """;

  private LiveDataCheck() {}

  /** Implements the action {@code check-upgrade}. */
  public static String run(EngineVersion target, ActionContext context) {
    Obstacles.requireNone(
        LocalMysql.query(context, session -> findObstacles(session, target)), target);
    return "No account or table prevents the change to MySQL %s.".formatted(target);
  }

  private static List<String> findObstacles(MysqlSession session, EngineVersion target)
      throws SQLException {
    session.within(TIMEOUT);
    EngineVersion running = runningVersion(session);
    var found = new ArrayList<String>();
    for (AccountMethod method : AccountMethod.readAll(session)) {
      String removed = REMOVED_METHODS.get(method.plugin());
      if (removed != null && running.before(removed) && target.atLeast(removed)) {
        found.add(method.describeLockout());
      }
    }
    if (running.before("8.4") && target.atLeast("8.4")) {
      found.addAll(
          describeColumns(
              session,
              FLOATING_COUNTERS,
              "Table %1$s has AUTO_INCREMENT on the floating-point column %2$s. Run: ALTER TABLE %1$s MODIFY %2$s BIGINT NOT NULL AUTO_INCREMENT;"));
      found.addAll(
          describeColumns(
              session,
              PREFIXES_IN_PARTITION_KEYS,
              "Table %1$s is partitioned by a key with a prefix of column %2$s. Index the whole column, or run: ALTER TABLE %1$s REMOVE PARTITIONING;"));
    }
    return found;
  }

  static EngineVersion runningVersion(MysqlSession session) throws SQLException {
    return EngineVersion.parse(session.global("version").replaceFirst("[^0-9.].*", ""));
  }

  /**
   * @param message a format whose arguments are the table and the column
   */
  private static List<String> describeColumns(MysqlSession session, String query, String message)
      throws SQLException {
    return session.rows(query).stream()
        .map(row ->
            message.formatted(
                Sql.quoted(row.getOrDefault("db", ""), row.getOrDefault("name", "")),
                Sql.quoted(row.getOrDefault("col", ""))))
        .toList();
  }
}
