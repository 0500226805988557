package io.upm.plugin.mysql.binlog;

import io.upm.spi.capability.Accident;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * What a logged statement has dropped, truncated or redefined. Has no side effects.
 *
 * @param table empty for a database
 * @param detail the name of the column, or those of the partitions; otherwise empty
 */
public record DestructiveStatement(
    Accident.Kind kind, String database, String table, String detail) {
  private static final Set<String> SYSTEM_DATABASES = Set.of("mysql", "sys", "performance_schema");

  /** A restarted server logs this for each MEMORY table. */
  private static final String IMPLICIT = "implicitly emptying in-memory table */";

  /** What ALTER TABLE can drop without losing data. All are reserved words. */
  private static final List<String> KEYS_AND_CONSTRAINTS =
      List.of("INDEX", "KEY", "FOREIGN", "PRIMARY", "CHECK", "CONSTRAINT");

  /** Whether a database has the server's own data, whose changes are no accidents. */
  public static boolean isSystemDatabase(String database) {
    return SYSTEM_DATABASES.contains(database);
  }

  /** Returns an entry for each database, table and column, and one for a table's partitions. */
  public static List<DestructiveStatement> parse(LoggedStatement statement) {
    var tokens = new SqlTokens(statement.text());
    List<DestructiveStatement> found = List.of();
    if (tokens.accept("DROP")) {
      found = parseDrop(tokens, statement);
    } else if (tokens.accept("TRUNCATE") && !statement.text().endsWith(IMPLICIT)) {
      tokens.accept("TABLE");
      found = List.of(readTable(Accident.Kind.TRUNCATE, tokens, statement));
    } else if (tokens.accept("ALTER") && tokens.accept("TABLE")) {
      found = parseAlter(readTable(Accident.Kind.TRUNCATE, tokens, statement), tokens);
    }
    return found.stream().filter(one -> !isSystemDatabase(one.database)).toList();
  }

  private static List<DestructiveStatement> parseDrop(SqlTokens tokens, LoggedStatement statement) {
    if (tokens.accept("DATABASE") || tokens.accept("SCHEMA")) {
      if (hasFoundNothing(tokens, statement)) {
        return List.of();
      }
      // The event names the dropped database, in UTF-8 whatever the client's character set is.
      return List.of(
          new DestructiveStatement(
              Accident.Kind.DROP_DATABASE,
              statement.database(),
              /* table= */ "",
              /* detail= */ ""));
    }
    if (tokens.accept("INDEX")) {
      tokens.next();
      tokens.accept("ON");
      return List.of(readTable(Accident.Kind.DROP_DEFINITION, tokens, statement));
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

  /** A clause starts after the table's name or a comma. Elsewhere, DROP belongs to ALTER COLUMN. */
  private static List<DestructiveStatement> parseAlter(
      DestructiveStatement table, SqlTokens tokens) {
    var found = new ArrayList<DestructiveStatement>();
    while (tokens.hasNext()) {
      if (tokens.accept("DROP")) {
        if (tokens.accept("PARTITION")) {
          found.add(table.with(Accident.Kind.DROP_PARTITION, readNames(tokens)));
        } else if (tokens.accept("COLUMN")
            || KEYS_AND_CONSTRAINTS.stream().noneMatch(tokens::accept)) {
          found.add(table.with(Accident.Kind.DROP_COLUMN, tokens.next()));
        } else {
          found.add(table.with(Accident.Kind.DROP_DEFINITION, /* newDetail= */ ""));
        }
      } else if (tokens.accept("MODIFY") || tokens.accept("CHANGE")) {
        tokens.accept("COLUMN");
        found.add(table.with(Accident.Kind.ALTER_COLUMN, tokens.next()));
      } else if (tokens.accept("TRUNCATE") && tokens.accept("PARTITION") && !tokens.accept("BY")) {
        // TRUNCATE is not reserved, so it may be a name before PARTITION BY.
        found.add(
            table.with(Accident.Kind.TRUNCATE, tokens.accept("ALL") ? "" : readNames(tokens)));
      }
      while (tokens.hasNext() && !tokens.accept(",")) {
        tokens.next();
      }
    }
    return found;
  }

  private static String readNames(SqlTokens tokens) {
    var names = new ArrayList<String>();
    do {
      names.add(tokens.next());
    } while (tokens.accept(","));
    return String.join(", ", names);
  }

  private DestructiveStatement with(Accident.Kind newKind, String newDetail) {
    return new DestructiveStatement(newKind, database, table, newDetail);
  }

  private static DestructiveStatement readTable(
      Accident.Kind kind, SqlTokens tokens, LoggedStatement statement) {
    String first = tokens.next();
    return tokens.accept(".")
        ? new DestructiveStatement(kind, first, tokens.next(), /* detail= */ "")
        : new DestructiveStatement(kind, statement.database(), first, /* detail= */ "");
  }
}
