package io.upm.plugin.mysql.importing;

import io.upm.plugin.kit.client.SqlSession;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/**
 * The views and stored programs of an import on one of its servers, with the accounts that they run
 * as.
 */
record ImportedDefiners(List<Map<String, String>> objects) {
  static final String GAINING =
      "These objects would get the server-wide privileges that their definers have in the UnitSet: %s. Recreate them with another definer.";

  /**
   * All routines count, because ALTER ROUTINE can change their SQL SECURITY. A condition follows.
   */
  private static final String DEFINED_OBJECTS =
      """
      SELECT CONCAT(db, '.', object) AS name, definer, security_type FROM (
        SELECT table_schema, table_name, definer, security_type FROM information_schema.views WHERE security_type = 'DEFINER'
        UNION ALL SELECT routine_schema, routine_name, definer, security_type FROM information_schema.routines
        UNION ALL SELECT trigger_schema, trigger_name, definer, 'DEFINER' FROM information_schema.triggers
        UNION ALL SELECT event_schema, event_name, definer, 'DEFINER' FROM information_schema.events) o (db, object, definer, security_type) WHERE
      """;

  static ImportedDefiners read(SqlSession server, ImportedDatabases databases) throws SQLException {
    return new ImportedDefiners(
        server.rows(DEFINED_OBJECTS + databases.contain("db") + " ORDER BY name"));
  }

  /**
   * Names the objects whose definers are privileged on the target, and not known to be so on the
   * source.
   */
  List<String> gainingPrivileges(SqlSession source, SqlSession target) throws SQLException {
    GainingAccounts gaining = GainingAccounts.read(source, target);
    return objects.stream()
        .filter(row -> gaining.contains(row.getOrDefault("definer", "")))
        .map(row -> "%s (%s)".formatted(row.get("name"), row.get("definer")))
        .toList();
  }
}
