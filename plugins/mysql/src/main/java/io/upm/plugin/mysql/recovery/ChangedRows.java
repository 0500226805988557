package io.upm.plugin.mysql.recovery;

import io.upm.plugin.mysql.client.Sql;
import io.upm.plugin.mysql.recovery.LostColumns.Column;
import io.upm.plugin.mysql.recovery.LostColumns.Table;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Compares a live table with its recovered copy by the primary key, and writes the SQL that puts
 * the earlier types, values and rows back. That SQL follows the one of {@link LostColumns}.
 *
 * @param definition the copy's CREATE statement, with one character for each byte
 */
record ChangedRows(Table live, Table copy, String definition) {
  /**
   * Returns empty if the live table has all rows of the copy, with their values.
   *
   * @param timeout how long the comparison may run
   */
  Optional<MysqlRecoveryNote> describe(SchemaCatalog catalog, Duration timeout)
      throws SQLException {
    if (live.columns().isEmpty()) {
      return Optional.empty();
    }
    if (key().isEmpty() || !key().stream().allMatch(live::has)) {
      return Optional.of(notCompared("the two tables share no primary key"));
    }
    Map<String, String> counts;
    try {
      counts = catalog.server().rows(comparison(timeout)).getFirst();
    } catch (SQLException e) {
      RecoverySession.throwIfInterrupted(e);
      return Optional.of(notCompared(RecoverySession.describe(e)));
    }
    Function<String, Long> count = name -> Long.valueOf(counts.getOrDefault(name, "0"));
    List<Column> changed =
        IntStream.range(0, compared().size())
            .filter(index -> count.apply("c" + index) > 0)
            .mapToObj(compared()::get)
            .toList();
    return describe(count.apply("missing"), count.apply("changed"), changed);
  }

  private Optional<MysqlRecoveryNote> describe(
      long missing, long changedRows, List<Column> changed) {
    var findings = new ArrayList<String>();
    var statements = new StringJoiner(" ");
    if (!retyped().isEmpty()) {
      findings.add("has another type for " + LostColumns.names(retyped()));
      statements.add(modifyStatement());
    }
    if (changedRows > 0) {
      findings.add(
          "has other values of %s in %s".formatted(LostColumns.names(changed), rows(changedRows)));
      statements.add(updateStatement(changed));
    }
    if (missing > 0) {
      findings.add("lacks " + rows(missing));
      statements.add(insertStatement());
    }
    return findings.isEmpty()
        ? Optional.empty()
        : Optional.of(
            note(
                "Table %s is not repaired yet. Compared with its copy, it %s. To put the earlier state back, which also reverts what clients have changed in those rows since, run: %s"
                    .formatted(live.name(), String.join(", and ", findings), statements)));
  }

  private MysqlRecoveryNote notCompared(String cause) {
    return note(
        "Table %s is not repaired yet, and UPM can't compare it with its copy: %s. Take the rows that you need from %s."
            .formatted(live.name(), cause, copy.name()));
  }

  private MysqlRecoveryNote note(String text) {
    return new MysqlRecoveryNote(MysqlRecoveryNote.Topic.CHANGED_ROWS, live.name(), text);
  }

  private static String rows(long count) {
    return String.format(Locale.ROOT, "%,d row%s", count, count == 1 ? "" : "s");
  }

  private List<Column> key() {
    return copy.columns().stream().filter(Column::isKey).toList();
  }

  private List<Column> stored() {
    return copy.columns().stream()
        .filter(column ->
            !column.isGenerated()
                && live.counterpartOf(column).filter(Column::isGenerated).isEmpty())
        .toList();
  }

  private List<Column> compared() {
    return stored().stream().filter(column -> !column.isKey() && live.has(column)).toList();
  }

  private List<Column> retyped() {
    return stored().stream()
        .filter(column ->
            live.counterpartOf(column).filter(now -> !now.type().equals(column.type())).isPresent())
        .toList();
  }

  private String comparison(Duration timeout) {
    var sums = new StringJoiner(", ");
    sums.add(sum(isMissing(), "missing"));
    sums.add(sum("NOT %s AND (%s)".formatted(isMissing(), differs(compared())), "changed"));
    for (int index = 0; index < compared().size(); index++) {
      sums.add(
          sum(
              "NOT %s AND (%s)".formatted(isMissing(), differs(List.of(compared().get(index)))),
              "c" + index));
    }
    return "SELECT /*+ MAX_EXECUTION_TIME(%d) */ %s FROM %s c LEFT JOIN %s t ON %s"
        .formatted(Math.max(1, timeout.toMillis()), sums, copy.quoted(), live.quoted(), sameKey());
  }

  private static String sum(String condition, String name) {
    return "COUNT(IF(%s, 1, NULL)) AS %s".formatted(condition, name);
  }

  private String isMissing() {
    return "(t.%s IS NULL)".formatted(Sql.quoted(key().getFirst().name()));
  }

  /** A collation may take a text in another case for the same. */
  private static String differs(List<Column> columns) {
    return columns.stream()
        .map(column ->
            (column.collation().isEmpty()
                    ? "NOT (t.%1$s <=> c.%1$s)"
                    : "NOT (CAST(t.%1$s AS BINARY) <=> CAST(c.%1$s AS BINARY))")
                .formatted(Sql.quoted(column.name())))
        .reduce((one, other) -> one + " OR " + other)
        .orElse("FALSE");
  }

  private String sameKey() {
    return key().stream()
        .map(column -> LostColumns.equation(column, "c"))
        .collect(Collectors.joining(" AND "));
  }

  private String modifyStatement() {
    return retyped().stream()
        .map(column ->
            "MODIFY %s %s"
                .formatted(
                    Sql.quoted(column.name()), ShownDefinitions.column(definition, column.name())))
        .collect(Collectors.joining(", ", "ALTER TABLE " + live.quoted() + " ", ";"));
  }

  /** Assigning a column to itself suppresses its ON UPDATE CURRENT_TIMESTAMP. */
  private String updateStatement(List<Column> changed) {
    Stream<String> unchanged =
        live.columns().stream()
            .filter(Column::changesOnUpdate)
            .filter(column ->
                changed.stream().noneMatch(one -> one.name().equalsIgnoreCase(column.name())))
            .map(column -> LostColumns.equation(column, "t"));
    return "UPDATE %s t JOIN %s c ON %s SET %s;"
        .formatted(
            live.quoted(),
            copy.quoted(),
            sameKey(),
            Stream.concat(
                    changed.stream().map(column -> LostColumns.equation(column, "c")), unchanged)
                .collect(Collectors.joining(", ")));
  }

  private String insertStatement() {
    List<String> names = stored().stream().map(column -> Sql.quoted(column.name())).toList();
    return "INSERT INTO %1$s (%2$s) SELECT %3$s FROM %4$s c LEFT JOIN %1$s t ON %5$s WHERE %6$s;"
        .formatted(
            live.quoted(),
            String.join(", ", names),
            names.stream().map("c."::concat).collect(Collectors.joining(", ")),
            copy.quoted(),
            sameKey(),
            isMissing());
  }
}
