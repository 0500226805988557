package io.upm.plugin.mysql.recovery;

import io.upm.plugin.mysql.client.Sql;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Edits the output of SHOW CREATE. Definitions have one character for each byte. Quoted names and
 * strings are skipped as a whole, so their content is never taken for a clause.
 */
final class ShownDefinitions {
  private static final String NAME = "(?:`[^`]*+`)++";
  private static final String STRING = "'(?:[^'\\\\]++|\\\\.)*+'";

  /** A program's header has double quotes under ANSI_QUOTES. */
  private static final String ANY_NAME = "(?:" + NAME + "|(?:\"[^\"]*+\")++)";

  private static final String DEFINER = "DEFINER=" + ANY_NAME + "@" + ANY_NAME;

  private static final Pattern FOREIGN_KEY =
      outsideQuotes(",\n  CONSTRAINT " + NAME + " FOREIGN KEY (?:" + NAME + "|, |[^`,\n])*+");
  private static final Pattern CHECK = outsideQuotes("(?<=\n  CONSTRAINT )" + NAME + "(?= CHECK )");
  private static final Pattern TABLESPACE = outsideQuotes("(?<= /\\*!50100 TABLESPACE )" + NAME);
  private static final Pattern FLOAT_DEFAULT =
      outsideQuotes("\n  (" + NAME + ") float[^'`\n]*? DEFAULT ('[-+.e\\d]++')");
  private static final Pattern COLUMN =
      outsideQuotes("\n  (" + NAME + ") ((?:" + NAME + "|" + STRING + "|,(?!\n)|[^`',\n])*+)");
  private static final Pattern AFTER_TYPE =
      outsideQuotes(" (?:NOT |NULL|DEFAULT |GENERATED |COMMENT |/\\*)");
  private static final Pattern DEFAULT_EXPRESSION = outsideQuotes(" DEFAULT \\(");
  private static final Pattern QUALIFIED_NAME =
      outsideQuotes("((?:from|join) \\(*+)?(" + NAME + ")(\\." + NAME + ")(\\." + NAME + "|\\()?");

  private static final Pattern TRIGGER =
      Pattern.compile(
          "(CREATE "
              + DEFINER
              + " TRIGGER )"
              + ANY_NAME
              + "( \\w+ \\w+ ON )"
              + ANY_NAME
              + "(?= FOR EACH ROW)");
  private static final Pattern EVENT =
      Pattern.compile(
          "(CREATE "
              + DEFINER
              + " EVENT "
              + ANY_NAME
              + " ON SCHEDULE [-\\w ':.]+? PRESERVE )(ENABLE|DISABLE ON \\w+|DISABLE)");
  private static final Pattern VIEW =
      Pattern.compile(
          "(CREATE ALGORITHM=\\w+ " + DEFINER + " SQL SECURITY \\w+ VIEW )" + NAME + "\\.");

  private ShownDefinitions() {}

  /** Returns a table's definition with another name, and without its foreign keys. */
  static String stagedTable(String table, String quotedName) {
    return replace(FOREIGN_KEY, table, _ -> "")
        .replaceFirst(
            "^CREATE TABLE " + NAME, Matcher.quoteReplacement("CREATE TABLE " + quotedName));
  }

  /** Returns what follows a column's name in its table's definition, as text. */
  static String column(String table, String name) {
    return find(COLUMN, table)
        .filter(match -> unquote(match.group(2)).equals(name))
        .map(match -> decode(match.group(3)))
        .findFirst()
        .orElse("");
  }

  /** Returns the start of a {@link #column}: its type, character set and collation. */
  static String typeOfColumn(String column) {
    return column.substring(
        0, find(AFTER_TYPE, column).map(MatchResult::start).findFirst().orElse(column.length()));
  }

  static boolean hasDefaultExpression(String column) {
    return find(DEFAULT_EXPRESSION, column).findAny().isPresent();
  }

  static List<String> checks(String table) {
    return find(CHECK, table).map(match -> unquote(match.group())).toList();
  }

  static String renameChecks(String table, Map<String, String> names) {
    return replace(
        CHECK,
        table,
        match ->
            Sql.asBytes(Sql.quoted(Objects.requireNonNull(names.get(unquote(match.group()))))));
  }

  static Optional<String> generalTablespace(String table) {
    return find(TABLESPACE, table)
        .map(match -> unquote(match.group()))
        .filter(name -> !name.startsWith("innodb_"))
        .findFirst();
  }

  static String withOwnTablespace(String table) {
    return replace(TABLESPACE, table, _ -> "innodb_file_per_table");
  }

  /**
   * Returns further clauses for an ALTER TABLE, which would otherwise round FLOAT defaults to six
   * digits.
   */
  static String keepFloatDefaults(String table) {
    return find(FLOAT_DEFAULT, table)
        .map(match ->
            ", ALTER %s SET DEFAULT %s"
                .formatted(Sql.quoted(unquote(match.group(2))), match.group(3)))
        .collect(Collectors.joining());
  }

  /** Replaces a trigger's quoted name and table. Returns empty if its header can't be read. */
  static Optional<String> moveTrigger(String trigger, String name, String table) {
    return replaceHeader(
        TRIGGER, trigger, header -> header.group(1) + name + header.group(2) + table);
  }

  static Optional<String> disableEvent(String event) {
    return replaceHeader(EVENT, event, header -> header.group(1) + "DISABLE");
  }

  static boolean isDisabledEvent(String event) {
    return disableEvent(event).equals(Optional.of(event));
  }

  /**
   * Moves a view to the session's database, and replaces the quoted database in its references. A
   * name of two parts is an alias and a column, unless it is selected from or called.
   */
  static Optional<String> moveView(String view, String oldDatabase, String newDatabase) {
    return replaceHeader(VIEW, view, header -> header.group(1))
        .map(text ->
            replace(
                QUALIFIED_NAME,
                text,
                match -> {
                  String before = Objects.toString(match.group(2), "");
                  String after = Objects.toString(match.group(5), "");
                  return match.group(3).equals(oldDatabase) && !(before + after).isEmpty()
                      ? before + newDatabase + match.group(4) + after
                      : match.group();
                }));
  }

  private static Optional<String> replaceHeader(
      Pattern pattern, String text, Function<MatchResult, String> replacement) {
    Matcher header = pattern.matcher(text);
    return header.lookingAt()
        ? Optional.of(replacement.apply(header) + text.substring(header.end()))
        : Optional.empty();
  }

  /** The clause becomes group 1. */
  private static Pattern outsideQuotes(String clause) {
    return Pattern.compile("(" + clause + ")|" + NAME + "|" + STRING, Pattern.DOTALL);
  }

  private static Stream<MatchResult> find(Pattern clause, String text) {
    return clause.matcher(text).results().filter(match -> match.group(1) != null);
  }

  private static String replace(
      Pattern clause, String text, Function<MatchResult, String> replacement) {
    return clause
        .matcher(text)
        .replaceAll(match ->
            Matcher.quoteReplacement(
                match.group(1) == null ? match.group() : replacement.apply(match)));
  }

  private static String unquote(String name) {
    return decode(name.substring(1, name.length() - 1).replace("``", "`"));
  }

  private static String decode(String bytes) {
    return new String(bytes.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
  }
}
