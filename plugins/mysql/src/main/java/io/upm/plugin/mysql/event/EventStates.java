package io.upm.plugin.mysql.event;

import io.upm.plugin.mysql.binlog.LoggedStatement;
import io.upm.plugin.mysql.binlog.SqlTokens;
import java.text.Normalizer;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/**
 * Tracks which scheduled events are enabled on the source while its binary log is replayed. The
 * applier marks every event that it creates or alters as disabled on the replica, whatever the
 * statement says (manual, 19.5.1.16). So only the statements have the real state. Not thread-safe.
 */
public final class EventStates {
  private record Name(String database, String event) {}

  private final Map<Name, Boolean> enabled = new HashMap<>();
  private final boolean lowerCaseDatabases;

  /**
   * @param lowerCaseDatabases whether {@code lower_case_table_names} is on
   */
  public EventStates(boolean lowerCaseDatabases) {
    this.lowerCaseDatabases = lowerCaseDatabases;
  }

  /** Records an event that exists before the replay. */
  public void add(String database, String event, boolean isEnabled) {
    enabled.put(name(database, event), isEnabled);
  }

  /** Whether the event should run. An unknown one should, as after a backup without that list. */
  public boolean isEnabled(String database, String event) {
    return enabled.getOrDefault(name(database, event), true);
  }

  /** Records what a statement does to events, if anything. */
  public void follow(LoggedStatement statement) {
    var tokens = new SqlTokens(statement.text());
    String database = statement.database();
    if (tokens.accept("DROP")) {
      followDrop(tokens, database);
      return;
    }
    boolean creates = tokens.accept("CREATE");
    if (!creates && !tokens.accept("ALTER")) {
      return;
    }
    if (tokens.accept("DEFINER")) {
      tokens.skipDefiner();
    }
    if (!tokens.accept("EVENT")) {
      return;
    }
    boolean ifNotExists = acceptExistenceCheck(tokens);
    Name name = readName(tokens, database);
    if (ifNotExists && enabled.containsKey(name)) {
      return;
    }
    if (creates) {
      enabled.put(name, true);
    }
    followClauses(tokens, name, database);
  }

  private void followDrop(SqlTokens tokens, String database) {
    if (tokens.accept("EVENT")) {
      acceptExistenceCheck(tokens);
      enabled.remove(readName(tokens, database));
    } else if (tokens.accept("DATABASE") || tokens.accept("SCHEMA")) {
      acceptExistenceCheck(tokens);
      String dropped = databaseName(tokens.next());
      enabled.keySet().removeIf(name -> name.database().equals(dropped));
    }
  }

  /** The new name and the state come before the comment and the body. */
  private void followClauses(SqlTokens tokens, Name oldName, String database) {
    Name name = oldName;
    boolean isEnabled = enabled.getOrDefault(oldName, true);
    while (tokens.hasNext() && !tokens.accept("COMMENT") && !tokens.accept("DO")) {
      if (tokens.accept("RENAME") && tokens.accept("TO")) {
        name = readName(tokens, database);
      } else if (tokens.accept("ENABLE")) {
        isEnabled = true;
      } else if (tokens.accept("DISABLE")) {
        isEnabled = false;
      } else {
        tokens.next();
      }
    }
    enabled.remove(oldName);
    enabled.put(name, isEnabled);
  }

  private static boolean acceptExistenceCheck(SqlTokens tokens) {
    if (!tokens.accept("IF")) {
      return false;
    }
    tokens.accept("NOT");
    return tokens.accept("EXISTS");
  }

  private Name readName(SqlTokens tokens, String database) {
    String first = tokens.next();
    return tokens.accept(".") ? name(first, tokens.next()) : name(database, first);
  }

  /** The server compares event names without regard to case and accents. */
  private Name name(String database, String event) {
    String plain =
        Normalizer.normalize(event, Normalizer.Form.NFD)
            .replaceAll("\\p{InCombiningDiacriticalMarks}", "");
    return new Name(databaseName(database), plain.toLowerCase(Locale.ROOT));
  }

  private String databaseName(String database) {
    return lowerCaseDatabases ? database.toLowerCase(Locale.ROOT) : database;
  }
}
