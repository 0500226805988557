package io.upm.plugin.mysql.provision;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The change of a user's privileges for one database pattern.
 *
 * @param pattern the pattern of database names, as the server stores it
 * @param granted the privileges to grant
 * @param revoked the privileges to revoke
 */
record GrantChange(String pattern, Set<String> granted, Set<String> revoked) {
  /** The privilege to grant one's own privileges to others. */
  static final String GRANT_OPTION = "GRANT OPTION";

  /** MySQL's name for "no privileges". */
  private static final String NONE = "USAGE";

  /** Names are validated because they are put into statements. */
  private static final Pattern PRIVILEGE_NAME = Pattern.compile("[A-Z][A-Z _]*");

  GrantChange {
    granted = Set.copyOf(granted);
    revoked = Set.copyOf(revoked);
  }

  /**
   * Returns the differences.
   *
   * @param current the current privileges by pattern
   * @param desired the desired privileges by pattern
   */
  static List<GrantChange> between(
      Map<String, Set<String>> current, Map<String, Set<String>> desired) {
    var patterns = new TreeSet<>(current.keySet());
    patterns.addAll(desired.keySet());
    var changes = new ArrayList<GrantChange>();
    for (String pattern : patterns) {
      Set<String> currentHere = current.getOrDefault(pattern, Set.of());
      Set<String> desiredHere = desired.getOrDefault(pattern, Set.of());
      var change =
          new GrantChange(
              pattern, without(desiredHere, currentHere), without(currentHere, desiredHere));
      if (!change.granted().isEmpty() || !change.revoked().isEmpty()) {
        changes.add(change);
      }
    }
    return changes;
  }

  /** Parses a user's current privileges from the server's rows. */
  static Map<String, Set<String>> parseCurrent(List<Map<String, String>> rows) {
    var current = new TreeMap<String, Set<String>>();
    for (Map<String, String> row : rows) {
      Set<String> at =
          current.computeIfAbsent(row.getOrDefault("place", ""), key -> new TreeSet<>());
      String privilege = row.getOrDefault("privilege", "");
      if (!privilege.equals(NONE) && PRIVILEGE_NAME.matcher(privilege).matches()) {
        at.add(privilege);
      }
      if (row.getOrDefault("hands_on", "NO").equals("YES")) {
        at.add(GRANT_OPTION);
      }
    }
    return current;
  }

  /** Returns the pattern that matches only this database. An unescaped {@code _} is a wildcard. */
  static String pattern(String database) {
    return database.replace("_", "\\_");
  }

  /** Joins privileges in a stable order, for statements. */
  static String list(Set<String> privileges) {
    return String.join(", ", new TreeSet<>(privileges));
  }

  private static Set<String> without(Set<String> all, Set<String> some) {
    var rest = new TreeSet<>(all);
    rest.removeAll(some);
    return rest;
  }
}
