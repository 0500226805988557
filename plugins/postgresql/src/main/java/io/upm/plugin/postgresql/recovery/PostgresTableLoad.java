package io.upm.plugin.postgresql.recovery;

import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.postgresql.client.Quoted;
import io.upm.plugin.postgresql.recovery.PostgresRecoveryPlan.Dependent;
import io.upm.plugin.postgresql.recovery.PostgresRecoveryPlan.NamedPart;
import io.upm.records.recovery.RecoveredData;
import io.upm.records.recovery.TableName;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionContext.Progress;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Loads a table with its partitions and children into a live database.
 *
 * <p>The tables are built in the staging schema. One transaction then gives them their owners and
 * names, and records those in the marker. It locks no live table. The {@link LiveTableLinks} and
 * {@link MissingViews} follow. An attempt that finds no names in the marker starts over, and one
 * that does repeats only those two.
 */
record PostgresTableLoad(
    RecoveryStaging staging, PostgresRecoveryPlan plan, String database, ActionContext context) {
  private static final String VISIBLE = "visible";

  /** The server renames an array type that is in the way. */
  private static final String RELATION_EXISTS =
      """
      SELECT 1 FROM (SELECT relnamespace, relname FROM pg_class UNION ALL SELECT typnamespace, typname FROM pg_type WHERE typarray <> 0 OR typelem = 0) o(space, name)
      WHERE space = to_regnamespace(quote_ident(?)) AND name = ?::name
      """;

  private static final String STATISTICS_EXIST =
      "SELECT 1 FROM pg_statistic_ext WHERE stxnamespace = to_regnamespace(quote_ident(?)) AND stxname = ?::name";

  /** Whether the tables get their own names. */
  private enum Placement {
    ORIGINAL,
    COPY
  }

  RecoveredData run(FoundBackup dump) throws SQLException {
    if (visibleNames().isEmpty()) {
      staging.dropLoader();
      loadAndReveal(dump);
    }
    staging.dropLoader();
    Map<TableName, TableName> names = visibleNames();
    TableName original = plan.counts().getFirst().name();
    TableName table = names.getOrDefault(original, original);
    var notes = new ArrayList<String>();
    var links = new LiveTableLinks(staging);
    context.progress(new Progress(dump.bytes(), dump.bytes(), "validating constraints"));
    if (table.equals(original)) {
      notes.addAll(links.restore(plan.links()));
      notes.addAll(new MissingViews(staging, plan).create());
    } else {
      notes.add(
          "The name of table %s%s is taken, so the rows are in %s. That copy can't affect live tables: it has no foreign keys, triggers, rules or shared sequences, and no live parent."
              .formatted(original, names.size() > 1 ? ", or of a partition or child," : "", table));
      notes.addAll(links.validateChecksOfCopy(plan.links(), names));
      notes.addAll(insertTriggerNotes(original));
      notes.addAll(links.describeLostKeys(plan.links(), names.keySet()));
      notes.addAll(
          describeMissing(
              plan.views().stream()
                  .map(view -> new Dependent(view.object(), view.probe()))
                  .toList()));
    }
    notes.addAll(describeMissing(plan.dependents()));
    notes.addAll(staging.notes());
    notes.addAll(replicationNotes(table));
    return new RecoveredData(
        database,
        plan.counts().stream()
            .map(one ->
                new RecoveredData.Table(names.getOrDefault(one.name(), one.name()), one.rows()))
            .toList(),
        notes);
  }

  /** Returns the tables' present names by their original ones; empty until they are visible. */
  private Map<TableName, TableName> visibleNames() throws SQLException {
    return staging.readMarker(VISIBLE, row -> row).stream()
        .collect(
            Collectors.toMap(
                SectionRow::table, row -> new TableName(row.text("schema"), row.text("as"))));
  }

  private void loadAndReveal(FoundBackup dump) throws SQLException {
    Placement placement = choosePlacement();
    var tables =
        new StagedTables(staging, placement == Placement.COPY ? plan.withoutActiveObjects() : plan);
    try {
      tables.build(database, dump, context);
    } catch (PluginException e) {
      throw PostgresRecoveryEngine.isPermanent(e) ? explain(e, tables) : e;
    }
    staging
        .session()
        .commit(() -> {
          if (placement == Placement.ORIGINAL && choosePlacement() == Placement.COPY) {
            throw PluginException.retryable(
                "A client has taken the table's name during the load, which is repeated for a copy.",
                null);
          }
          tables.handOver();
          staging.addNotes(tables.notes().stream().map(this::withOriginalNames).toList());
          moveOutOfStaging();
          assignNames(placement);
          if (placement == Placement.COPY) {
            limitAccessToCopies();
          }
        });
  }

  /** A partition that has no live counterpart follows the first table that has one. */
  private void limitAccessToCopies() throws SQLException {
    var live = new ArrayList<TableName>();
    for (NamedPart table : plan.tables()) {
      if (exists(table, table.original().name())) {
        live.add(table.original());
      }
    }
    for (Map.Entry<TableName, TableName> copy : visibleNames().entrySet()) {
      TableName original =
          live.contains(copy.getKey()) || live.isEmpty() ? copy.getKey() : live.getFirst();
      staging.addNotes(new CopyAccess(staging).limitTable(copy.getValue(), original));
    }
  }

  private PluginException explain(PluginException failure, StagedTables tables)
      throws SQLException {
    var sentences =
        new ArrayList<>(List.of(String.valueOf(failure.getMessage()).replaceFirst("\\.?$", ".")));
    sentences.addAll(tables.notes());
    sentences.addAll(staging.notes());
    sentences.add(
        "Fix the cause and repeat the recovery, or omit --table to recover a copy of the whole database.");
    return PluginException.user(withOriginalNames(String.join(" ", sentences)), failure);
  }

  private String withOriginalNames(String message) {
    String text = message.replace(staging.tableSchema() + ".", "");
    for (NamedPart part : plan.namedParts()) {
      text = text.replace(part.staged() + '"', part.original().name() + '"');
    }
    return text;
  }

  private Placement choosePlacement() throws SQLException {
    for (NamedPart table : plan.tables()) {
      if (exists(table, table.original().name())) {
        return Placement.COPY;
      }
    }
    return Placement.ORIGINAL;
  }

  /** Whether the part's original schema has an object of its kind with a name. */
  private boolean exists(NamedPart part, String name) throws SQLException {
    return staging
        .session()
        .hasRow(
            part.isStatistics() ? STATISTICS_EXIST : RELATION_EXISTS,
            part.original().schema(),
            name);
  }

  /** Indexes and sequences follow their table. */
  private void moveOutOfStaging() throws SQLException {
    PostgresRecoverySession session = staging.session();
    for (NamedPart part : plan.namedParts()) {
      if (part.isTable()
          || (part.isStatistics()
              && session.hasRow(STATISTICS_EXIST, staging.tableSchema(), part.staged()))) {
        session.pinSchema(part.original().schema());
        session.run(
            "ALTER %s %s.%s SET SCHEMA %s"
                .formatted(
                    part.kind(),
                    staging.tableSchema(),
                    part.staged(),
                    Quoted.identifier(part.original().schema())));
      }
    }
  }

  /** A copy's indexes leave the original names free too, because a migration may need them. */
  private void assignNames(Placement placement) throws SQLException {
    var visible = new ArrayList<SectionRow>();
    for (NamedPart part : plan.namedParts()) {
      if (!exists(part, part.staged())) {
        continue;
      }
      TableName original = part.original();
      boolean keepsName =
          placement == Placement.ORIGINAL && (part.isTable() || !exists(part, original.name()));
      String name =
          keepsName
              ? original.name()
              : PostgresCopyNames.firstUnused(
                  original.name(), one -> exists(part, one), staging.session());
      staging
          .session()
          .run(
              "ALTER %s %s.%s RENAME TO %s"
                  .formatted(
                      part.kind(),
                      Quoted.identifier(original.schema()),
                      part.staged(),
                      Quoted.identifier(name)));
      if (part.isTable()) {
        visible.add(
            new SectionRow(
                VISIBLE, Map.of("schema", original.schema(), "name", original.name(), "as", name)));
      } else if (placement == Placement.ORIGINAL && !keepsName) {
        staging.addNotes(
            List.of(
                "The name of %s %s is taken, so its name is now %s."
                    .formatted(part.kind().toLowerCase(Locale.ROOT), original, name)));
      }
    }
    staging.addToMarker(visible);
  }

  /** The next step is usually INSERT ... SELECT, in which a trigger may replace the old values. */
  private List<String> insertTriggerNotes(TableName live) throws SQLException {
    return staging
        .session()
        .column(
            """
            SELECT format('If you insert the rows into %s, these triggers can change them or other tables: %s.', live, string_agg(DISTINCT quote_ident(tgname), ', '))
            FROM to_regclass(?) live JOIN pg_trigger ON tgrelid IN (SELECT live UNION SELECT relid FROM pg_partition_tree(live))
            WHERE NOT tgisinternal AND tgenabled IN ('O', 'A') AND tgtype & 4 <> 0 GROUP BY live
            """,
            PostgresRecoverySession.quote(live));
  }

  private List<String> describeMissing(List<Dependent> dependents) throws SQLException {
    var notes = new ArrayList<String>();
    for (Dependent dependent : dependents) {
      if (staging.session().isMissing(dependent.probe())) {
        notes.add(
            "The %s depended on the table, and was not restored.".formatted(dependent.object()));
      }
    }
    return notes;
  }

  private List<String> replicationNotes(TableName table) throws SQLException {
    return staging
        .session()
        .column(
            """
            SELECT 'The recovered rows were not sent to logical replication slots. A consumer that lacks them needs a new snapshot of the table.'
              WHERE EXISTS (SELECT FROM pg_replication_slots WHERE database = current_database())
            UNION ALL SELECT format('Publication %I includes each new table, so its subscribers need table %s before you write to it.', pubname, ?::text)
              FROM pg_publication WHERE puballtables OR oid IN (SELECT pnpubid FROM pg_publication_namespace WHERE pnnspid = to_regnamespace(quote_ident(?)))
            """,
            table.toString(), table.schema());
  }
}
