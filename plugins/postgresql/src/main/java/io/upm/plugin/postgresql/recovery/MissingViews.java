package io.upm.plugin.postgresql.recovery;

import io.upm.plugin.postgresql.client.PostgresFailure;
import io.upm.plugin.postgresql.recovery.PostgresRecoveryPlan.DependentView;
import io.upm.plugin.postgresql.recovery.PostgresRecoveryPlan.Phase;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Recreates the views that were dropped with the tables. Even parsing a view can run users' code,
 * so a role without memberships does that. The role exists only within the view's transaction.
 * Materialized views stay empty, because the space check doesn't cover their rows.
 */
record MissingViews(RecoveryStaging staging, PostgresRecoveryPlan plan) {
  /**
   * Returns notes about those that are still missing. A view may need a newer one, so it repeats
   * while that helps.
   */
  List<String> create() throws SQLException {
    var pending = new ArrayList<>(plan.views());
    var notes = new ArrayList<String>();
    List<DependentView> tried;
    do {
      tried = List.copyOf(pending);
      pending.clear();
      notes.clear();
      for (DependentView view : tried) {
        if (staging.session().isMissing(view.probe())) {
          staging
              .session()
              .attempt(() -> create(view))
              .ifPresent(failure -> {
                pending.add(view);
                notes.add(
                    StepOutcomes.notRestored(view.object(), PostgresFailure.message(failure)));
              });
        }
      }
    } while (pending.size() < tried.size());
    return notes;
  }

  private void create(DependentView view) throws SQLException {
    PostgresRecoverySession session = staging.session();
    String role = staging.loader().quotedName();
    session.pinSchema(view.schema());
    session.run("CREATE ROLE %s; %s".formatted(role, view.grants()));
    staging.runAs(staging.loader().name(), "pg_catalog", view.statement());
    var outcomes = new StepOutcomes();
    outcomes.run(plan.stepsOf(view.object(), Phase.VIEW), session::attemptNested);
    session.run("DROP OWNED BY %1$s; DROP ROLE %1$s".formatted(role));
    staging.addNotes(outcomes.notes());
    if (!view.refresh().isEmpty()) {
      staging.addNotes(
          List.of(
              "The %s was recreated without rows. To fill it, run: %s;"
                  .formatted(view.object(), view.refresh())));
    }
  }
}
