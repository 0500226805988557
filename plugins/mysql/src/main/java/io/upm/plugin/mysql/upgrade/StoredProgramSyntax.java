package io.upm.plugin.mysql.upgrade;

import io.upm.plugin.mysql.client.LocalMysql;
import io.upm.plugin.mysql.client.MysqlFailure;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.client.Sql;
import io.upm.plugin.mysql.client.VerbatimSession;
import io.upm.plugin.mysql.engine.PrivateServer;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Lets the target parse every routine, trigger and event. A server refuses to convert the data if
 * one of them has a removed statement or a newly reserved word.
 *
 * <p>The test server is read-only meanwhile, so it parses each definition and creates nothing.
 */
final class StoredProgramSyntax {
  private static final int SYNTAX_ERROR = 1064;

  /** The rest of the server's message quotes the definition, which may have secrets. */
  private static final Pattern POSITION =
      Pattern.compile("near '(\\w{0,30}).*' at line (\\d+)$", Pattern.DOTALL);

  /** An upgrade replaces the programs in sys. */
  private static final String ROUTINES =
      """
      SELECT routine_type AS kind, routine_schema AS db, routine_name AS name
      FROM information_schema.routines
      WHERE routine_schema <> 'sys' AND routine_body = 'SQL' AND routine_definition IS NOT NULL
      ORDER BY 2, 3
      """;

  private static final String TRIGGERS =
      """
      SELECT 'TRIGGER' AS kind, trigger_schema AS db, trigger_name AS name
      FROM information_schema.triggers WHERE trigger_schema <> 'sys' ORDER BY 2, 3
      """;
  private static final String EVENTS =
      """
      SELECT 'EVENT' AS kind, event_schema AS db, event_name AS name
      FROM information_schema.events ORDER BY 2, 3
      """;

  /** The errors for a function or procedure, trigger, event and database that don't exist. */
  private static final List<Integer> DROPPED = List.of(1305, 1360, 1539, 1049);

  private StoredProgramSyntax() {}

  static List<String> findErrors(MysqlSession live, PrivateServer test) throws SQLException {
    var found = new ArrayList<String>();
    try (VerbatimSession parser = test.openVerbatimSession()) {
      parser.setTimeout(LocalMysql.TIMEOUT);
      send(parser, "SET NAMES utf8mb4, GLOBAL super_read_only = ON");
      send(parser, "USE mysql");
      for (String query : List.of(ROUTINES, TRIGGERS, EVENTS)) {
        for (Map<String, String> program : live.rows(query)) {
          String kind = program.getOrDefault("kind", "");
          String name =
              Sql.quoted(program.getOrDefault("db", ""), program.getOrDefault("name", ""));
          Optional<Map<String, String>> definition = showCreate(live, kind, name);
          if (definition.isPresent()) {
            parse(parser, kind, definition.get())
                .map(position ->
                    "The %s %s has a removed statement or a newly reserved word%s. Recreate it without the statement, or with the word in backticks. To see it, run: SHOW CREATE %s %s;"
                        .formatted(kind.toLowerCase(Locale.ROOT), name, position, kind, name))
                .ifPresent(found::add);
          }
        }
      }
    }
    return found;
  }

  private static Optional<Map<String, String>> showCreate(
      MysqlSession live, String kind, String name) throws SQLException {
    try {
      return live.row("SHOW CREATE %s %s".formatted(kind, name));
    } catch (SQLException e) {
      if (DROPPED.contains(e.getErrorCode())) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /** Returns the position of a syntax error. Any other refusal comes after the parser. */
  private static Optional<String> parse(
      VerbatimSession parser, String kind, Map<String, String> definition) throws SQLException {
    String column =
        kind.equals("TRIGGER")
            ? "sql original statement"
            : "create " + kind.toLowerCase(Locale.ROOT);
    try {
      send(parser, "SET sql_mode = " + Sql.literal(definition.getOrDefault("sql_mode", "")));
      send(parser, definition.getOrDefault(column, ""));
      return Optional.empty();
    } catch (SQLException e) {
      if (!MysqlFailure.isServerError(e)) {
        throw e;
      }
      if (e.getErrorCode() != SYNTAX_ERROR) {
        return Optional.empty();
      }
      Matcher near = POSITION.matcher(String.valueOf(e.getMessage()));
      return Optional.of(
          near.find() ? " near \"%s\" in line %s".formatted(near.group(1), near.group(2)) : "");
    }
  }

  private static void send(VerbatimSession parser, String statement) throws SQLException {
    parser.run(statement.getBytes(StandardCharsets.UTF_8));
  }
}
