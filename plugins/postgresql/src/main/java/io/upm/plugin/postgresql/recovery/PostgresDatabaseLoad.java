package io.upm.plugin.postgresql.recovery;

import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.kit.recovery.RecoveryEngine;
import io.upm.plugin.postgresql.backup.StagedDatabase;
import io.upm.plugin.postgresql.client.Quoted;
import io.upm.spi.action.ActionContext;
import io.upm.spi.capability.RecoveredData;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Loads a whole database under the staging name. One transaction renames it, and records its name
 * in the marker.
 *
 * @param staging in the maintenance database
 */
record PostgresDatabaseLoad(
    RecoveryStaging staging, PostgresRecoveryPlan plan, String database, ActionContext context) {
  private static final String VISIBLE = "database";

  RecoveredData run(FoundBackup dump) throws SQLException {
    if (visibleName().isEmpty()) {
      loadAndReveal(dump);
    }
    return new RecoveredData(
        visibleName().orElseThrow(),
        plan.counts(),
        RecoveryNote.summarize(
            Stream.concat(staging.notes().stream(), plan.notes().stream()).toList()));
  }

  private Optional<String> visibleName() throws SQLException {
    return staging.readMarker(VISIBLE, row -> row.text("name")).stream().findFirst();
  }

  private void loadAndReveal(FoundBackup dump) throws SQLException {
    PostgresRecoverySession session = staging.session();
    var staged = new StagedDatabase(staging.schema(), session.sql(), context);
    var notes = new ArrayList<String>();
    staged.load(
        dump,
        failure -> {
          if (!PostgresRecoveryEngine.isPermanent(failure)) {
            throw failure;
          }
          notes.add(
              "Some materialized views have no rows, and pg_matviews shows which: %s."
                  .formatted(failure.getMessage()));
        });
    String name =
        exists(database)
            ? PostgresCopyNames.firstUnused(database, this::exists, session)
            : database;
    if (!name.equals(database)) {
      notes.addFirst(describeCopy(name));
    }
    session.commit(() -> {
      staged.reveal(dump, name);
      if (!name.equals(database)) {
        notes.addAll(new CopyAccess(staging).limitDatabase(name, database));
      }
      staging.addNotes(notes.stream().map(RecoveryNote::of).toList());
      staging.addToMarker(List.of(new SectionRow(VISIBLE, Map.of("name", name))));
    });
  }

  /**
   * UPM recreates a declared database that is missing, so both names must change in one
   * transaction.
   */
  private String describeCopy(String copy) {
    String replaced = staging.schema().replace(RecoveryEngine.STAGING_PREFIX, "replaced_");
    return "The name of database %1$s is taken, so the copy is database %2$s. To use the copy instead, disconnect the clients of both, connect to another database as the administrator, and run: BEGIN; ALTER DATABASE %3$s RENAME TO %4$s; ALTER DATABASE %5$s RENAME TO %3$s; COMMIT;"
        .formatted(database, copy, Quoted.identifier(database), replaced, Quoted.identifier(copy));
  }

  private boolean exists(String name) throws SQLException {
    return staging.session().hasRow("SELECT 1 FROM pg_database WHERE datname = ?::name", name);
  }
}
