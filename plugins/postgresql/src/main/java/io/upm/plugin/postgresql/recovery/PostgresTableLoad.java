package io.upm.plugin.postgresql.recovery;

import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.kit.recovery.LazyList;
import io.upm.plugin.postgresql.recovery.PostgresRecoveryPlan.Definition;
import io.upm.plugin.postgresql.recovery.PostgresRecoveryPlan.NamedPart;
import io.upm.plugin.postgresql.recovery.PostgresRecoveryPlan.Phase;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionContext.Progress;
import io.upm.spi.capability.RecoveredData;
import io.upm.spi.capability.TableName;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Loads tables with their partitions and children, and schemas, into a live database.
 *
 * <p>The tables are built in the staging schema. One transaction then gives all of them their
 * names, and records those of the copies in the marker. It locks no live table. The dependent
 * {@link MissingObjects} and the {@link LiveTableLinks} follow. An attempt that doesn't find that
 * record starts over, and one that does repeats only what follows.
 */
record PostgresTableLoad(
    RecoveryStaging staging, PostgresRecoveryPlan plan, String database, ActionContext context) {
  private static final String REVEALED = "revealed";
  private static final String COPY = "copy";

  private static final String PUBLICATIONS =
      """
      SELECT 'The recovered rows were not sent to logical replication slots. A consumer that lacks them needs a new snapshot of their tables.' AS note
        WHERE EXISTS (SELECT FROM pg_replication_slots WHERE database = current_database())
      UNION ALL SELECT format('Publication %I includes each new table, so its subscribers need the recovered tables before you write to them.', pubname)
        FROM pg_publication WHERE puballtables OR oid IN (SELECT pnpubid FROM pg_publication_namespace JOIN pg_namespace n ON n.oid = pnnspid WHERE nspname = ANY (?::name[]))
      """;

  RecoveredData run(FoundBackup dump) throws SQLException {
    if (staging.readMarker(REVEALED, row -> row).isEmpty()) {
      staging.dropUnfinished();
      loadAndReveal(dump);
    }
    staging.dropUnfinished();
    Map<TableName, TableName> names = copyNames();
    context.progress(new Progress(dump.bytes(), dump.bytes(), "validating constraints"));
    // Each key and view has its own commits. The marker's confirmation waits for all of them.
    staging.session().run("SET synchronous_commit = off");
    List<RecoveryNote> notes = finish(names);
    staging.session().run("RESET synchronous_commit");
    return new RecoveredData(
        database,
        plan.counts()
            .map(one ->
                new RecoveredData.Table(names.getOrDefault(one.name(), one.name()), one.rows())),
        RecoveryNote.summarize(notes));
  }

  /** Returns the copies' names by the original ones. */
  private Map<TableName, TableName> copyNames() throws SQLException {
    return staging.readMarker(COPY, row -> row).stream()
        .collect(
            Collectors.toMap(
                SectionRow::table, row -> new TableName(row.text("schema"), row.text("as"))));
  }

  private void loadAndReveal(FoundBackup dump) throws SQLException {
    var names = new StagedNames(staging, plan);
    TablePlacement placement = TablePlacement.of(names.tablesWithTakenNames());
    names.requireLocks(placement);
    PostgresRecoveryPlan placed = placement.applyTo(plan);
    var tables = new StagedTables(staging, placed, placement);
    try {
      tables.build(database, dump, context);
    } catch (PluginException e) {
      throw PostgresRecoveryEngine.isPermanent(e) ? explain(e, tables, placed) : e;
    }
    staging
        .session()
        .commit(() -> {
          LazyList<NamedPart> taken = names.tablesWithTakenNames();
          if (!taken.stream().allMatch(table -> placement.isCopy(table.tree()))) {
            throw PluginException.retryable(
                "A client has taken a table's name during the load, which is repeated for a copy.",
                null);
          }
          tables.handOverCopies();
          staging.addNotes(finalNotes(tables, placed));
          Map<TableName, TableName> copies = names.assign(placement);
          limitAccessToCopies(placement, taken, copies);
          staging.addToMarker(
              LazyList.of(List.copyOf(copies.entrySet()))
                  .map(copy ->
                      new SectionRow(
                          COPY,
                          Map.of(
                              "schema",
                              copy.getKey().schema(),
                              "name",
                              copy.getKey().name(),
                              "as",
                              copy.getValue().name()))));
          staging.addToMarker(List.of(new SectionRow(REVEALED, Map.of())));
        });
  }

  /** A prerequisite that is a dependent too gets another chance. */
  private List<RecoveryNote> finalNotes(StagedTables tables, PostgresRecoveryPlan placed) {
    Set<String> dependents =
        placed.definitions(Phase.DEPENDENT).stream()
            .map(Definition::object)
            .collect(Collectors.toSet());
    Function<String, String> originalNames = TablePlacement.originalNames(plan);
    return Stream.concat(
            tables.missingPrerequisites().stream()
                .filter(note -> !dependents.contains(note.subject())),
            tables.notes().stream())
        .map(note -> note.withText(originalNames.apply(note.text())))
        .toList();
  }

  /** A partition that has no live counterpart follows the first table of its tree that has one. */
  private void limitAccessToCopies(
      TablePlacement placement, LazyList<NamedPart> taken, Map<TableName, TableName> names)
      throws SQLException {
    Function<String, Stream<NamedPart>> liveByName = taken.indexBy(NamedPart::staged);
    Function<String, Stream<NamedPart>> liveByTree = taken.indexBy(NamedPart::tree);
    var notes = new RecoveryNotes();
    for (NamedPart table : plan.tables().filter(one -> placement.isCopy(one.tree()))) {
      NamedPart model =
          liveByName
              .apply(table.staged())
              .findFirst()
              .or(() -> liveByTree.apply(table.tree()).findFirst())
              .orElse(table);
      new CopyAccess(staging)
          .limitTable(Objects.requireNonNull(names.get(table.original())), model.original())
          .forEach(notes::add);
    }
    staging.addNotes(notes.toList());
  }

  private PluginException explain(
      PluginException failure, StagedTables tables, PostgresRecoveryPlan placed)
      throws SQLException {
    var notes = new ArrayList<>(tables.missingPrerequisites());
    Set<String> failed = notes.stream().map(RecoveryNote::subject).collect(Collectors.toSet());
    notes.addAll(tables.notes());
    notes.addAll(new RecoveryInventory(staging, placed).describeRecreated(failed));
    notes.addAll(staging.notes());
    var sentences =
        new ArrayList<>(List.of(String.valueOf(failure.getMessage()).replaceFirst("\\.?$", ".")));
    sentences.addAll(RecoveryNote.summarize(notes));
    sentences.add(
        "Fix the cause and repeat the recovery, or omit --table and --schema to recover a copy of the whole database.");
    return PluginException.user(
        TablePlacement.originalNames(plan).apply(String.join(" ", sentences)), failure);
  }

  /** Restores what refers to the visible tables, and returns all notes. */
  private List<RecoveryNote> finish(Map<TableName, TableName> names) throws SQLException {
    List<NamedPart> copied = plan.tables().filter(table -> names.containsKey(table.original()));
    TablePlacement placement = TablePlacement.of(copied);
    PostgresRecoveryPlan placed = placement.applyTo(plan);
    var copies = new LinkedHashMap<TableName, TableName>();
    plan.counts()
        .forEach(one ->
            Optional.ofNullable(names.get(one.name()))
                .ifPresent(copy -> copies.put(one.name(), copy)));

    var notes =
        new ArrayList<>(new CopyNotes(staging).describe(copies, copied.size() > copies.size()));
    List<RecoveryNote> dependents = new MissingObjects(staging, placed, Phase.DEPENDENT).create();
    notes.addAll(new LiveTableLinks(staging).restore(plan.links(), placement, names));
    notes.addAll(dependents);
    notes.addAll(new EmptyViews(staging, placed).refresh());
    notes.addAll(staging.notes());
    notes.addAll(plan.notes());
    notes.addAll(new RecoveryInventory(staging, placed).describe(notes));
    notes.addAll(replicationNotes(plan.tables().map(NamedPart::original)));
    return notes;
  }

  private List<RecoveryNote> replicationNotes(List<TableName> tables) throws SQLException {
    String[] schemas = tables.stream().map(TableName::schema).distinct().toArray(String[]::new);
    return tables.isEmpty()
        ? List.of()
        : staging.session().sql().rows(PUBLICATIONS, schemas).stream()
            .map(row -> RecoveryNote.of(row.getOrDefault("note", "")))
            .toList();
  }
}
