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
  private static final Set<Integer> DENIED = Set.of(1044, 1045, 1142, 1143, 1227, 1370, 1410, 1419, 1698);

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
      Pattern.compile("(?s)(?:Worker [^;]*; )?Error '[\\w ]+ user '[^']*'@'[^']*' (?:to database '([^']+)'' on query|for routine '([^.]+)\\.).*");

  /** The source writes this start of a statement itself, whatever its user has typed. */
  private static final Pattern DEFINITION =
      Pattern.compile(
          "(?:CREATE|(?:CREATE|CREATE OR REPLACE|ALTER) ALGORITHM=\\w+) DEFINER=(?<user>%1$s)@(?<host>%1$s) (?<rest>SQL SECURITY INVOKER |EVENT )?"
              .formatted("(?:`[^`]*+`)++|(?:\"[^\"]*+\")++|[^`\"@ ]*+"));

  private static final Pattern DEFINER_DENIED = Pattern.compile("(?:Worker [^;]*; )?Error '[^']*SET_(?:ANY_DEFINER|USER_ID)");

  /** Returns the end of the statement in the source's log. Only parallel workers report it. */
  Optional<SourcePosition> end() {
    Matcher position = POSITION.matcher(message);
    return position.lookingAt()
        ? Optional.of(new SourcePosition(position.group(1), Long.parseLong(position.group(2))))
        : Optional.empty();
  }

  boolean isDenied() {
    return DENIED.contains(error);
  }

  Remedy remedy(ImportedDatabases databases) {
    Matcher missing = MISSING_DATABASE.matcher(message);
    if (missing.matches()) {
      String database = Objects.requireNonNullElse(missing.group(1), missing.group(2));
      return databases.names().contains(database) ? Remedy.NONE : Remedy.SKIP;
    }
    String text = text();
    if (!isDenied() || text.isEmpty()) {
      return Remedy.NONE;
    }
    return isDeniedIn(databases) || (needsSuper() && error != DATABASE_DENIED) ? Remedy.ADMIT : Remedy.SKIP;
  }

  boolean needsSuper() {
    String text = text();
    if (text.startsWith("CREATE") || text.startsWith("ALTER ALGORITHM")) {
      return DEFINITION.matcher(text).lookingAt();
    }
    // That leaves ALTER EVENT and DROP TRIGGER, which the source logs as they were typed.
    return error == NEEDS_SUPER || DEFINER_DENIED.matcher(message).lookingAt();
  }

  /** Whether the server itself says that the statement is about one of these databases. */
  boolean isDeniedIn(ImportedDatabases databases) {
    Matcher denied = DENIED_DATABASE.matcher(message);
    return isDenied() && denied.matches() && databases.names().contains(Objects.requireNonNullElse(denied.group(1), denied.group(2)));
  }

  /** Returns the account as which a client could run the new object. Events wait for the cutover. */
  Optional<String> definer() {
    Matcher definition = DEFINITION.matcher(text());
    return definition.lookingAt() && definition.group("rest") == null
        ? Optional.of(unquoted(definition.group("user")) + "@" + unquoted(definition.group("host")))
        : Optional.empty();
  }

  /** It is empty if a name, such as that of the default database, imitates the start of the quote. */
  private String text() {
    int start = message.indexOf(QUERY);
    return start >= 0 && start == message.lastIndexOf(QUERY) ? message.substring(start + QUERY.length()) : "";
  }

  private static String unquoted(String name) {
    if (!name.startsWith("`") && !name.startsWith("\"")) {
      return name;
    }
    String quote = name.substring(0, 1);
    return name.substring(1, name.length() - 1).replace(quote + quote, quote);
  }
}
