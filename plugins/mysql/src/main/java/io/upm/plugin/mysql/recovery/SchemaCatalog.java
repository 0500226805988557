package io.upm.plugin.mysql.recovery;

import io.upm.plugin.kit.recovery.RecoveryEngine;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.client.Sql;
import io.upm.plugin.mysql.dump.StoredProgram;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Looks up objects in a server's data dictionary, which compares names by the server's own rules.
 */
record SchemaCatalog(MysqlSession server) {
  /** The kinds of objects whose names are unique within a database. */
  enum Namespace {
    TABLE_OR_VIEW("tables WHERE table_schema = ? AND table_name = ?"),
    BASE_TABLE("tables WHERE table_type = 'BASE TABLE' AND table_schema = ? AND table_name = ?"),
    /** A foreign key can refer to a table that doesn't exist. */
    REFERENCED_TABLE(
        "referential_constraints WHERE unique_constraint_schema = ? AND referenced_table_name = ?"),
    FOREIGN_KEY("referential_constraints WHERE constraint_schema = ? AND constraint_name = ?"),
    CHECK("check_constraints WHERE constraint_schema = ? AND constraint_name = ?"),
    TRIGGER("triggers WHERE trigger_schema = ? AND trigger_name = ?"),
    EVENT("events WHERE event_schema = ? AND event_name = ?");

    private final String lookup;

    Namespace(String lookup) {
      this.lookup = lookup;
    }
  }

  /** Starting the threads of a parallel count costs more than counting a small table. */
  static final String COUNT_IN_ONE_THREAD = "SET innodb_parallel_read_threads = 1";

  /** Has one row for each privilege on a table, a column or a routine. */
  private static final String PRIVILEGES =
      """
      SELECT table_name AS parent, CONCAT(privilege_type, ' on ', table_name, ' for ', grantee) AS text FROM information_schema.table_privileges WHERE CAST(table_schema AS BINARY) = ?
      UNION ALL SELECT table_name, CONCAT(privilege_type, ' on ', table_name, '.', column_name, ' for ', grantee) FROM information_schema.column_privileges WHERE CAST(table_schema AS BINARY) = ?
      UNION ALL SELECT '', CONCAT(UPPER(proc_priv), ' on ', routine_name, ' for ', QUOTE(user), '@', QUOTE(host)) FROM mysql.procs_priv WHERE db = ?
      """;

  boolean has(Namespace namespace, String database, String name) throws SQLException {
    return !server
        .rows("SELECT 1 FROM information_schema." + namespace.lookup, database, name)
        .isEmpty();
  }

  /** Returns a database's default collation; empty if the database doesn't exist. */
  Optional<String> collation(String database) throws SQLException {
    return names(
            "SELECT default_collation_name AS name FROM information_schema.schemata WHERE schema_name = ?",
            database)
        .stream()
        .findFirst();
  }

  boolean isAbsentOrEmpty(String database) throws SQLException {
    return server
            .rows(
                "SELECT 1 FROM information_schema.tables WHERE table_schema = ? LIMIT 1", database)
            .isEmpty()
        && StoredProgram.routines(server, database).isEmpty()
        && StoredProgram.libraries(server, database).isEmpty()
        && StoredProgram.events(server, database).isEmpty();
  }

  List<String> databases() throws SQLException {
    return names(
            "SELECT schema_name AS name FROM information_schema.schemata WHERE LOCATE(?, schema_name) <> 1",
            RecoveryEngine.STAGING_PREFIX)
        .stream()
        .filter(name -> !name.matches(Sql.SYSTEM_DATABASES))
        .toList();
  }

  List<String> tables(String database) throws SQLException {
    return names(
        "SELECT table_name AS name FROM information_schema.tables WHERE table_schema = ? AND table_type = 'BASE TABLE' AND LOCATE(?, table_name) <> 1 ORDER BY 1",
        database,
        RecoveryEngine.STAGING_PREFIX);
  }

  /**
   * Describes the privileges on some tables. Those on routines count as the table with an empty
   * name.
   */
  List<String> privileges(String database, Predicate<String> tables) throws SQLException {
    var privileges = new ArrayList<String>();
    server.forEachRow(
        PRIVILEGES,
        row -> {
          if (tables.test(row.getOrDefault("parent", ""))) {
            privileges.add(row.getOrDefault("text", ""));
          }
        },
        database,
        database,
        database);
    return privileges;
  }

  long countRows(String database, String table) throws SQLException {
    return Long.parseLong(
        server.value("SELECT COUNT(*) FROM " + Sql.quoted(database, table) + Sql.NOT_A_VIEW));
  }

  /** Returns the column {@code name} of a query. */
  List<String> names(String query, Object... values) throws SQLException {
    var names = new ArrayList<String>();
    server.forEachRow(query, row -> names.add(row.getOrDefault("name", "")), values);
    return names;
  }
}
