package io.upm.plugin.postgresql.recovery;

import io.upm.plugin.kit.recovery.LazyList;
import io.upm.plugin.postgresql.client.LockTable;
import io.upm.plugin.postgresql.client.Quoted;
import io.upm.plugin.postgresql.recovery.PostgresRecoveryPlan.NamedPart;
import io.upm.spi.PluginException;
import io.upm.spi.capability.TableName;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** Moves the staged tables into their schemas, and gives them and their parts the final names. */
record StagedNames(RecoveryStaging staging, PostgresRecoveryPlan plan) {
  /** The server renames an array type that is in the way. */
  private static final String RELATION_EXISTS =
      """
      SELECT 1 FROM (SELECT relnamespace, relname FROM pg_class UNION ALL SELECT typnamespace, typname FROM pg_type WHERE typarray <> 0 OR typelem = 0) o(space, name)
      WHERE space = to_regnamespace(quote_ident(?)) AND name = ?::name
      """;

  private static final String STATISTICS_EXIST =
      "SELECT 1 FROM pg_statistic_ext WHERE stxnamespace = to_regnamespace(quote_ident(?)) AND stxname = ?::name";

  LazyList<NamedPart> tablesWithTakenNames() throws SQLException {
    return plan.tables().filter(table -> exists(table, table.original().name()));
  }

  /**
   * Checks that one transaction can lock all parts. A full lock table would also fail the
   * statements of clients.
   *
   * @throws PluginException of kind USER if it can't
   */
  void requireLocks(TablePlacement placement) throws SQLException {
    // A copy gets its owner in that transaction, which locks its TOAST table and that one's index.
    long needed =
        plan.namedParts().stream()
            .mapToLong(part -> part.hasToast() && placement.isCopy(part.tree()) ? 3 : 1)
            .sum();
    LockTable locks = LockTable.read(staging.session().sql());
    if (needed > locks.capacity()) {
      throw PluginException.user(
          "The %d tables become visible in one transaction, which needs %d locks, but the primary has %d. %s, and repeat the recovery. Or recover fewer tables at a time, or the whole database."
              .formatted(plan.tables().size(), needed, locks.capacity(), locks.remedyFor(needed)));
    }
  }

  /**
   * Returns the copies' names by the original ones. A copy's indexes leave the original names free
   * too, because a migration may need them.
   */
  Map<TableName, TableName> assign(TablePlacement placement) throws SQLException {
    moveOutOfStaging();
    var names = new LinkedHashMap<TableName, TableName>();
    var notes = new RecoveryNotes();
    // A copy must not take the name of a table that returns.
    LazyList<NamedPart> parts = plan.namedParts();
    IntPredicate belongsToCopy = index -> placement.isCopy(parts.get(index).tree());
    int[] copiesLast =
        IntStream.concat(
                IntStream.range(0, parts.size()).filter(belongsToCopy.negate()),
                IntStream.range(0, parts.size()).filter(belongsToCopy))
            .toArray();
    for (NamedPart part : parts.select(copiesLast)) {
      if (!exists(part, part.staged())) {
        continue;
      }
      TableName original = part.original();
      boolean isCopy = placement.isCopy(part.tree());
      boolean keepsName = !isCopy && (part.isTable() || !exists(part, original.name()));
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
      if (part.isTable() && isCopy) {
        names.put(original, new TableName(original.schema(), name));
      } else if (!isCopy && !keepsName) {
        notes.add(
            new RecoveryNote(
                "These have a new name too",
                original.toString(),
                "The name of %s %s is taken, so its name is now %s."
                    .formatted(part.kind().toLowerCase(Locale.ROOT), original, name)));
      }
    }
    staging.addNotes(notes.toList());
    return names;
  }

  /** Indexes and sequences follow their table. */
  private void moveOutOfStaging() throws SQLException {
    PostgresRecoverySession session = staging.session();
    var pinned = new HashSet<String>();
    for (NamedPart part : plan.namedParts()) {
      if (part.isTable()
          || (part.isStatistics()
              && session.hasRow(STATISTICS_EXIST, staging.tableSchema(), part.staged()))) {
        String schema = part.original().schema();
        if (pinned.add(schema)) {
          session.pinSchema(schema);
        }
        session.run(
            "ALTER %s %s.%s SET SCHEMA %s"
                .formatted(
                    part.kind(), staging.tableSchema(), part.staged(), Quoted.identifier(schema)));
      }
    }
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
}
