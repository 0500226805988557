package io.upm.plugin.mysql.binlog;

import io.upm.records.recovery.Accident;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * What a logged statement has dropped or truncated. Has no side effects.
 *
 * @param table empty for a database
 */
public record DestructiveStatement(Accident.Kind kind, String database, String table) {
  private static final Set<String> SYSTEM_DATABASES = Set.of("mysql", "sys", "performance_schema");

  /** A restarted server logs this for each MEMORY table. */
  private static final String IMPLICIT = "implicitly emptying in-memory table */";

  /** Returns an entry for each object. A table that has lost a partition counts as truncated. */
  public static List<DestructiveStatement> parse(LoggedStatement statement) {
    var tokens = new SqlTokens(statement.text());
    List<DestructiveStatement> found = List.of();
    if (tokens.accept("DROP")) {
      found = parseDrop(tokens, statement);
    } else if (tokens.accept("TRUNCATE") && !statement.text().endsWith(IMPLICIT)) {
      tokens.accept("TABLE");
      found = List.of(readTable(Accident.Kind.TRUNCATE, tokens, statement));
    } else if (tokens.accept("ALTER") && tokens.accept("TABLE")) {
      DestructiveStatement table = readTable(Accident.Kind.TRUNCATE, tokens, statement);
      found = removesPartition(tokens) ? List.of(table) : List.of();
    }
    return found.stream().filter(one -> !SYSTEM_DATABASES.contains(one.database)).toList();
  }

  private static List<DestructiveStatement> parseDrop(SqlTokens tokens, LoggedStatement statement) {
    if (tokens.accept("DATABASE") || tokens.accept("SCHEMA")) {
      if (hasFoundNothing(tokens, statement)) {
        return List.of();
      }
      // The event names the dropped database, in UTF-8 whatever the client's character set is.
      return List.of(
          new DestructiveStatement(
              Accident.Kind.DROP_DATABASE, statement.database(), /* table= */ ""));
    }
    var tables = new ArrayList<DestructiveStatement>();
    if (tokens.accept("TABLE") && !hasFoundNothing(tokens, statement)) {
      do {
        tables.add(readTable(Accident.Kind.DROP_TABLE, tokens, statement));
      } while (tokens.accept(","));
    }
    return tables;
  }

  /**
   * The server also logs IF EXISTS for a missing object, but then without an InnoDB transaction.
   * The event of a MyISAM table is the same, so it is left out too.
   */
  private static boolean hasFoundNothing(SqlTokens tokens, LoggedStatement statement) {
    return tokens.accept("IF") && tokens.accept("EXISTS") && !statement.inEngine();
  }

  private static boolean removesPartition(SqlTokens tokens) {
    while (tokens.hasNext()) {
      if (!tokens.accept("DROP") && !tokens.accept("TRUNCATE")) {
        tokens.next();
      } else if (tokens.accept("PARTITION")) {
        // TRUNCATE is not reserved, so it may be a name before PARTITION BY.
        return !tokens.accept("BY");
      }
    }
    return false;
  }

  private static DestructiveStatement readTable(
      Accident.Kind kind, SqlTokens tokens, LoggedStatement statement) {
    String first = tokens.next();
    return tokens.accept(".")
        ? new DestructiveStatement(kind, first, tokens.next())
        : new DestructiveStatement(kind, statement.database(), first);
  }
}
