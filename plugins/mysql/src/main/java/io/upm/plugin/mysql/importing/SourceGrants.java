package io.upm.plugin.mysql.importing;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The privileges in the output of {@code SHOW GRANTS}. An import must check them, because a server
 * hides the tables, triggers and events that an account may not read. It has no side effects.
 */
record SourceGrants(List<String> lines) {
  private static final Pattern LINE =
      Pattern.compile("(GRANT|REVOKE) (.+?) ON (?:\\*|`([^`]+)`)\\.\\* (?:TO|FROM) .*");

  boolean hasGlobal(String privilege) {
    return matching("GRANT", privilege).anyMatch(line -> line.group(3) == null);
  }

  /** A partial revocation hides a database from an account that lacks SHOW DATABASES. */
  boolean seesAllDatabases() {
    return hasGlobal("SHOW DATABASES")
        || (hasGlobal("SELECT") && matching("REVOKE", "SELECT").findAny().isEmpty());
  }

  boolean has(String privilege, String database) {
    return matching("GRANT", privilege)
            .anyMatch(line -> line.group(3) == null || covers(line.group(3), database))
        && matching("REVOKE", privilege).noneMatch(line -> database.equals(line.group(3)));
  }

  private Stream<Matcher> matching(String verb, String privilege) {
    return lines.stream()
        .map(LINE::matcher)
        .filter(Matcher::matches)
        .filter(line -> line.group(1).equals(verb))
        .filter(line ->
            line.group(2).equals("ALL PRIVILEGES")
                || List.of(line.group(2).split(", ?", -1)).contains(privilege));
  }

  /** A grant's database is a pattern as in LIKE. */
  private static boolean covers(String pattern, String database) {
    String regex =
        Pattern.compile("\\\\?.")
            .matcher(pattern)
            .replaceAll(token ->
                Matcher.quoteReplacement(
                    switch (token.group()) {
                      case "%" -> ".*";
                      case "_" -> ".";
                      default -> Pattern.quote(token.group().substring(token.group().length() - 1));
                    }));
    return database.matches(regex);
  }
}
