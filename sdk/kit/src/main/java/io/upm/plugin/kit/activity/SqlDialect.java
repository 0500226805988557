package io.upm.plugin.kit.activity;

import io.upm.spi.activity.ActivityTable;
import io.upm.spi.activity.EngineActivity;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Builds activity tables from SQL results, and removes the literals of statements. Has no side
 * effects.
 */
public enum SqlDialect {
  /** Double quotes enclose identifiers, and dollar quotes enclose strings. */
  STANDARD(
      "(?<identifier>\"[^\"]*+\")|(?<![\\w$])(?<tag>\\$(?:[\\p{L}_][\\p{L}\\w]*+)?\\$).*?(?:\\k<tag>|\\z)"),
  /** Backticks enclose identifiers, and double quotes enclose strings. */
  BACKTICKS("(?<identifier>`[^`]*+`)|\"[^\"\\\\]*+\"|\".*|#[^\\n]*+");

  private final Pattern literal;

  /**
   * The end of a string with a backslash, or of a nested comment, depends on the session's settings
   * or on the engine. The rest of such a statement is removed too, as is a literal that was cut
   * off.
   */
  SqlDialect(String ownTokens) {
    literal =
        Pattern.compile(
            ownTokens
                + "|(?:'[^'\\\\]*+')++|'.*|--[^\\n]*+|/\\*[^*]*+(?<!/)\\*/|/\\*.*|(?<![\\w$])\\d[\\w.]*+",
            Pattern.DOTALL);
  }

  /** Replaces each string, number and comment with a question mark. */
  public String withoutLiterals(String statement) {
    return literal
        .matcher(statement)
        .replaceAll(match -> match.group("identifier") == null ? "?" : "$0");
  }

  /**
   * Returns a query's rows as a table. Each needs a field for each column, named in lower case. A
   * session also has {@code start}, {@code blockers} and {@code actions}, the last two separated by
   * commas.
   *
   * @param columns only the one named Statement may have users' data
   */
  public ActivityTable table(
      String title,
      List<String> columns,
      List<Map<String, String>> rows,
      EngineActivity.Literals literals,
      String note) {
    return new ActivityTable(
        title, columns, rows.stream().map(row -> row(columns, row, literals)).toList(), note);
  }

  private ActivityTable.Row row(
      List<String> columns, Map<String, String> fields, EngineActivity.Literals literals) {
    var cells = new ArrayList<String>();
    for (String column : columns) {
      String text = fields.getOrDefault(column.toLowerCase(Locale.ROOT), "");
      cells.add(
          column.equals("Statement") && literals == EngineActivity.Literals.HIDDEN
              ? withoutLiterals(text)
              : text);
    }
    return fields.containsKey("start")
        ? new ActivityTable.Row(
            cells,
            listIn(fields, "blockers"),
            cells.getFirst() + "@" + fields.get("start"),
            listIn(fields, "actions"))
        : ActivityTable.Row.of(cells);
  }

  private static List<String> listIn(Map<String, String> fields, String name) {
    return Stream.of(fields.getOrDefault(name, "").split(",", -1))
        .filter(item -> !item.isEmpty())
        .distinct()
        .toList();
  }
}
