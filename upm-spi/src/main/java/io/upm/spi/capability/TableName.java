package io.upm.spi.capability;

import java.util.Collection;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The exact name of a table within its database. The tool and the plugins match what a user has
 * typed by the same rules.
 *
 * @param schema empty for an engine without schemas
 */
public record TableName(String schema, String name) {
  public static final TableName NONE = new TableName("", "");

  private static final String PART = "(\"(?:[^\"]|\"\")++\"|`(?:[^`]|``)++`|[^.\"`]+)";
  private static final Pattern QUALIFIED = Pattern.compile("(?:" + PART + " *\\. *)?" + PART);

  /**
   * Returns the tables that a text may mean. It may have quotes, and may start with the schema or
   * the database. Case is ignored only if no table matches exactly.
   */
  public static List<TableName> find(String typed, String database, Collection<TableName> tables) {
    return Stream.<Predicate<TableName>>of(
            table -> table.toString().equals(typed),
            table -> table.matches(typed, database, String::equals),
            table -> table.matches(typed, database, String::equalsIgnoreCase))
        .map(rule -> tables.stream().filter(rule).distinct().toList())
        .filter(found -> !found.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  /** Returns the databases or schemas that a text may mean, by the same rules. */
  public static List<String> findDatabase(String typed, Collection<String> databases) {
    return databases.contains(typed)
        ? List.of(typed)
        : databases.contains(unquote(typed))
            ? List.of(unquote(typed))
            : databases.stream().filter(unquote(typed)::equalsIgnoreCase).distinct().toList();
  }

  private boolean matches(String typed, String database, BiPredicate<String, String> equal) {
    if (equal.test(name, typed) || equal.test(name, unquote(typed))) {
      return true;
    }
    return Stream.of(typed.strip(), unquote(typed))
        .map(QUALIFIED::matcher)
        .filter(Matcher::matches)
        .filter(parts -> parts.group(1) != null && equal.test(name, unquote(parts.group(2))))
        .anyMatch(
            parts -> equal.test(schema.isEmpty() ? database : schema, unquote(parts.group(1))));
  }

  private static String unquote(String typed) {
    String text = typed.strip();
    for (String quote : List.of("\"", "`", "'")) {
      if (text.length() > 2 && text.startsWith(quote) && text.endsWith(quote)) {
        return text.substring(1, text.length() - 1).replace(quote + quote, quote);
      }
    }
    return text;
  }

  /** Returns a text for which {@link #find} returns only this table. It is not meant for SQL. */
  @Override
  public String toString() {
    return schema.isEmpty() ? quote(name) : quote(schema) + "." + quote(name);
  }

  private static String quote(String part) {
    return part.matches("[\\p{L}\\p{N}_]*") ? part : '"' + part.replace("\"", "\"\"") + '"';
  }
}
