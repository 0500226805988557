package io.upm.plugin.mysql.importing;

import io.upm.plugin.mysql.dump.SourcePosition;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A transaction that an import's channel could not apply, and the decision what to do with it.
 *
 * @param message the server's error, which quotes the start of a failed statement
 */
record FailedStatement(int error, String message, String gtid) {
  /** What the channel does with the transaction. */
  enum Remedy {
    /** Apply it with more privileges, unless its {@link #definer} would gain some. */
    ADMIT,
    /** It concerns accounts or other databases. The cutover's comparison would reveal a mistake. */
    SKIP,
    NONE
  }

  /** The errors for a missing privilege. */
  private static final Set<Integer> DENIED =
      Set.of(1044, 1045, 1142, 1143, 1227, 1370, 1410, 1419, 1698);

  private static final int DATABASE_DENIED = 1044;

  /** With a binary log, any DDL for a trigger or a function needs SUPER. */
  private static final int NEEDS_SUPER = 1419;

  private static final String QUERY = "'. Query: '";
  private static final Pattern POSITION = Pattern.compile("[^;]*? log (\\S+), end_log_pos (\\d+)");

  /** Matches the failure of DDL for a routine, and captures the routine's database. */
  private static final Pattern MISSING_DATABASE =
      Pattern.compile(
          "(?s)(?:Worker [^;]*; )?Error '(?:Unknown database '([^']+)'|(?:PROCEDURE|FUNCTION) ([^.]+)\\.\\S+ does not exist)' on query.*");

  /** Captures the database in which the applier may not change a routine or an event. */
  private static final Pattern DENIED_DATABASE =
      Pattern.compile(
          "(?s)(?:Worker [^;]*; )?Error '[\\w ]+ user '[^']*'@'[^']*' (?:to database '([^']+)'' on query|for routine '([^.]+)\\.).*");

  /** The source writes this start of a statement itself, whatever its user has typed. */
  private static final Pattern DEFINITION =
      Pattern.compile(
          "(?:CREATE|(?:CREATE|CREATE OR REPLACE|ALTER) ALGORITHM=\\w+) DEFINER=(?<user>%1$s)@(?<host>%1$s) (?<rest>SQL SECURITY INVOKER |EVENT )?"
              .formatted("(?:`[^`]*+`)++|(?:\"[^\"]*+\")++|[^`\"@ ]*+"));

  private static final Pattern DEFINER_DENIED =
      Pattern.compile("(?:Worker [^;]*; )?Error '[^']*SET_(?:ANY_DEFINER|USER_ID)");

  private static final String LEADING_COMMENTS =
      "(?is)(?:\\s|/\\*!\\d*|/\\*.*?\\*/|(?:#|--)[^\\n]*)*+";

  /** The server checks the applier's privileges for these before it applies the filter. */
  private static final Pattern GRANT_CHANGE =
      Pattern.compile(LEADING_COMMENTS + "(?:GRANT|REVOKE)\\b");

  /** The channel's filter has let such a statement through, so it changes imported tables. */
  private static final Pattern TABLE_CHANGE =
      Pattern.compile(
          LEADING_COMMENTS
              + "(?:INSERT|REPLACE|UPDATE|DELETE|LOAD|WITH|SELECT|TRUNCATE|XA|(?:CREATE|ALTER|DROP|RENAME)\\s+(?:TEMPORARY\\s+)?TABLES?)\\b");

  /** It needs SUPER on the source too, and has no definer. */
  private static final Pattern REFERENCE_SYSTEM =
      Pattern.compile("(?i)CREATE\\s+(?:OR\\s+REPLACE\\s+)?SPATIAL\\s+REFERENCE\\s");

  /** The server truncates a worker's error after about this much of the statement's own. */
  private static final int COMPARED_LENGTH = 700;

  /** A second attempt may run in another worker, and get another assigned GTID. */
  boolean isSameAs(FailedStatement other) {
    return ownError().equals(other.ownError())
        && (end().isEmpty() || other.end().isEmpty() || end().equals(other.end()));
  }

  private String ownError() {
    String own = message.replaceFirst("^Worker [^;]*; ", "");
    return own.substring(0, Math.min(own.length(), COMPARED_LENGTH));
  }

  /** Returns the end of the statement in the source's log. Only parallel workers report it. */
  Optional<SourcePosition> end() {
    Matcher position = POSITION.matcher(message);
    return position.lookingAt()
        ? Optional.of(new SourcePosition(position.group(1), Long.parseLong(position.group(2))))
        : Optional.empty();
  }

  private boolean isDenied() {
    return DENIED.contains(error);
  }

  Remedy remedy(ImportedDatabases databases) {
    String text = text();
    if (TABLE_CHANGE.matcher(text).lookingAt()) {
      return Remedy.NONE;
    }
    if (isAboutAnotherDatabase(databases) || GRANT_CHANGE.matcher(text).lookingAt()) {
      return Remedy.SKIP;
    }
    if (!isDenied() || text.isEmpty()) {
      return Remedy.NONE;
    }
    return isDeniedIn(databases) || (needsSuper() && error != DATABASE_DENIED)
        ? Remedy.ADMIT
        : Remedy.SKIP;
  }

  /** Whether the server itself names a database that is not imported. */
  boolean isAboutAnotherDatabase(ImportedDatabases databases) {
    return database(isDenied() ? DENIED_DATABASE : MISSING_DATABASE)
            .filter(name -> !databases.names().contains(name))
            .isPresent()
        // Such an error is about what the view reads. The filter has accepted the view itself.
        && !text().matches("(?s)(CREATE|CREATE OR REPLACE|ALTER) ALGORITHM=.*");
  }

  private Optional<String> database(Pattern pattern) {
    Matcher named = pattern.matcher(message);
    return named.matches()
        ? Optional.of(Objects.requireNonNullElse(named.group(1), named.group(2)))
        : Optional.empty();
  }

  boolean needsSuper() {
    String text = text();
    if (REFERENCE_SYSTEM.matcher(text).lookingAt()) {
      return true;
    }
    if (text.startsWith("CREATE") || text.startsWith("ALTER ALGORITHM")) {
      return DEFINITION.matcher(text).lookingAt();
    }
    // That leaves ALTER EVENT and DROP TRIGGER, which the source logs as they were typed.
    return error == NEEDS_SUPER || DEFINER_DENIED.matcher(message).lookingAt();
  }

  /** Whether the server itself says that the statement is about one of these databases. */
  boolean isDeniedIn(ImportedDatabases databases) {
    return isDenied() && database(DENIED_DATABASE).filter(databases.names()::contains).isPresent();
  }

  /**
   * Returns the account as which a client could run the new object. Events wait for the cutover.
   */
  Optional<String> definer() {
    Matcher definition = DEFINITION.matcher(text());
    return definition.lookingAt() && definition.group("rest") == null
        ? Optional.of(unquoted(definition.group("user")) + "@" + unquoted(definition.group("host")))
        : Optional.empty();
  }

  /**
   * It is empty if a name, such as that of the default database, imitates the start of the quote.
   */
  private String text() {
    int start = message.indexOf(QUERY);
    return start >= 0 && start == message.lastIndexOf(QUERY)
        ? message.substring(start + QUERY.length())
        : "";
  }

  private static String unquoted(String name) {
    if (!name.startsWith("`") && !name.startsWith("\"")) {
      return name;
    }
    String quote = name.substring(0, 1);
    return name.substring(1, name.length() - 1).replace(quote + quote, quote);
  }
}
