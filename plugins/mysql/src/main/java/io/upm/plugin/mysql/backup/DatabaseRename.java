package io.upm.plugin.mysql.backup;

import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.client.Sql;
import io.upm.spi.PluginException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Handles references to the old name of a database that was restored under a new one. A view
 * qualifies each function call with the database, so views are rewritten to call the restored
 * functions. Only the authors of routines, triggers and events know what they meant, so those are
 * reported instead.
 */
public final class DatabaseRename {
  /** The error for a view whose function doesn't exist. */
  private static final String MISSING_ROUTINE = "ERROR 1305 ";

  /** Matches string literals and comments, in which a name is no reference. */
  private static final String STRINGS_AND_COMMENTS =
      "'(?:[^'\\\\]|\\\\.|'')*+'|/\\*.*?\\*/|(?<!\\S)(?:--\\s|#)[^\\n]*+";

  private static final String VIEWS =
      "SELECT table_name AS name, view_definition AS text FROM information_schema.views"
          + " WHERE table_schema = ? ORDER BY table_name";

  private static final String FUNCTIONS =
      "SELECT routine_name AS name FROM information_schema.routines"
          + " WHERE routine_schema = ? AND routine_type = 'FUNCTION'";

  private static final List<String> PROGRAMS =
      List.of(
          "SELECT routine_name AS name, routine_definition AS text FROM information_schema.routines"
              + " WHERE routine_schema = ? ORDER BY routine_name",
          "SELECT trigger_name AS name, action_statement AS text FROM information_schema.triggers"
              + " WHERE trigger_schema = ? ORDER BY trigger_name",
          "SELECT event_name AS name, event_definition AS text FROM information_schema.events"
              + " WHERE event_schema = ? ORDER BY event_name");

  private final String newName;
  private final MysqlSession server;

  /** Matches a call of a function in the old database, as the server stores it in a view. */
  private final Pattern call;

  /** Matches the old name as a qualifier, as people write it. */
  private final Pattern mention;

  /**
   * @param oldName the database's name in the backup
   * @param newName its new name
   */
  public DatabaseRename(String oldName, String newName, MysqlSession server) {
    this.newName = newName;
    this.server = server;
    this.call =
        Pattern.compile(
            STRINGS_AND_COMMENTS
                + "|"
                + Pattern.quote(Sql.quoted(oldName))
                + "\\.`(?<name>(?:[^`]|``)++)`(?=\\()",
            Pattern.DOTALL);
    this.mention =
        Pattern.compile(
            STRINGS_AND_COMMENTS
                + "|(?<![\\w$`.])(?<name>%1$s|`%1$s`)\\s*\\.".formatted(Pattern.quote(oldName)),
            Pattern.DOTALL);
  }

  /**
   * Rewrites the views.
   *
   * @return the names of the objects that still refer to the old database
   */
  List<String> updateReferences() throws SQLException {
    Set<String> functions =
        server.rows(FUNCTIONS, newName).stream()
            .map(row -> row.getOrDefault("name", "").toLowerCase(Locale.ROOT))
            .collect(Collectors.toSet());
    for (String view : objectsMatching(VIEWS, call)) {
      rewriteView(view, functions);
    }
    return findReferences();
  }

  /** Returns the names of the objects that refer to the old database. */
  public List<String> findReferences() throws SQLException {
    var remaining = new ArrayList<>(objectsMatching(VIEWS, call));
    for (String programs : PROGRAMS) {
      remaining.addAll(objectsMatching(programs, mention));
    }
    return remaining;
  }

  private List<String> objectsMatching(String query, Pattern oldName) throws SQLException {
    return server.rows(query, newName).stream()
        .filter(row ->
            oldName
                .matcher(row.getOrDefault("text", ""))
                .results()
                .anyMatch(match -> match.group("name") != null))
        .map(row -> row.getOrDefault("name", ""))
        .toList();
  }

  /** Keeps the view's definer and collation. */
  private void rewriteView(String view, Set<String> functions) throws SQLException {
    Map<String, String> definition =
        server
            .row("SHOW CREATE VIEW %s.%s".formatted(Sql.quoted(newName), Sql.quoted(view)))
            .orElseThrow();
    String statement = definition.getOrDefault("create view", "");
    String rewritten = call.matcher(statement).replaceAll(match -> rewriteCall(match, functions));
    if (!rewritten.equals(statement)) {
      server.run(
          "SET SESSION collation_connection = ?",
          definition.getOrDefault("collation_connection", ""));
      server.run(rewritten.replaceFirst("^CREATE ", "CREATE OR REPLACE "));
      server.run("SET NAMES utf8mb4");
    }
  }

  private String rewriteCall(MatchResult match, Set<String> functions) {
    String function = match.group("name");
    boolean here =
        function != null
            && functions.contains(function.replace("``", "`").toLowerCase(Locale.ROOT));
    return Matcher.quoteReplacement(
        here ? "%s.`%s`".formatted(Sql.quoted(newName), function) : match.group());
  }

  /** Explains a failed load: the dump has the old name, and a view's functions must exist. */
  static PluginException explain(PluginException failure, String oldName, String newName) {
    String message = String.valueOf(failure.getMessage());
    return !oldName.equals(newName) && message.contains(MISSING_ROUTINE)
        ? PluginException.user(
            ("a view calls a function of database %s, which no longer exists: restore it"
                    + " without targetDatabase. The error was: %s")
                .formatted(oldName, message),
            failure)
        : failure;
  }
}
