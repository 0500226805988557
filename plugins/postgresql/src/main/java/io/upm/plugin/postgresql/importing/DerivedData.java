package io.upm.plugin.postgresql.importing;

import io.upm.plugin.kit.client.SqlSession;
import io.upm.plugin.postgresql.client.Quoted;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Updates what logical replication doesn't carry: sequences and materialized views. */
public final class DerivedData {
  private static final int SEQUENCES_PER_QUERY = 200;

  private DerivedData() {}

  public static void copySequences(SqlSession source, SqlSession target) throws SQLException {
    List<String> sequences = ImportCatalog.relations(source, "relkind = 'S'");
    for (int from = 0; from < sequences.size(); from += SEQUENCES_PER_QUERY) {
      String query =
          sequences.stream()
              .skip(from)
              .limit(SEQUENCES_PER_QUERY)
              .map(sequence ->
                  "SELECT format('SELECT setval(%%L, %%s, %%L)', %s, last_value, is_called) FROM %s"
                      .formatted(Quoted.literal(sequence), sequence))
              .collect(Collectors.joining(" UNION ALL "));
      target.run(String.join("; ", ImportCatalog.column(source, query)));
    }
  }

  /** The target's views were created in the order of their dependencies. */
  public static void refreshViews(SqlSession source, SqlSession target) throws SQLException {
    var views = new ArrayList<>(ImportCatalog.relations(target, "relkind = 'm'"));
    views.retainAll(ImportCatalog.relations(source, "relkind = 'm' AND relispopulated"));
    for (String view : views) {
      target.run(refreshStatement(view));
    }
  }

  /**
   * The settings last for this statement only, because the driver refuses some of them. Only
   * REFRESH, which runs as the view's owner, may see the search path.
   */
  private static String refreshStatement(String view) {
    return "DO "
        + Quoted.literal(
            """
            BEGIN
              PERFORM pg_catalog.set_config(split_part(s, '=', 1), substr(s, strpos(s, '=') + 1), true) FROM (SELECT 'search_path="$user", public' UNION ALL %s) settings(s)
                WHERE s !~ '^(role|client_encoding|\\w+_timeout)=';
              REFRESH MATERIALIZED VIEW %s;
            END\
            """
                .formatted(ImportedSchema.DATABASE_SETTINGS, view));
  }
}
