package io.upm.plugin.postgresql.importing;

import io.upm.plugin.kit.client.SqlSession;
import io.upm.plugin.kit.importing.WritePause;
import io.upm.plugin.postgresql.client.Quoted;
import io.upm.spi.PluginException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;

/**
 * Makes the source's tables refuse writes, with only their owner's privileges. Unlike {@code
 * default_transaction_read_only}, a session can't switch it off, and it also stops superusers.
 *
 * <p>Each table first gets a trigger whose function does nothing. That locks one table at a time,
 * so it can't deadlock with clients. Replacing the function then closes or opens all tables in one
 * commit.
 */
record SourceWriteFence(SqlSession source, String name) {
  private static final String READ_ONLY = "25006";
  private static final String REFUSE =
      "RAISE read_only_sql_transaction USING MESSAGE = 'This database is read-only, because upm import has moved it to another server.';";

  /** An event trigger may log the import's own DDL into a table. */
  private static final String ALLOW_OWN_DDL =
      "IF pg_catalog.current_query() ~ '^ *((CREATE OR REPLACE FUNCTION|DROP [A-Z ]+) %s|(CREATE|ALTER) FUNCTION %s)' THEN RETURN NULL; END IF; ";

  /** A prepared transaction has no process, and changes its id when it is prepared. */
  private static final String WRITERS =
      """
      SELECT DISTINCT CASE WHEN pid IS NULL THEN 'prepared' ELSE virtualtransaction END FROM pg_locks
      WHERE mode IN ('RowExclusiveLock', 'AccessExclusiveLock') AND database = (SELECT oid FROM pg_database WHERE datname = current_database())
        AND relation IN (SELECT c.oid %s AND %s)
      """
          .formatted(ImportCatalog.RELATIONS, ImportCatalog.WRITABLE);

  /** Adds the missing triggers. Writes go on. */
  void install() throws SQLException {
    if (!isClosed()) {
      open();
    }
    for (String table : unguardedTables()) {
      TableLocks.runWithLock(
          source,
          table,
          ("CREATE TRIGGER %1$s BEFORE INSERT OR UPDATE OR DELETE OR TRUNCATE ON %2$s"
                  + " EXECUTE FUNCTION %1$s.fence(); ALTER TABLE ONLY %2$s ENABLE ALWAYS TRIGGER %1$s; COMMIT")
              .formatted(name, table));
    }
  }

  /** Returns when no transaction can change a table any more. */
  void close(WritePause pause) throws SQLException {
    defineFunction(ALLOW_OWN_DDL.formatted(name, OwnerQueries.FUNCTION_PREFIX) + REFUSE);
    // A transaction that locks a table from now on sees the new function. Earlier ones may commit.
    var writers = new HashSet<>(ImportCatalog.column(source, WRITERS));
    while (!writers.isEmpty()) {
      pause.remaining("open transactions on the source");
      source.pause(Duration.ofMillis(5));
      writers.add("prepared");
      writers.retainAll(ImportCatalog.column(source, WRITERS));
    }
    if (!unguardedTables().isEmpty() || !refusesWrite()) {
      throw PluginException.user(
          "The source still accepts writes, because its tables or triggers were changed during the cutover.");
    }
  }

  void open() throws SQLException {
    defineFunction("RETURN NULL;");
  }

  boolean isClosed() throws SQLException {
    return ImportCatalog.isTrue(
        source,
        "EXISTS (SELECT FROM pg_proc WHERE pronamespace = to_regnamespace('%s') AND prosrc LIKE '%%RAISE%%')"
            .formatted(name));
  }

  /**
   * Drops the triggers one by one, because dropping their function would lock all tables at once.
   */
  void remove() throws SQLException {
    for (String table :
        ImportCatalog.column(
            source,
            "SELECT tgrelid::regclass::text FROM pg_trigger WHERE tgname = '%s'".formatted(name))) {
      TableLocks.runWithLock(source, table, "DROP TRIGGER %s ON %s; COMMIT".formatted(name, table));
    }
  }

  private List<String> unguardedTables() throws SQLException {
    return ImportCatalog.relations(
        source,
        ImportCatalog.WRITABLE
            + " AND NOT EXISTS (SELECT FROM pg_trigger WHERE tgrelid = c.oid AND tgname = '%s' AND tgenabled = 'A')"
                .formatted(name));
  }

  private boolean refusesWrite() throws SQLException {
    List<String> tables =
        ImportCatalog.relations(
            source,
            ImportCatalog.REPLICATED + " AND has_table_privilege(relowner, c.oid, 'DELETE')");
    if (tables.isEmpty()) {
      return isClosed();
    }
    try {
      OwnerQueries.attempt(
          source,
          tables.getFirst(),
          "DELETE FROM ONLY %s WHERE false RETURNING ''::text".formatted(tables.getFirst()));
      return false;
    } catch (SQLException e) {
      if (READ_ONLY.equals(e.getSQLState())) {
        return true;
      }
      throw e;
    }
  }

  private void defineFunction(String body) throws SQLException {
    source.run(
        "CREATE OR REPLACE FUNCTION %s.fence() RETURNS trigger LANGUAGE plpgsql AS %s"
            .formatted(name, Quoted.literal("BEGIN " + body + " END")));
  }
}
