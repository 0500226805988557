package io.upm.plugin.postgresql.recovery;

import io.upm.plugin.postgresql.client.PostgresFailure;
import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.client.Quoted;
import io.upm.spi.action.ActionContext;
import io.upm.spi.capability.TableName;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A session that runs a plan's statements, which may contain question marks, and may be rejected.
 */
record PostgresRecoverySession(PostgresSession sql) implements AutoCloseable {
  /** With these settings, one server reads values and definitions as another has printed them. */
  static final String FORMATS =
      "SET DateStyle = 'ISO, MDY'; SET IntervalStyle = postgres; SET extra_float_digits = 3; SET lc_monetary = 'C'; SET xmloption = content;"
          + " SET standard_conforming_strings = on; SET transform_null_equals = off; SET check_function_bodies = off; SET default_tablespace = '';";

  private static final Duration TIMEOUT = Duration.ofDays(20);

  interface Work {
    void run() throws SQLException;
  }

  static PostgresRecoverySession asSuperuser(String database, ActionContext context)
      throws SQLException {
    return open(
        PostgresLogin.administrator(context.instance(), context.accounts()).withDatabase(database));
  }

  static PostgresRecoverySession open(PostgresLogin login) throws SQLException {
    PostgresSession session = PostgresSession.open(login, Duration.ofMinutes(1));
    try {
      session.run("SET role = none; SET lock_timeout = '5min'; " + FORMATS);
    } catch (SQLException e) {
      session.close();
      throw e;
    }
    session.within(TIMEOUT);
    return new PostgresRecoverySession(session);
  }

  static String quote(TableName table) {
    return Quoted.identifier(table.schema()) + "." + Quoted.identifier(table.name());
  }

  void run(String statements) throws SQLException {
    sql.rowsOfEach(statements);
  }

  /** Returns the first column of a query's rows. */
  List<String> column(String query, String... values) throws SQLException {
    List<Map<String, String>> rows =
        values.length == 0
            ? sql.rows(query)
            : sql.rows(query, values[0], Stream.of(values).skip(1).toArray());
    return rows.stream().map(row -> row.values().iterator().next()).toList();
  }

  boolean hasRow(String query, String... values) throws SQLException {
    return !column(query, values).isEmpty();
  }

  /** Runs a transaction. After a failure, the caller must close the session. */
  void commit(Work work) throws SQLException {
    run("BEGIN");
    work.run();
    run("COMMIT");
  }

  /** Runs a transaction, and returns the error with which the server has rejected it. */
  Optional<SQLException> attempt(Work work) throws SQLException {
    return undoIfRejected(() -> commit(work), "ROLLBACK");
  }

  /** Does the same for statements within a transaction. */
  Optional<SQLException> attemptNested(String statements) throws SQLException {
    return undoIfRejected(
        () -> run("SAVEPOINT step; %s; RELEASE step".formatted(statements)),
        "ROLLBACK TO step; RELEASE step");
  }

  /** A full disk, an I/O error or a shutdown says nothing about the statement. */
  private Optional<SQLException> undoIfRejected(Work work, String undo) throws SQLException {
    try {
      work.run();
      return Optional.empty();
    } catch (SQLException e) {
      if (!PostgresFailure.isServerError(e)
          || String.valueOf(e.getSQLState()).matches("53...|57P..|58030")) {
        throw e;
      }
      run(undo);
      return Optional.of(e);
    }
  }

  /** Keeps a schema's owner from giving its name to another schema until the transaction ends. */
  void pinSchema(String name) throws SQLException {
    if (!hasRow("SELECT 1 FROM pg_namespace WHERE nspname = ?::name FOR SHARE", name)) {
      throw new SQLException(
          "schema %s does not exist".formatted(Quoted.identifier(name)), "3F000");
    }
  }

  /** Returns the search path that the bodies of users' functions probably expect. */
  String usersSearchPath() throws SQLException {
    return sql.value(
        """
        SELECT coalesce(min(option_value), 'public') FROM pg_db_role_setting JOIN pg_database d ON d.oid = setdatabase, pg_options_to_table(setconfig)
        WHERE datname = current_database() AND setrole = 0 AND option_name = 'search_path'
        """);
  }

  @Override
  public void close() {
    sql.close();
  }
}
