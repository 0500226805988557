package io.upm.plugin.postgresql.recovery;

import io.upm.plugin.postgresql.client.PostgresFailure;
import io.upm.plugin.postgresql.client.Quoted;
import io.upm.plugin.postgresql.recovery.PostgresRecoveryPlan.Phase;
import io.upm.plugin.postgresql.recovery.PostgresRecoveryPlan.Prerequisite;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Recreates the schemas, types, sequences, functions, collations and trusted extensions that the
 * tables need. Each appears in one transaction with its owner and privileges, and stays even if the
 * recovery fails, because clients may use it by then.
 */
record MissingPrerequisites(RecoveryStaging staging, PostgresRecoveryPlan plan) {
  /**
   * Returns notes about those that are still missing. One may need another, so it repeats while
   * that helps.
   */
  List<String> create() throws SQLException {
    PostgresRecoverySession session = staging.session();
    var notes = new ArrayList<String>();
    int missing;
    do {
      missing = 0;
      notes.clear();
      grantAccess();
      for (Prerequisite one : plan.prerequisites()) {
        if (session.isMissing(one.probe())) {
          missing++;
          session
              .attempt(() -> create(one))
              .ifPresent(failure ->
                  notes.add(
                      StepOutcomes.notRestored(one.object(), PostgresFailure.message(failure))));
        }
      }
    } while (notes.size() < missing);
    return notes;
  }

  private void create(Prerequisite one) throws SQLException {
    PostgresRecoverySession session = staging.session();
    if (!one.schema().isEmpty()) {
      session.pinSchema(one.schema());
    }
    if (one.needsSuperuser()) {
      session.run(one.statement());
    } else {
      String schema = Quoted.identifier(one.schema());
      session.run("GRANT ALL ON SCHEMA %s TO %s".formatted(schema, staging.loader().quotedName()));
      staging.runAs(staging.loader().name(), "pg_catalog", one.statement());
      session.run(
          "REVOKE CREATE ON SCHEMA %s FROM %s".formatted(schema, staging.loader().quotedName()));
    }
    var outcomes = new StepOutcomes();
    outcomes.run(plan.stepsOf(one.object(), Phase.PREREQUISITE), session::attemptNested);
    String note =
        one.schema().isEmpty()
            ? "The %s was missing, and was recreated with only what the table needs, and without default privileges."
            : "The %s was missing, and was recreated.";
    staging.addNotes(
        Stream.concat(Stream.of(note.formatted(one.object())), outcomes.notes().stream()).toList());
  }

  /** If a grant fails, the step that needs it reports the consequence. */
  private void grantAccess() throws SQLException {
    PostgresRecoverySession session = staging.session();
    for (String query : plan.accessQueries()) {
      session.attempt(() -> session.run(session.sql().value(query)));
    }
  }
}
