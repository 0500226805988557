package io.upm.plugin.postgresql.recovery;

import io.upm.plugin.kit.recovery.ReferencedFirst;
import io.upm.plugin.postgresql.recovery.CopyDifference.Column;
import io.upm.plugin.postgresql.recovery.CopyDifference.Rows;
import io.upm.spi.capability.TableName;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Tells the user which tables have become copies, and how to put their data back. */
record CopyNotes(RecoveryStaging staging) {
  /** Further tables are only named. */
  private static final int MAX_REPAIRS = 20;

  private static final String REFERENCES =
      "SELECT live::oid AS id, (SELECT string_agg(confrelid::text, ',') FROM pg_constraint WHERE conrelid = live AND contype = 'f') AS referenced FROM to_regclass(?) live";

  /** The next step is usually INSERT ... SELECT, in which a trigger may replace the old values. */
  private static final String INSERT_TRIGGERS =
      """
      SELECT format('If you insert the rows into %s, these triggers can change them or other tables: %s.', live, string_agg(DISTINCT quote_ident(tgname), ', '))
      FROM to_regclass(?) live JOIN pg_trigger ON tgrelid = ANY (ARRAY(SELECT live::oid UNION SELECT relid FROM pg_partition_tree(live)))
      WHERE NOT tgisinternal AND tgenabled IN ('O', 'A') AND tgtype & 4 <> 0 GROUP BY live
      """;

  /**
   * @param copies their names by those of the live tables, without partitions
   */
  List<RecoveryNote> describe(Map<TableName, TableName> copies, boolean hasPartitions)
      throws SQLException {
    if (copies.isEmpty()) {
      return List.of();
    }
    var notes = new RecoveryNotes();
    notes.add(RecoveryNote.of(introduce(copies, hasPartitions)));
    var comparison = new CopyComparison(staging);
    var intact = new ArrayList<TableName>();
    int repairs = 0;
    for (TableName live : referencedFirst(copies.keySet())) {
      CopyDifference one =
          CopyDifference.read(live, Objects.requireNonNull(copies.get(live)), staging.session())
              .orElse(null);
      if (one == null) {
        continue;
      }
      Optional<Rows> rows = comparison.compare(one);
      List<String> repair = one.repair(rows);
      if (repair.isEmpty()) {
        intact.add(one.live());
        continue;
      }
      String text = describeDamage(one, rows) + String.join(" ", repair);
      notes.add(
          repairs++ < MAX_REPAIRS
              ? RecoveryNote.of(text)
              : new RecoveryNote(
                  "These live tables are not repaired either", one.live().toString(), text));
      for (String triggers :
          staging.session().column(INSERT_TRIGGERS, PostgresRecoverySession.quote(one.live()))) {
        notes.add(
            new RecoveryNote(
                "These tables have such triggers too", one.live().toString(), triggers));
      }
    }
    if (!intact.isEmpty()) {
      notes.add(
          RecoveryNote.of(
              "These live tables have all rows and values of their copies: %s."
                  .formatted(RecoveryNote.list(intact))));
    }
    return notes.toList();
  }

  private List<TableName> referencedFirst(Set<TableName> tables) throws SQLException {
    var names = new HashMap<String, TableName>();
    var references = new LinkedHashMap<String, List<String>>();
    for (TableName table : tables) {
      var row =
          new SectionRow(
              "references",
              staging
                  .session()
                  .sql()
                  .rows(REFERENCES, PostgresRecoverySession.quote(table))
                  .getFirst());
      names.put(row.text("id"), table);
      references.put(row.text("id"), row.list("referenced"));
    }
    return ReferencedFirst.order(references).stream().map(names::get).toList();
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

  /** Returns the text before the SQL. */
  private static String describeDamage(CopyDifference tables, Optional<Rows> rows) {
    var text =
        new StringBuilder(
            "The live table %s is not repaired yet, and its old data are in %s."
                .formatted(tables.live(), tables.copy()));
    List<String> lost =
        tables.columns(Column::isLost).stream()
            .map(one -> "%s (%s)".formatted(one.name(), one.type()))
            .toList();
    if (!lost.isEmpty()) {
      text.append(
          " It lacks these columns: %s. The SQL also restores their defaults, constraints and indexes, but no sequence. NOT NULL fails until newer rows have a value."
              .formatted(RecoveryNote.list(lost)));
    }
    List<String> retyped =
        tables.columns(Column::isRetyped).stream()
            .map(one -> "%s (%s, was %s)".formatted(one.name(), one.liveType(), one.type()))
            .toList();
    if (!retyped.isEmpty()) {
      text.append(" These columns have another type: %s.".formatted(RecoveryNote.list(retyped)));
    }
    if (!tables.hasKey()) {
      return text
          + " The two have no primary key in common, so you must choose how to match their rows. Only if the live table is empty, run: ";
    }
    text.append(
        rows.map(CopyNotes::describeRows)
            .orElse(
                " The rows were not compared, because that takes over a minute, or their owner can't read them all."));
    return text
        + " The SQL also reverts what clients have changed or deleted in those rows since, and keeps newer rows. To put the data back, run: ";
  }

  private static String describeRows(Rows rows) {
    String missing =
        rows.missing() == 0
            ? ""
            : String.format(Locale.ROOT, " It lacks %,d of the copy's rows.", rows.missing());
    return rows.changed() == 0
        ? missing
        : String.format(
            Locale.ROOT,
            "%s It has other values in %,d of its rows, in: %s.",
            missing,
            rows.changed(),
            RecoveryNote.list(rows.changedColumns().stream().map(Column::name).toList()));
  }
}
