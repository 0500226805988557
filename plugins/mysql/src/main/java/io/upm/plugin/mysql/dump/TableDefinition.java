package io.upm.plugin.mysql.dump;

import io.upm.plugin.kit.client.SqlSession;
import io.upm.plugin.mysql.client.Sql;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * A table's CREATE statement, with what SHOW CREATE TABLE loses: emoji in ENUM and SET members, and
 * the digits of a FLOAT's default. The members are read from a temporary table with a copy of the
 * column.
 */
public final class TableDefinition {
  private static final String COLUMNS =
      """
      SELECT column_name AS name, data_type AS type, column_type AS declaration, character_set_name AS charset,
        column_default AS initial, generation_expression AS generation, extra
      FROM information_schema.columns WHERE table_schema = ? AND table_name = ? ORDER BY ordinal_position\
      """;

  private static final Pattern MEMBER = Pattern.compile("'(?:[^'\\\\]|''|\\\\.)*+'");
  private static final Set<Integer> ACCESS_DENIED = Set.of(1044, 1142);

  private final DumpedTable table;
  private final SqlSession server;
  private final String copy;
  private final List<DumpedColumn> storedColumns = new ArrayList<>();
  private final List<String> inexactColumns = new ArrayList<>();
  private String statement = "";

  private TableDefinition(DumpedTable table, SqlSession server) {
    this.table = table;
    this.server = server;
    this.copy = new DumpedTable(table.database(), "upm_column_copy").qualifiedName();
  }

  public static TableDefinition read(DumpedTable table, SqlSession server) throws SQLException {
    var definition = new TableDefinition(table, server);
    server.run("SET SESSION sql_quote_show_create = 1, SESSION character_set_results = 'binary'");
    try {
      definition.statement =
          new String(
              server.bytes("SHOW CREATE TABLE " + table.qualifiedName(), 2),
              StandardCharsets.ISO_8859_1);
    } finally {
      server.run("SET NAMES utf8mb4");
    }
    for (Map<String, String> column : server.rows(COLUMNS, table.database(), table.name())) {
      definition.add(column);
    }
    return definition;
  }

  /** Returns bytes, because the literals of expressions keep their own character sets. */
  public byte[] statement() {
    return statement.getBytes(StandardCharsets.ISO_8859_1);
  }

  List<DumpedColumn> storedColumns() {
    return List.copyOf(storedColumns);
  }

  /**
   * Returns the columns whose definitions may differ, because the user may not create temporary
   * tables.
   */
  public List<String> inexactColumns() {
    return List.copyOf(inexactColumns);
  }

  private void add(Map<String, String> row) throws SQLException {
    var column =
        new DumpedColumn(
            row.getOrDefault("name", ""),
            row.getOrDefault("type", ""),
            row.getOrDefault("charset", ""));
    if (row.getOrDefault("generation", "").isEmpty()) {
      storedColumns.add(column);
    }
    String declaration = row.getOrDefault("declaration", "");
    boolean hasHiddenMembers = declaration.contains("?") && !column.charset().equals("binary");
    boolean hasRoundedDefault =
        column.type().equals("float")
            && !row.getOrDefault("initial", "").matches("[0.]*")
            && !row.getOrDefault("extra", "").contains("GENERATED");
    if (hasHiddenMembers && copyColumn(column)) {
      replace(
          column,
          "(?:enum|set)\\(",
          "(?:" + MEMBER + ",?)++",
          readMembers(column, MEMBER.matcher(declaration).results().count()));
      server.run("DROP TEMPORARY TABLE " + copy);
    } else if (hasRoundedDefault) {
      // A copy of the column would round it too, so an empty table can't reveal it.
      server
          .row(
              "SELECT CONCAT(CAST(DEFAULT(%s) AS DOUBLE)) AS digits FROM %s LIMIT 1"
                  .formatted(Sql.quoted(column.name()), table.qualifiedName() + Sql.NOT_A_VIEW))
          .ifPresent(exact ->
              replace(column, "float[^']*? DEFAULT '", "[^']*", exact.getOrDefault("digits", "")));
    }
  }

  private boolean copyColumn(DumpedColumn column) throws SQLException {
    try {
      server.run(
          "CREATE TEMPORARY TABLE %s (position INT PRIMARY KEY) ENGINE = InnoDB SELECT 0 AS position, %s AS content FROM %s LIMIT 0"
              .formatted(copy, Sql.quoted(column.name()), table.qualifiedName() + Sql.NOT_A_VIEW));
      return true;
    } catch (SQLException e) {
      if (!ACCESS_DENIED.contains(e.getErrorCode())) {
        throw e;
      }
      inexactColumns.add(String.join(".", table.database(), table.name(), column.name()));
      return false;
    }
  }

  private String readMembers(DumpedColumn column, long count) throws SQLException {
    String row = column.type().equals("set") ? "(%1$d, 1 << %1$d)" : "(%1$d, %1$d + 1)";
    server.run(
        "INSERT INTO %s (position, content) VALUES %s"
            .formatted(
                copy,
                LongStream.range(0, count)
                    .mapToObj(row::formatted)
                    .collect(Collectors.joining(", "))));
    return server
        .rows(
            "SELECT QUOTE(CONVERT(content USING utf8mb4)) AS text FROM %s ORDER BY position"
                .formatted(copy))
        .stream()
        .map(member -> member.get("text"))
        .collect(Collectors.joining(","));
  }

  /**
   * Replaces a part of a column's line. The two patterns match what precedes it, and the part
   * itself.
   */
  private void replace(DumpedColumn column, String before, String part, String replacement) {
    statement =
        statement.replaceFirst(
            "(\n  "
                + Pattern.quote(Sql.asBytes(Sql.quoted(column.name())))
                + " "
                + before
                + ")"
                + part,
            "$1" + Matcher.quoteReplacement(Sql.asBytes(replacement)));
  }
}
