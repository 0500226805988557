package io.upm.plugin.postgresql.recovery;

import io.upm.plugin.postgresql.recovery.PostgresRecoveryPlan.Definition;
import io.upm.plugin.postgresql.recovery.PostgresRecoveryPlan.Phase;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Fills the materialized views that have returned with a schema. Those that only depend on a table
 * stay empty, because the space check doesn't cover their rows.
 */
record EmptyViews(RecoveryStaging staging, PostgresRecoveryPlan plan) {
  private static final String IS_EMPTY =
      "SELECT 1 FROM pg_class WHERE oid = to_regclass(?) AND NOT relispopulated";

  /** REFRESH runs the query as the view's owner. */
  private static final String RUNS_USERS_CODE_AS_SUPERUSER =
      """
      WITH ordinary AS (SELECT oid FROM pg_roles WHERE NOT rolsuper)
      SELECT 1 FROM pg_class WHERE oid = to_regclass(?) AND relowner NOT IN (TABLE ordinary)
        AND EXISTS (SELECT FROM pg_proc WHERE proowner IN (TABLE ordinary) UNION ALL SELECT FROM pg_type WHERE typowner IN (TABLE ordinary))
      """;

  /**
   * Returns notes about those that stay empty. One may read another, so it repeats while that
   * helps.
   */
  List<RecoveryNote> refresh() throws SQLException {
    Set<String> recreated = MissingObjects.foundMissing(staging);
    var empty = new ArrayList<Definition>();
    for (Definition view : plan.definitions(Phase.DEPENDENT)) {
      if (!view.filledView().isEmpty()
          && recreated.contains(view.object())
          && staging.session().hasRow(IS_EMPTY, view.filledView())) {
        empty.add(view);
      }
    }
    List<Definition> tried;
    do {
      tried = List.copyOf(empty);
      empty.clear();
      for (Definition view : tried) {
        if (!view.returnsWithSchema() || !tryRefresh(view.filledView())) {
          empty.add(view);
        }
      }
    } while (empty.size() < tried.size());
    return empty.stream()
        .map(view ->
            new RecoveryNote(
                "These materialized views need a refresh too",
                view.filledView(),
                "The %s was recreated without rows. To fill it, run: REFRESH MATERIALIZED VIEW %s;"
                    .formatted(view.object(), view.filledView())))
        .toList();
  }

  private boolean tryRefresh(String view) throws SQLException {
    PostgresRecoverySession session = staging.session();
    return !session.hasRow(RUNS_USERS_CODE_AS_SUPERUSER, view)
        && session
            .attempt(() -> {
              session
                  .sql()
                  .run("SELECT set_config('search_path', ?, true)", session.usersSearchPath());
              session.run("REFRESH MATERIALIZED VIEW " + view);
            })
            .isEmpty();
  }
}
