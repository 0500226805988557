package io.upm.plugin.mysql.recovery;

import io.upm.plugin.mysql.client.Sql;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/**
 * The columns that a recovered copy has and its live table lacks, with the SQL that puts them back.
 * That SQL must work on a table that has got new rows, and must change no other column.
 *
 * @param definition the copy's CREATE statement, with one character for each byte
 */
record LostColumns(Table live, Table copy, String definition) {
  private static final String COLUMNS =
      """
      SELECT column_name AS name, column_key AS role, column_type AS type, extra, is_nullable AS nullable, column_default IS NOT NULL AS has_default,
        collation_name AS rules, table_collation AS table_rules
      FROM information_schema.columns JOIN information_schema.tables USING (table_schema, table_name)
      WHERE table_schema = ? AND table_name = ? AND table_type = 'BASE TABLE' ORDER BY ordinal_position
      """;

  private static final String INDEXES =
      "SELECT CONCAT(index_name, IF(non_unique, '', ' (unique)')) AS name, column_name AS part FROM information_schema.statistics WHERE table_schema = ? AND table_name = ? ORDER BY 1";

  /**
   * @param collation empty if it has no text
   * @param needsValue whether the server can't fill it in existing rows by itself
   */
  record Column(
      String name,
      String type,
      String collation,
      boolean isKey,
      boolean isGenerated,
      boolean changesOnUpdate,
      boolean needsValue) {
    static Column of(Map<String, String> row) {
      String extra = row.getOrDefault("extra", "");
      boolean isGenerated = extra.contains(" GENERATED");
      return new Column(
          row.getOrDefault("name", ""),
          row.getOrDefault("type", ""),
          row.getOrDefault("rules", ""),
          "PRI".equals(row.get("role")),
          isGenerated,
          extra.contains("on update"),
          !isGenerated && "NO".equals(row.get("nullable")) && "0".equals(row.get("has_default")));
    }
  }

  /** A table that doesn't exist has no columns. */
  record Table(String database, String name, String collation, List<Column> columns) {
    static Table read(String database, String name, SchemaCatalog catalog) throws SQLException {
      List<Map<String, String>> rows = catalog.server().rows(COLUMNS, database, name);
      return new Table(
          database,
          name,
          rows.isEmpty() ? "" : rows.getFirst().getOrDefault("table_rules", ""),
          rows.stream().map(Column::of).toList());
    }

    boolean has(Column column) {
      return counterpartOf(column).isPresent();
    }

    Optional<Column> counterpartOf(Column column) {
      return columns.stream().filter(own -> own.name.equalsIgnoreCase(column.name)).findFirst();
    }

    String quoted() {
      return Sql.quoted(database, name);
    }
  }

  static Optional<LostColumns> find(
      ExportedSchema.Table table, RecoveryDestination destination, SchemaCatalog catalog)
      throws SQLException {
    var found =
        new LostColumns(
            Table.read(destination.subject().database(), table.name(), catalog),
            Table.read(destination.database(), destination.nameOf(table), catalog),
            table.definition());
    return found.live.columns.isEmpty() || found.lost().isEmpty()
        ? Optional.empty()
        : Optional.of(found);
  }

  MysqlRecoveryNote describe(SchemaCatalog catalog) throws SQLException {
    var text = new StringJoiner(" ");
    text.add("Table %s lacks these columns of its copy: %s.".formatted(live.name, names(lost())));
    List<String> indexes =
        catalog.server().rows(INDEXES, copy.database, copy.name).stream()
            .filter(row -> lost().stream().anyMatch(column -> column.name.equals(row.get("part"))))
            .map(row -> row.getOrDefault("name", ""))
            .distinct()
            .toList();
    if (!indexes.isEmpty()) {
      text.add(
          "These indexes had them, and SHOW CREATE TABLE %s has their definitions: %s."
              .formatted(copy.quoted(), String.join(", ", indexes)));
    }
    List<Column> key = copy.columns.stream().filter(Column::isKey).toList();
    if (key.isEmpty() || !key.stream().allMatch(live::has)) {
      text.add("The two tables share no primary key, so UPM can't match their rows.");
    } else {
      List<Column> bare = lost().stream().filter(this::returnsWithTypeOnly).toList();
      if (!bare.isEmpty()) {
        text.add(
            "Newer rows have no value for %s, so the following SQL adds only the type, and allows NULL."
                .formatted(names(bare)));
      }
      text.add("To put the columns back by the primary key, without indexes and constraints, run:");
      text.add(addStatement());
      fillStatement(key).ifPresent(text::add);
    }
    return new MysqlRecoveryNote(MysqlRecoveryNote.Topic.LOST_COLUMNS, live.name, text.toString());
  }

  private List<Column> lost() {
    return copy.columns.stream().filter(column -> !live.has(column)).toList();
  }

  /** With a binary log, the server refuses to add a column with a default such as UUID(). */
  private boolean returnsWithTypeOnly(Column column) {
    return column.needsValue
        || ShownDefinitions.hasDefaultExpression(ShownDefinitions.column(definition, column.name));
  }

  private String addStatement() {
    var clauses = new StringJoiner(", ", "ALTER TABLE " + live.quoted() + " ", ";");
    String position = "FIRST";
    for (Column column : copy.columns) {
      if (!live.has(column)) {
        clauses.add(
            "ADD COLUMN %s %s %s".formatted(Sql.quoted(column.name), declare(column), position));
      }
      position = "AFTER " + Sql.quoted(column.name);
    }
    return clauses.toString();
  }

  /** A definition omits the collation that is its table's default, which may have changed. */
  private String declare(Column column) {
    String shown = ShownDefinitions.column(definition, column.name);
    String type = ShownDefinitions.typeOfColumn(shown);
    String collation =
        column.collation.equals(copy.collation)
                && !copy.collation.equals(live.collation)
                && !type.endsWith(" COLLATE " + column.collation)
            ? " COLLATE " + column.collation
            : "";
    return type
        + collation
        + (returnsWithTypeOnly(column) ? " NULL" : shown.substring(type.length()));
  }

  /** Assigning a column to itself suppresses its ON UPDATE CURRENT_TIMESTAMP. */
  private Optional<String> fillStatement(List<Column> key) {
    var assignments = new ArrayList<String>();
    lost().stream()
        .filter(column -> !column.isGenerated)
        .forEach(column -> assignments.add(equation(column, "c")));
    if (assignments.isEmpty()) {
      return Optional.empty();
    }
    live.columns.stream()
        .filter(Column::changesOnUpdate)
        .forEach(column -> assignments.add(equation(column, "t")));
    return Optional.of(
        "UPDATE %s t JOIN %s c ON %s SET %s;"
            .formatted(
                live.quoted(),
                copy.quoted(),
                key.stream().map(one -> equation(one, "c")).collect(Collectors.joining(" AND ")),
                String.join(", ", assignments)));
  }

  static String equation(Column column, String sourceAlias) {
    return "t.%1$s = %2$s.%1$s".formatted(Sql.quoted(column.name), sourceAlias);
  }

  static String names(List<Column> columns) {
    return columns.stream().map(Column::name).collect(Collectors.joining(", "));
  }
}
