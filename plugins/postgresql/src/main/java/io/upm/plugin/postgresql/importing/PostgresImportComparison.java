package io.upm.plugin.postgresql.importing;

import io.upm.plugin.kit.client.SqlSession;
import io.upm.plugin.kit.importing.TableComparison;
import io.upm.plugin.kit.importing.WritePause;
import io.upm.plugin.postgresql.client.Quoted;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionContext.Progress;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

/**
 * Compares the tables while clients write to the source. For each table it holds up writers until
 * the target has caught up, takes a snapshot on both servers, and lets the writers go on. Then it
 * reads both snapshots.
 */
record PostgresImportComparison(
    PostgresImportServers servers, ActionContext context, Duration maxPause) {
  private static final String SNAPSHOT = "BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1";

  /**
   * An owner may reach its schema on the source as a superuser, or through a role that isn't
   * copied.
   */
  private static final String MISSING_GRANT =
      """
      SELECT format('GRANT USAGE ON SCHEMA %%s TO %%s', relnamespace::regnamespace, relowner::regrole) FROM pg_class
      WHERE oid = %s::regclass AND NOT has_schema_privilege(relowner, relnamespace, 'USAGE')
      """;

  private static final String CHECKSUM_COLUMNS = "row_count bigint, checksum numeric";

  TableComparison run() throws SQLException {
    var comparison = new TableComparison();
    try (SqlSession target = servers.openTarget();
        SqlSession source = servers.openSource();
        SqlSession locker = servers.openSource()) {
      new SourceDefinitions(servers, context, source).requireUnchanged(target);
      // The source releases the lock by itself if this Pod is cut off.
      locker.run("SET idle_in_transaction_session_timeout = " + maxPause.plusSeconds(5).toMillis());
      PostgresImportCutover.awaitSmallLag(source, target, servers.name());
      List<String> tables = ImportCatalog.relations(source, ImportCatalog.REPLICATED);
      for (int done = 0; done < tables.size(); done++) {
        String table = tables.get(done);
        context.progress(new Progress(done, tables.size(), "comparing tables"));
        String query = checksumQuery(source, table);
        OwnerQueries original = OwnerQueries.forTable(source, table);
        OwnerQueries copy = OwnerQueries.forTable(target, table);
        takeSnapshots(table, locker, source, target);
        // The rollback below reverts the grant.
        for (String grant :
            ImportCatalog.column(target, MISSING_GRANT.formatted(Quoted.literal(table)))) {
          target.run(grant);
        }
        source.run("SET TRANSACTION READ ONLY");
        target.run("SET TRANSACTION READ ONLY");
        comparison.add(
            table,
            original.rows(query, CHECKSUM_COLUMNS).getFirst(),
            copy.rows(query, CHECKSUM_COLUMNS).getFirst());
        source.run("ROLLBACK");
        target.run("ROLLBACK");
      }
    }
    return comparison;
  }

  private void takeSnapshots(String table, SqlSession locker, SqlSession source, SqlSession target)
      throws SQLException {
    TableLocks.runWithLock(locker, table, "LOCK TABLE ONLY %s IN SHARE MODE".formatted(table));
    if (!ImportMarker.awaitCatchUp(source, target, servers.name(), maxPause)) {
      throw new WritePause(maxPause).exceeded("the target to catch up");
    }
    source.run(SNAPSHOT);
    target.run(SNAPSHOT);
    locker.run("COMMIT");
  }

  /**
   * The columns are named, because an inherited table may have them in another order on the target.
   */
  private static String checksumQuery(SqlSession source, String table) throws SQLException {
    String columns =
        source.value(
            "SELECT string_agg(quote_ident(attname), ', ' ORDER BY attnum) FROM pg_attribute WHERE attrelid = %s::regclass AND attnum > 0 AND NOT attisdropped"
                .formatted(Quoted.literal(table)));
    return "SELECT count(*) AS row_count, sum(('x' || left(md5(ROW(%s)::text), 15))::bit(60)::bigint) AS checksum FROM ONLY %s"
        .formatted(columns, table);
  }
}
