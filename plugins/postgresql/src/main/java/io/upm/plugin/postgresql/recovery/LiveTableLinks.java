package io.upm.plugin.postgresql.recovery;

import io.upm.plugin.postgresql.client.PostgresFailure;
import io.upm.plugin.postgresql.client.Quoted;
import io.upm.plugin.postgresql.recovery.LiveTableChanges.Alteration;
import io.upm.plugin.postgresql.recovery.LiveTableChanges.Blocking;
import io.upm.plugin.postgresql.recovery.PostgresRecoveryPlan.Link;
import io.upm.plugin.postgresql.recovery.PostgresRecoveryPlan.LinkKind;
import io.upm.spi.capability.TableName;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Restores the foreign keys and parents of visible tables, and validates their constraints. It
 * skips what the catalog already has, so it can be repeated. A link that fails becomes a note with
 * its statement.
 */
final class LiveTableLinks {
  private static final String CONSTRAINT =
      "SELECT 1 FROM pg_constraint WHERE conrelid = to_regclass(?) AND conname = ?::name";

  /** ATTACH locks these tables while it scans the partition. */
  private static final String DEFAULT_PARTITION_OR_KEYS =
      """
      SELECT 1 FROM pg_partitioned_table WHERE partrelid = to_regclass(?)
        AND (partdefid <> 0 OR EXISTS (SELECT FROM pg_constraint WHERE contype = 'f' AND partrelid IN (conrelid, confrelid)))
      """;

  private final PostgresRecoverySession session;
  private final LiveTableChanges changes;
  private final RecoveryNotes notes = new RecoveryNotes();

  LiveTableLinks(RecoveryStaging staging) {
    this.session = staging.session();
    this.changes = new LiveTableChanges(staging);
  }

  /**
   * Returns the notes.
   *
   * @param names the copies' names by the original ones
   */
  List<RecoveryNote> restore(
      List<Link> links, TablePlacement placement, Map<TableName, TableName> names)
      throws SQLException {
    for (Link link : links) {
      if (placement.restoresAny(link.trees())) {
        restore(link);
      } else if (link.kind() == LinkKind.CHECK) {
        String copy = quote(Objects.requireNonNull(names.get(link.table())));
        validate(link, copy, copy);
      } else if (link.kind() == LinkKind.FOREIGN_KEY) {
        noteIfLost(link);
      }
    }
    return notes.toList();
  }

  private void restore(Link link) throws SQLException {
    String table = quote(link.table());
    boolean exists =
        switch (link.kind()) {
          case CHECK -> validate(link, table, table);
          case FOREIGN_KEY -> restoreForeignKey(link, table);
          case INHERITANCE ->
              inherits(table, link.other()) || alter(link, table, link.action(), Blocking.WRITERS);
          case PARTITION ->
              inherits(link.other(), table)
                  || alter(
                      link,
                      table,
                      link.action(),
                      session.hasRow(DEFAULT_PARTITION_OR_KEYS, table)
                          ? Blocking.WRITERS
                          : Blocking.NOBODY);
        };
    if (exists && !link.followUp().isEmpty()) {
      session
          .attempt(() -> session.run(link.followUp()))
          .ifPresent(failure ->
              notes.add(
                  new RecoveryNote(
                      "These are incomplete too",
                      link.object(),
                      "The %s is incomplete: %s."
                          .formatted(link.object(), PostgresFailure.message(failure)))));
    }
  }

  /** A live table has lost its key if either table was dropped and created again. */
  private void noteIfLost(Link key) throws SQLException {
    String table = quote(key.table());
    if (!hasKey(key, table)) {
      notes.add(
          new RecoveryNote(
              "These keys are missing too",
              key.object(),
              "The %s is missing. When both tables have their rows again, run: ALTER TABLE %s %s;"
                  .formatted(key.object(), table, key.action())));
    }
  }

  /**
   * Before version 18, a partitioned table's key can't be NOT VALID. But it adopts its partitions'
   * valid keys without a scan.
   */
  private boolean restoreForeignKey(Link key, String table) throws SQLException {
    if (!key.wasValid()) {
      return hasKey(key, table) || alter(key, table, key.action(), Blocking.WRITERS);
    }
    if (hasKey(key, table)
        || !session.hasRow(
            "SELECT 1 FROM pg_partitioned_table WHERE partrelid = to_regclass(?)", table)) {
      addAndValidate(key, table);
      return hasKey(key, table);
    }
    boolean areAllValid = true;
    for (String partition :
        session.column(
            "SELECT relid FROM pg_partition_tree(to_regclass(?)) WHERE isleaf AND to_regclass(?) IS NOT NULL",
            table,
            key.other())) {
      areAllValid &= addAndValidate(key, partition);
    }
    if (!areAllValid) {
      noteFailure(
          key,
          "it is not valid for all partitions",
          new Alteration(table, key.other(), key.owners(), key.action()));
    }
    return areAllValid && alter(key, table, key.action(), Blocking.WRITERS);
  }

  private boolean addAndValidate(Link key, String table) throws SQLException {
    return (hasKey(key, table) || alter(key, table, key.action() + " NOT VALID", Blocking.WRITERS))
        && validate(key, table, key.other());
  }

  private boolean validate(Link link, String table, String other) throws SQLException {
    if (!session.hasRow(CONSTRAINT + " AND NOT convalidated", table, link.name())) {
      return true;
    }
    var change =
        new Alteration(
            table, other, link.owners(), "VALIDATE CONSTRAINT " + Quoted.identifier(link.name()));
    Optional<String> failure = changes.apply(change, Blocking.NOBODY);
    failure.ifPresent(reason ->
        notes.add(
            new RecoveryNote(
                "These constraints are NOT VALID too",
                link.object(),
                "The %s is NOT VALID, and applies only to new changes: %s. When that is fixed, run: %s;"
                    .formatted(link.object(), reason, change.statement()))));
    return failure.isEmpty();
  }

  private boolean alter(Link link, String table, String action, Blocking blocking)
      throws SQLException {
    var change = new Alteration(table, link.other(), link.owners(), action);
    Optional<String> failure = changes.apply(change, blocking);
    failure.ifPresent(reason -> noteFailure(link, reason, change));
    return failure.isEmpty();
  }

  private void noteFailure(Link link, String reason, Alteration change) {
    String statement =
        link.wasValid() ? change.statement().replaceFirst(" NOT VALID$", "") : change.statement();
    RecoveryNote note = RecoveryNote.notRestored(link.object(), reason);
    notes.add(note.withText("%s To restore it later, run: %s;".formatted(note.text(), statement)));
  }

  private boolean hasKey(Link key, String table) throws SQLException {
    return session.hasRow(
        CONSTRAINT + " AND confrelid = to_regclass(?)", table, key.name(), key.other());
  }

  private boolean inherits(String child, String parent) throws SQLException {
    return session.hasRow(
        "SELECT 1 FROM pg_inherits WHERE inhrelid = to_regclass(?) AND inhparent = to_regclass(?)",
        child,
        parent);
  }

  /** Users read these names in the notes, so they have only the necessary quotes. */
  private String quote(TableName table) throws SQLException {
    return session
        .column("SELECT format('%I.%I', ?::text, ?::text)", table.schema(), table.name())
        .getFirst();
  }
}
