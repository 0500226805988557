package io.upm.plugin.postgresql.recovery;

import io.upm.records.recovery.TableName;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Tells the user which tables have become copies, and how to put their data back. */
record CopyNotes(PostgresRecoverySession session) {
  /** Further tables are only named. */
  private static final int MAX_COLUMN_REPAIRS = 20;

  /** The next step is usually INSERT ... SELECT, in which a trigger may replace the old values. */
  private static final String INSERT_TRIGGERS =
      """
      SELECT format('If you insert the rows into %s, these triggers can change them or other tables: %s.', live, string_agg(DISTINCT quote_ident(tgname), ', '))
      FROM to_regclass(?) live JOIN pg_trigger ON tgrelid = ANY (ARRAY(SELECT live::oid UNION SELECT relid FROM pg_partition_tree(live)))
      WHERE NOT tgisinternal AND tgenabled IN ('O', 'A') AND tgtype & 4 <> 0 GROUP BY live
      """;

  /**
   * A partition gets a column only through its root. A parent's UPDATE skips its children, whose
   * rows its key doesn't cover, and a child may have got the column from its parent's note.
   */
  private static final String LOST_COLUMNS =
      """
      WITH t AS (SELECT c.oid::regclass AS copy, l.oid::regclass AS live, CASE c.relkind WHEN 'r' THEN 'ONLY ' END AS only_copy, CASE l.relkind WHEN 'r' THEN 'ONLY ' END AS only_live
        FROM pg_class c, pg_class l WHERE c.oid = to_regclass(?) AND l.oid = to_regclass(?) AND l.relkind IN ('r', 'p')),
      col AS (SELECT attnum, quote_ident(attname) AS name, format_type(atttypid, atttypmod) AS type,
          (SELECT 'COLLATE ' || nullif(attcollation, typcollation)::regcollation FROM pg_type WHERE oid = atttypid) AS collated,
          (SELECT 'GENERATED ALWAYS AS (' || pg_get_expr(adbin, adrelid) || CASE attgenerated WHEN 's' THEN ') STORED' WHEN 'v' THEN ') VIRTUAL' END
            FROM pg_attrdef WHERE (adrelid, adnum) = (attrelid, attnum)) AS generated,
          (SELECT true FROM pg_attribute l WHERE (l.attrelid, l.attname) = (live, a.attname)) IS NULL AS is_lost
        FROM t JOIN pg_attribute a ON attrelid = copy WHERE attnum > 0 AND NOT attisdropped)
      SELECT string_agg(format('%s (%s)', name, type), ', ' ORDER BY attnum) AS columns,
        format('ALTER TABLE %s %s;', coalesce(pg_partition_root(live), live),
          string_agg(concat_ws(' ', 'ADD COLUMN IF NOT EXISTS', name, type, collated, generated), ', ' ORDER BY generated IS NOT NULL, attnum)) AS addition,
        format('UPDATE %s%s AS live SET ', only_live, live) || string_agg(format('%1$s = old.%1$s', name), ', ' ORDER BY attnum) FILTER (WHERE generated IS NULL)
          || format(' FROM %s%s AS old', only_copy, copy) AS update,
        (SELECT string_agg(format('live.%1$s = old.%1$s', k.name), ' AND ' ORDER BY k.attnum) FROM pg_constraint JOIN col k ON k.attnum = ANY (conkey)
          WHERE conrelid = copy AND contype = 'p' HAVING NOT bool_or(k.is_lost)) AS key
      FROM t, col WHERE is_lost GROUP BY copy, live, only_copy, only_live
      """;

  /**
   * @param copies their names by those of the live tables, without partitions
   */
  List<RecoveryNote> describe(Map<TableName, TableName> copies, boolean hasPartitions)
      throws SQLException {
    if (copies.isEmpty()) {
      return List.of();
    }
    var notes = new ArrayList<>(List.of(RecoveryNote.of(introduce(copies, hasPartitions))));
    int repairs = 0;
    for (Map.Entry<TableName, TableName> copy : copies.entrySet()) {
      String live = PostgresRecoverySession.quote(copy.getKey());
      for (Map<String, String> lost :
          session.sql().rows(LOST_COLUMNS, PostgresRecoverySession.quote(copy.getValue()), live)) {
        String text = describeLostColumns(copy.getKey(), copy.getValue(), lost);
        notes.add(
            repairs++ < MAX_COLUMN_REPAIRS
                ? RecoveryNote.of(text)
                : new RecoveryNote(
                    "These tables lack columns of their copies too",
                    copy.getKey().toString(),
                    text));
      }
      for (String text : session.column(INSERT_TRIGGERS, live)) {
        notes.add(
            new RecoveryNote(
                "These tables have such triggers too", copy.getKey().toString(), text));
      }
    }
    return notes;
  }

  private static String introduce(Map<TableName, TableName> copies, boolean hasPartitions) {
    String limits = "no foreign keys, triggers, rules or shared sequences, and no live parent.";
    return copies.size() == 1
        ? "The name of table %s%s is taken, so the rows are in %s. That copy can't affect live tables: it has %s"
            .formatted(
                RecoveryNote.list(copies.keySet()),
                hasPartitions ? ", or of a partition," : "",
                RecoveryNote.list(copies.values()),
                limits)
        : "The names of %d tables, or of their partitions, parents or children, are taken, so their rows are in copies: %s. The copies can't affect live tables: they have %s"
            .formatted(copies.size(), RecoveryNote.list(copies.values()), limits);
  }

  private static String describeLostColumns(
      TableName live, TableName copy, Map<String, String> lost) {
    String fact =
        "Table %s lacks these columns of %s: %s.".formatted(live, copy, lost.get("columns"));
    String update = lost.getOrDefault("update", "");
    String key = lost.getOrDefault("key", "");
    if (!update.isEmpty() && key.isEmpty()) {
      return fact
          + " The two have no primary key in common, so you must choose how to match their rows.";
    }
    return "%s To put them back, without their defaults, constraints and indexes, run: %s%s"
        .formatted(
            fact,
            lost.get("addition"),
            update.isEmpty() ? "" : " %s WHERE %s;".formatted(update, key));
  }
}
