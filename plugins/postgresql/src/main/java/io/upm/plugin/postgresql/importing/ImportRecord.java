package io.upm.plugin.postgresql.importing;

import io.upm.plugin.kit.client.SqlSession;
import io.upm.plugin.postgresql.client.Quoted;
import java.sql.SQLException;
import java.util.Optional;

/**
 * The import's state, in a table of the target database. So it follows a failover, and changes in
 * the same transaction that opens the database.
 *
 * @param fingerprint the source's schema when it was copied
 * @param isCutOver whether clients may have written to the target
 */
record ImportRecord(String fingerprint, boolean isCutOver) {
  static void create(SqlSession target, String name, String fingerprint) throws SQLException {
    target.run(
        "CREATE TABLE %s.state AS SELECT %s::text AS fingerprint, false AS cut_over"
            .formatted(name, Quoted.literal(fingerprint)));
  }

  /** Returns empty if the target database doesn't exist, or doesn't belong to this import. */
  static Optional<ImportRecord> find(PostgresImportServers servers) throws SQLException {
    try (SqlSession local = servers.openMaintenance()) {
      if (!ImportCatalog.hasDatabase(local, servers.targetDatabase())) {
        return Optional.empty();
      }
    }
    try (SqlSession target = servers.openTarget()) {
      // A user's view of that name would run its functions in this session.
      return ImportCatalog.isTrue(
              target,
              "NOT EXISTS (SELECT FROM pg_class c JOIN pg_roles r ON r.oid = relowner WHERE c.oid = to_regclass('%s.state') AND rolsuper)"
                  .formatted(servers.name()))
          ? Optional.empty()
          : target
              .row("SELECT * FROM %s.state".formatted(servers.name()))
              .map(row ->
                  new ImportRecord(
                      row.getOrDefault("fingerprint", ""), "t".equals(row.get("cut_over"))));
    }
  }
}
