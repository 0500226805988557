package io.upm.acceptance.node.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.testkit.scenario.Applicability;
import io.upm.testkit.scenario.ScenarioSet;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Map;
import java.util.Set;

/** Holds what the scenario adapters of SQL databases share. */
public abstract class SqlScenarios extends NodeScenarios {
  /** The SQLSTATEs for a table that doesn't exist, and for a database that doesn't. */
  private static final Set<String> MISSING_TABLE = Set.of("42S02", "42P01", "42000");

  /** Connects with every privilege. */
  public abstract Connection connect(ScenarioSet set, String unit, String database)
      throws SQLException;

  /** Returns the name of a database that every server has. */
  public abstract String systemDatabase();

  @Override
  public Set<Long> read(ScenarioSet set, String unit) throws IOException {
    try {
      return super.read(set, unit);
    } catch (IOException e) {
      if (e.getCause() instanceof SQLException cause
          && MISSING_TABLE.contains(String.valueOf(cause.getSQLState()))) {
        return Set.of();
      }
      throw e;
    }
  }

  @Override
  public Applicability<String> backupAction() {
    return Applicability.of("physical-backup");
  }

  @Override
  public Applicability<String> dumpAction() {
    return Applicability.of("logical-backup");
  }

  @Override
  public boolean replacesVolumes() {
    return true;
  }

  @Override
  public Applicability<Declaration> declaration() {
    return Applicability.of(
        new Declaration(
            "Database",
            Map.of(),
            sqlIn(
                Declaration.NAME,
                "CREATE TABLE kept (id INT PRIMARY KEY)",
                "INSERT INTO kept VALUES (7)"),
            (set, unit) ->
                assertThat(valueIn(set, unit, Declaration.NAME, "SELECT id FROM kept"))
                    .isEqualTo("7"),
            sql("DROP DATABASE " + Declaration.NAME)));
  }

  public UnitOperation sql(String... statements) {
    return sqlIn(systemDatabase(), statements);
  }

  public String value(ScenarioSet set, String unit, String query) throws SQLException {
    return valueIn(set, unit, systemDatabase(), query);
  }

  /** Leaves a transaction open on the primary and on each replica, until the result is closed. */
  public AutoCloseable openTransactions(ScenarioSet set, String onPrimary, String onReplicas)
      throws SQLException {
    String primary = set.primary();
    var connections = new ArrayList<Connection>();
    for (String unit : set.units()) {
      Connection connection = connect(set, unit, systemDatabase());
      connections.add(connection);
      connection.setAutoCommit(false);
      try (var statement = connection.createStatement()) {
        statement.execute(unit.equals(primary) ? onPrimary : onReplicas);
      }
    }
    return () -> {
      for (Connection connection : connections) {
        connection.abort(Runnable::run);
      }
    };
  }

  private UnitOperation sqlIn(String database, String... statements) {
    return (set, unit) -> {
      try (var connection = connect(set, unit, database);
          var statement = connection.createStatement()) {
        for (String sql : statements) {
          statement.execute(sql);
        }
      }
    };
  }

  private String valueIn(ScenarioSet set, String unit, String database, String query)
      throws SQLException {
    try (var connection = connect(set, unit, database);
        var statement = connection.createStatement();
        var rows = statement.executeQuery(query)) {
      assertThat(rows.next()).as("%s returns a row", query).isTrue();
      return rows.getString(1);
    }
  }
}
