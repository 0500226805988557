package io.upm.plugin.mysql.backup;

import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.client.Sql;
import io.upm.plugin.mysql.client.VerbatimSession;
import io.upm.plugin.mysql.dump.StoredProgram;
import io.upm.plugin.mysql.engine.PrivateServer;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Keeps users' triggers from firing during a masking, where they could copy old values into other
 * tables. MySQL can't disable a trigger, so each is replaced by a placeholder that does nothing.
 * The script can drop that, also with its table. Those that remain get their bodies back.
 */
final class SuspendedTriggers {
  private static final String PLACEHOLDER = "DO 'suspended by UPM'";

  private static final String TRIGGERS =
      "SELECT trigger_schema AS db, trigger_name AS name, event_object_table AS parent, action_timing AS timing, event_manipulation AS operation FROM information_schema.triggers";

  /** The statements that recreate each trigger, in the order in which they fire. */
  private final Map<StoredProgram, List<String>> originals = new LinkedHashMap<>();

  private final PrivateServer server;

  SuspendedTriggers(PrivateServer server) {
    this.server = server;
  }

  void suspend(MysqlSession session) throws SQLException {
    for (Map<String, String> row :
        session.rows(TRIGGERS + " WHERE trigger_schema <> 'sys' ORDER BY action_order")) {
      StoredProgram trigger = trigger(row);
      List<String> statements = trigger.read(session).statements();
      // The server refuses to write to the table of a trigger that it can't parse.
      if (!statements.isEmpty()) {
        originals.put(trigger, statements);
        session.run("DROP TRIGGER " + qualifiedName(trigger));
        session.run(
            "CREATE TRIGGER %s %s %s ON %s FOR EACH ROW %s"
                .formatted(
                    qualifiedName(trigger),
                    row.get("timing"),
                    row.get("operation"),
                    Sql.quoted(trigger.database(), trigger.table()),
                    PLACEHOLDER));
      }
    }
  }

  void resume(MysqlSession session, MaskErrors errors) throws SQLException {
    var remaining = new HashSet<StoredProgram>();
    for (Map<String, String> row :
        session.rows(TRIGGERS + " WHERE action_statement = ?", PLACEHOLDER)) {
      StoredProgram trigger = trigger(row);
      if (!originals.containsKey(trigger)) {
        throw errors
            .script()
            .failure(
                "it renames the table of %s. Drop that trigger in the script.".formatted(trigger));
      }
      remaining.add(trigger);
      session.run("DROP TRIGGER " + qualifiedName(trigger));
    }
    try (VerbatimSession verbatim = server.openVerbatimSession()) {
      for (Map.Entry<StoredProgram, List<String>> original : originals.entrySet()) {
        if (remaining.contains(original.getKey())) {
          recreate(original.getKey(), original.getValue(), verbatim, errors);
        }
      }
    }
  }

  private static void recreate(
      StoredProgram trigger, List<String> statements, VerbatimSession session, MaskErrors errors) {
    try {
      session.run("SET NAMES utf8mb4".getBytes(StandardCharsets.UTF_8));
      session.run(("USE " + Sql.quoted(trigger.database())).getBytes(StandardCharsets.UTF_8));
      for (String statement : statements) {
        session.run(statement.getBytes(StandardCharsets.ISO_8859_1));
      }
    } catch (SQLException e) {
      throw errors.of(
          "%s no longer fits its table, so drop it in the script".formatted(trigger), e);
    }
  }

  private static StoredProgram trigger(Map<String, String> row) {
    return new StoredProgram(
        "TRIGGER",
        row.getOrDefault("db", ""),
        row.getOrDefault("name", ""),
        row.getOrDefault("parent", ""));
  }

  private static String qualifiedName(StoredProgram trigger) {
    return Sql.quoted(trigger.database(), trigger.name());
  }
}
