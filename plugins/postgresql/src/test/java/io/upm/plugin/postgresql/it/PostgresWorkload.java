package io.upm.plugin.postgresql.it;

import static java.util.Objects.requireNonNull;

import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.spi.capability.TableName;
import io.upm.testkit.capability.ImportWorkload;
import io.upm.testkit.capability.JdbcWorkload;
import io.upm.testkit.capability.RecoveryWorkload;
import io.upm.testkit.engine.TestUnit;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/** Each record is a row, which the owner of the database writes. */
final class PostgresWorkload extends JdbcWorkload implements RecoveryWorkload, ImportWorkload {
  private static final String DATABASE = "shop";
  private static final String OWNER = "app";
  private static final String CREATE_OWNER =
      "CREATE ROLE %s LOGIN PASSWORD '%s'".formatted(OWNER, TestUnit.PASSWORD);

  @Override
  public void prepare(TestUnit unit) throws SQLException {
    try (Connection admin = connectAsAdmin(unit, PostgresLogin.MAINTENANCE)) {
      execute(admin, CREATE_OWNER, "CREATE DATABASE %s OWNER %s".formatted(DATABASE, OWNER));
    }
    createTables(unit);
  }

  @Override
  protected Connection connect(TestUnit unit) throws SQLException {
    return connect(unit, OWNER, TestUnit.PASSWORD, DATABASE);
  }

  private static Connection connectAsAdmin(TestUnit unit, String database) throws SQLException {
    return connect(unit, unit.instance().user(PostgresEngine.ADMIN), unit.password(), database);
  }

  private static Connection connect(TestUnit unit, String user, String password, String database)
      throws SQLException {
    var login = new Properties();
    login.putAll(Map.of("user", user, "password", password, "socketTimeout", "90"));
    return requireNonNull(
        new org.postgresql.Driver()
            .connect("jdbc:postgresql://127.0.0.1:%d/%s".formatted(unit.port(), database), login));
  }

  @Override
  protected String sessionIdQuery() {
    return "SELECT pg_backend_pid()";
  }

  @Override
  public String database() {
    return DATABASE;
  }

  @Override
  public TableName table() {
    return new TableName("public", TABLE);
  }

  @Override
  public void dropAndRecreateTable(TestUnit unit) throws SQLException {
    execute(unit, "DROP TABLE " + TABLE);
    createTables(unit);
  }

  @Override
  public List<Integer> read(TestUnit unit, String database, TableName table) throws SQLException {
    try (Connection admin = connectAsAdmin(unit, database)) {
      return column(admin, "SELECT n FROM " + table).stream().map(Integer::valueOf).toList();
    }
  }

  @Override
  public List<String> listTables(TestUnit unit) throws SQLException {
    try (Connection admin = connectAsAdmin(unit, DATABASE)) {
      return column(
          admin,
          """
          SELECT schemaname || '.' || relname FROM pg_stat_user_tables
          UNION ALL SELECT datname FROM pg_database
          """);
    }
  }

  @Override
  public Map<String, ?> prepareImport(TestUnit source, TestUnit target) throws SQLException {
    try (Connection onSource = connectAsAdmin(source, DATABASE);
        Connection onTarget = connectAsAdmin(target, PostgresLogin.MAINTENANCE)) {
      execute(
          onSource,
          "CREATE ROLE mover LOGIN REPLICATION IN ROLE %s PASSWORD '%s'"
              .formatted(OWNER, TestUnit.PASSWORD));
      execute(onTarget, CREATE_OWNER);
    }
    return Map.of("user", "mover", "database", DATABASE);
  }

  @Override
  public List<String> describeSource(TestUnit source) throws SQLException {
    try (Connection admin = connectAsAdmin(source, DATABASE)) {
      return column(
          admin,
          """
          SELECT slot_name::text FROM pg_replication_slots
          UNION ALL SELECT pubname FROM pg_publication
          UNION ALL SELECT nspname FROM pg_namespace WHERE nspname !~ '^pg_'
          UNION ALL SELECT tgname FROM pg_trigger
          UNION ALL SELECT relname || ' ' || relreplident::text FROM pg_class WHERE relnamespace = 'public'::regnamespace
          UNION ALL SELECT setconfig::text FROM pg_db_role_setting
          UNION ALL SELECT concat_ws(' ', datname, datconnlimit, datacl) FROM pg_database
          ORDER BY 1
          """);
    }
  }
}
