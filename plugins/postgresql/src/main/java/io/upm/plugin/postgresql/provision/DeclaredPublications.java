package io.upm.plugin.postgresql.provision;

import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.client.Quoted;
import io.upm.spi.PluginException;
import java.sql.SQLException;
import java.util.List;

/**
 * Creates publications of all tables, which needs the superuser. The server refuses to update or
 * delete rows of a published table that has no replica identity. So such a table prevents a new
 * publication, and is reported if it appears later.
 */
final class DeclaredPublications {
  private static final String WITHOUT_IDENTITY =
      """
      SELECT string_agg(name, ', ') FROM (SELECT oid::regclass::text AS name FROM pg_class c
        WHERE relkind = 'r' AND pg_relation_is_publishable(oid) AND relreplident <> 'f'
          AND NOT EXISTS (SELECT FROM pg_index WHERE indrelid = c.oid AND indisvalid AND indimmediate
            AND CASE relreplident WHEN 'd' THEN indisprimary WHEN 'i' THEN indisreplident END)
        ORDER BY 1 LIMIT 20) found\
      """;

  private static final String ADVICE =
      "Give each a primary key, or run ALTER TABLE with REPLICA IDENTITY FULL";

  private DeclaredPublications() {}

  /** Returns warnings to append to the action's message, or an empty string. */
  static String createMissing(PostgresProvisioning server, String database, List<String> names)
      throws SQLException {
    if (names.isEmpty()) {
      return "";
    }
    try (PostgresSession session = server.open(database)) {
      String tables = session.value(WITHOUT_IDENTITY);
      for (String name : names) {
        if (session.rows("SELECT 1 FROM pg_publication WHERE pubname = ?", name).isEmpty()) {
          if (!tables.isEmpty()) {
            throw PluginException.retryable(
                "publication %s was not created, because it would make UPDATE and DELETE fail in tables without a replica identity: %s. %s"
                    .formatted(name, tables, ADVICE),
                null);
          }
          server.change(
              session,
              List.of("CREATE PUBLICATION " + Quoted.identifier(name) + " FOR ALL TABLES"));
        }
      }
      var warnings = new StringBuilder();
      if (!tables.isEmpty()) {
        warnings.append(
            ". These tables have no replica identity, so UPDATE and DELETE fail if they are published: %s. %s"
                .formatted(tables, ADVICE));
      }
      if (!session.value("SHOW wal_level").equals("logical")) {
        warnings.append(
            ". To read its publications, set wal_level to logical in the UnitSet's spec.parameters");
      }
      return warnings.toString();
    }
  }
}
