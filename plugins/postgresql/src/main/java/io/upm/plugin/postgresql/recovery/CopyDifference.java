package io.upm.plugin.postgresql.recovery;

import io.upm.spi.capability.TableName;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How the definition of a live table differs from that of its copy, with the SQL that compares
 * their rows, and the SQL that puts the copy's data back. Only {@link #read} has side effects.
 *
 * @param tables the row of the query TABLES
 * @param columns those of the copy
 * @param lostParts statements for the defaults, constraints and indexes of the lost columns
 */
record CopyDifference(
    TableName live,
    TableName copy,
    Map<String, String> tables,
    List<Column> columns,
    List<String> lostParts) {
  /**
   * A parent's key doesn't cover the rows of its children, and a partition gets a column only
   * through its root.
   */
  private static final String TABLES =
      """
      SELECT c.oid AS copy_id, l.oid AS live_id, concat(CASE c.relkind WHEN 'r' THEN 'ONLY ' END, c.oid::regclass) AS copy_rows,
        concat(CASE l.relkind WHEN 'r' THEN 'ONLY ' END, l.oid::regclass) AS live_rows, l.oid::regclass AS live, coalesce(pg_partition_root(l.oid), l.oid::regclass) AS root
      FROM pg_class c, pg_class l WHERE c.oid = to_regclass(?) AND l.oid = to_regclass(?) AND l.relkind IN ('r', 'p')
      """;

  /** The key is the primary key, or else a unique constraint whose columns are NOT NULL. */
  private static final String COLUMNS =
      """
      SELECT quote_ident(a.attname) AS name, format_type(a.atttypid, a.atttypmod) AS type, format_type(l.atttypid, l.atttypmod) AS live_type,
        (SELECT ' COLLATE ' || nullif(a.attcollation, typcollation)::regcollation FROM pg_type WHERE oid = a.atttypid) AS collated,
        (SELECT ' GENERATED ALWAYS AS (' || pg_get_expr(adbin, adrelid) || CASE a.attgenerated WHEN 's' THEN ') STORED' WHEN 'v' THEN ') VIRTUAL' END
          FROM pg_attrdef WHERE (adrelid, adnum) = (a.attrelid, a.attnum)) AS generation,
        coalesce(l.attgenerated, a.attgenerated) = '' AS is_stored, l.attidentity = 'a' AS is_identity,
        a.attnum IN (SELECT unnest(conkey) FROM (SELECT conkey FROM pg_constraint WHERE conrelid = a.attrelid AND contype IN ('p', 'u')
          AND NOT EXISTS (SELECT FROM pg_attribute WHERE attrelid = conrelid AND attnum = ANY (conkey) AND NOT attnotnull) ORDER BY contype, oid LIMIT 1) k) AS is_key
      FROM pg_attribute a LEFT JOIN pg_attribute l ON (l.attrelid, l.attname) = (?::oid, a.attname)
      WHERE a.attrelid = ?::oid AND a.attnum > 0 AND NOT a.attisdropped ORDER BY a.attnum
      """;

  /**
   * A default must not use the copy's sequence. NOT NULL comes last, because newer rows have no
   * value.
   */
  private static final String LOST_PARTS =
      """
      WITH t(live, copy, root) AS (VALUES (?::oid, ?::oid, ?::text)),
      lost AS (SELECT a.* FROM t JOIN pg_attribute a ON attrelid = copy WHERE attnum > 0 AND NOT attisdropped
        AND NOT EXISTS (SELECT FROM pg_attribute l WHERE (l.attrelid, l.attname) = (live, a.attname))),
      part AS (SELECT DISTINCT classid, objid FROM lost JOIN pg_depend ON (refclassid, refobjid, refobjsubid) = ('pg_class'::regclass, attrelid, attnum) WHERE deptype = 'a')
      SELECT statement FROM t, LATERAL (
        SELECT 1, format('ALTER TABLE %s ALTER %I SET DEFAULT %s;', root, attname, expression)
          FROM lost JOIN pg_attrdef ON (adrelid, adnum) = (attrelid, attnum), pg_get_expr(adbin, adrelid) expression WHERE attgenerated = '' AND expression !~ 'nextval[(]'
        UNION ALL SELECT CASE contype WHEN 'n' THEN 4 ELSE 2 END, format('ALTER TABLE %s ADD CONSTRAINT %I %s;', root, regexp_replace(conname, '_recovered(_[0-9]+)?$', ''), pg_get_constraintdef(oid))
          FROM part JOIN pg_constraint k ON (k.tableoid, k.oid) = (classid, objid) WHERE contype IN ('c', 'u', 'x', 'n')
        UNION ALL SELECT 3, format('CREATE %sINDEX %I ON %s%s;', CASE WHEN indisunique THEN 'UNIQUE ' END, regexp_replace(relname, '_recovered(_[0-9]+)?$', ''), root,
            substring(pg_get_indexdef(c.oid) FROM ' USING .*'))
          FROM part JOIN pg_class c ON (c.tableoid, c.oid) = (classid, objid) JOIN pg_index ON indexrelid = c.oid
          WHERE NOT EXISTS (SELECT FROM pg_constraint WHERE conrelid = copy AND conindid = c.oid)
        UNION ALL SELECT 4, format('ALTER TABLE %s ALTER %I SET NOT NULL;', root, attname) FROM lost
          WHERE attnotnull AND current_setting('server_version_num')::int < 180000) s(step, statement) ORDER BY step, statement
      """;

  /**
   * A column of the copy.
   *
   * @param liveType empty if the live table lacks it
   * @param isStored false if the live table computes it
   * @param isIdentity whether the live table refuses to update it
   */
  record Column(
      String name,
      String type,
      String liveType,
      String collated,
      String generation,
      boolean isStored,
      boolean isIdentity,
      boolean isKey) {
    boolean isLost() {
      return liveType.isEmpty();
    }

    boolean isRetyped() {
      return !isLost() && !liveType.equals(type);
    }

    boolean isUpdatable() {
      return isStored && !isIdentity && !isKey;
    }

    /** Not every type has an equality operator, but each has a text form. */
    String differs() {
      return "live.%1$s::text IS DISTINCT FROM old.%1$s::text COLLATE \"C\"".formatted(name);
    }
  }

  /**
   * The result of a comparison.
   *
   * @param missing the number of rows that the live table lacks
   * @param changed the number of rows that have other values there
   */
  record Rows(long missing, long changed, List<Column> changedColumns) {}

  /** Returns nothing if the live name is not that of a table. */
  static Optional<CopyDifference> read(
      TableName live, TableName copy, PostgresRecoverySession session) throws SQLException {
    List<Map<String, String>> found =
        session
            .sql()
            .rows(TABLES, PostgresRecoverySession.quote(copy), PostgresRecoverySession.quote(live));
    if (found.isEmpty()) {
      return Optional.empty();
    }
    var tables = new SectionRow("tables", found.getFirst());
    String liveId = tables.text("live_id");
    String copyId = tables.text("copy_id");
    List<Column> columns =
        session.sql().rows(COLUMNS, liveId, copyId).stream()
            .map(row -> new SectionRow("column", row))
            .map(row ->
                new Column(
                    row.text("name"),
                    row.text("type"),
                    row.text("live_type"),
                    row.text("collated"),
                    row.text("generation"),
                    row.isTrue("is_stored"),
                    row.isTrue("is_identity"),
                    row.isTrue("is_key")))
            .toList();
    List<String> lostParts =
        columns.stream().anyMatch(Column::isLost)
            ? session.column(LOST_PARTS, liveId, copyId, tables.text("root"))
            : List.of();
    return Optional.of(new CopyDifference(live, copy, tables.columns(), columns, lostParts));
  }

  String liveId() {
    return table("live_id");
  }

  List<Column> columns(Predicate<Column> condition) {
    return columns.stream().filter(condition).toList();
  }

  boolean hasKey() {
    List<Column> key = columns(Column::isKey);
    return !key.isEmpty() && key.stream().noneMatch(Column::isLost);
  }

  /** Returns a query for the text that {@link #readComparison} takes. */
  String comparison() {
    List<Column> compared = compared();
    var conditions =
        new ArrayList<>(
            List.of(compared.isEmpty() ? "false" : join(compared, Column::differs, " OR ")));
    compared.forEach(column -> conditions.add(column.differs()));
    return "SELECT array_to_string(ARRAY[count(*) FILTER (WHERE live.tableoid IS NULL), %s], ',') FROM %s AS old LEFT JOIN %s AS live ON %s"
        .formatted(
            join(conditions, one -> "count(live.tableoid) FILTER (WHERE %s)".formatted(one), ", "),
            table("copy_rows"),
            table("live_rows"),
            sameKey());
  }

  Rows readComparison(String result) {
    List<Long> counts = Stream.of(result.split(",", -1)).map(Long::valueOf).toList();
    List<Column> compared = compared();
    var changed = new ArrayList<Column>();
    for (int at = 0; at < compared.size(); at++) {
      if (counts.get(at + 2) > 0) {
        changed.add(compared.get(at));
      }
    }
    return new Rows(counts.get(0), counts.get(1), changed);
  }

  /**
   * Returns the statements that put the copy's data back; none if the live table has them. Without
   * a key, they are right only for an empty table.
   *
   * @param rows empty if they were not compared
   */
  List<String> repair(Optional<Rows> rows) {
    var statements = new ArrayList<String>();
    var alterations = new ArrayList<String>();
    for (Column one : columns(Column::isRetyped)) {
      alterations.add(
          "ALTER %1$s TYPE %2$s%3$s%4$s"
              .formatted(
                  one.name(),
                  one.type(),
                  one.collated(),
                  one.isStored() ? " USING %s::%s".formatted(one.name(), one.type()) : ""));
    }
    // A generated column may need the others, and a child may have got a column from its parent.
    for (Column one :
        Stream.concat(
                columns(Column::isStored).stream(), columns(column -> !column.isStored()).stream())
            .filter(Column::isLost)
            .toList()) {
      alterations.add(
          "ADD COLUMN IF NOT EXISTS %s %s%s%s"
              .formatted(one.name(), one.type(), one.collated(), one.generation()));
    }
    if (!alterations.isEmpty()) {
      statements.add("ALTER TABLE %s %s;".formatted(table("root"), String.join(", ", alterations)));
    }
    List<Column> changed = rows.map(Rows::changedColumns).orElse(columns);
    List<Column> updated =
        columns(
            one -> one.isUpdatable() && (one.isLost() || one.isRetyped() || changed.contains(one)));
    if (hasKey() && !updated.isEmpty()) {
      statements.add(
          "UPDATE %s AS live SET %s FROM %s AS old WHERE %s AND %s::text <> %s::text COLLATE \"C\";"
              .formatted(
                  table("live_rows"),
                  join(updated, one -> "%1$s = old.%1$s".formatted(one.name()), ", "),
                  table("copy_rows"),
                  sameKey(),
                  "ROW(" + join(updated, one -> "live." + one.name(), ", ") + ")",
                  "ROW(" + join(updated, one -> "old." + one.name(), ", ") + ")"));
    }
    if (rows.map(one -> one.missing() > 0).orElse(true) && !columns(Column::isStored).isEmpty()) {
      statements.add(
          "INSERT INTO %1$s (%2$s) OVERRIDING SYSTEM VALUE SELECT %2$s FROM %3$s AS old%4$s;"
              .formatted(
                  table("live"),
                  join(columns(Column::isStored), Column::name, ", "),
                  table("copy_rows"),
                  hasKey()
                      ? " WHERE NOT EXISTS (SELECT FROM %s AS live WHERE %s)"
                          .formatted(table("live_rows"), sameKey())
                      : ""));
    }
    statements.addAll(lostParts);
    return statements;
  }

  private List<Column> compared() {
    return columns(one -> one.isUpdatable() && !one.isLost());
  }

  private String sameKey() {
    return join(
        columns(Column::isKey), one -> "live.%1$s = old.%1$s".formatted(one.name()), " AND ");
  }

  private String table(String property) {
    return tables.getOrDefault(property, "");
  }

  private static <T> String join(List<T> items, Function<T, String> text, String separator) {
    return items.stream().map(text).collect(Collectors.joining(separator));
  }
}
