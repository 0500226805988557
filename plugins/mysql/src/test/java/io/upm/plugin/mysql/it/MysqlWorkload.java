package io.upm.plugin.mysql.it;

import com.mysql.cj.jdbc.NonRegisteringDriver;
import io.upm.plugin.mysql.MysqlEngine;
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
import java.util.TreeSet;

/** Each record is a row, which a user with privileges on only that database writes. */
final class MysqlWorkload extends JdbcWorkload implements RecoveryWorkload, ImportWorkload {
  private static final String DATABASE = "shop";
  private static final String USER = "app";

  @Override
  public void prepare(TestUnit unit) throws SQLException {
    try (Connection admin = connectAsAdmin(unit)) {
      execute(admin, "CREATE DATABASE " + DATABASE);
      createUser(admin, USER);
    }
    createTables(unit);
  }

  private static void createUser(Connection admin, String name) throws SQLException {
    execute(
        admin,
        "CREATE USER %s IDENTIFIED BY '%s'".formatted(name, TestUnit.PASSWORD),
        "GRANT ALL ON %s.* TO %s".formatted(DATABASE, name));
  }

  @Override
  protected Connection connect(TestUnit unit) throws SQLException {
    return connect(unit, USER, TestUnit.PASSWORD, DATABASE);
  }

  private static Connection connectAsAdmin(TestUnit unit) throws SQLException {
    return connect(unit, unit.instance().user(MysqlEngine.ADMIN), unit.password(), "mysql");
  }

  private static Connection connect(TestUnit unit, String user, String password, String database)
      throws SQLException {
    var login = new Properties();
    login.putAll(Map.of("user", user, "password", password, "socketTimeout", "90000"));
    return new NonRegisteringDriver()
        .connect("jdbc:mysql://127.0.0.1:%d/%s".formatted(unit.port(), database), login);
  }

  @Override
  protected String sessionIdQuery() {
    return "SELECT CONNECTION_ID()";
  }

  @Override
  public String database() {
    return DATABASE;
  }

  @Override
  public TableName table() {
    return new TableName(/* schema= */ "", TABLE);
  }

  @Override
  public void dropAndRecreateTable(TestUnit unit) throws SQLException {
    execute(unit, "DROP TABLE " + TABLE);
    createTables(unit);
  }

  @Override
  public List<Integer> read(TestUnit unit, String database, TableName table) throws SQLException {
    try (Connection admin = connectAsAdmin(unit)) {
      return column(admin, "SELECT n FROM `%s`.`%s`".formatted(database, table.name())).stream()
          .map(Integer::valueOf)
          .toList();
    }
  }

  @Override
  public List<String> listTables(TestUnit unit) throws SQLException {
    try (Connection admin = connectAsAdmin(unit)) {
      return column(
          admin,
          """
          SELECT CONCAT(table_schema, '.', table_name) FROM information_schema.tables
          WHERE table_schema NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema')
          """);
    }
  }

  @Override
  public Map<String, ?> prepareImport(TestUnit source, TestUnit target) throws SQLException {
    try (Connection onSource = connectAsAdmin(source);
        Connection onTarget = connectAsAdmin(target)) {
      createUser(onSource, "mover");
      execute(
          onSource, "GRANT REPLICATION SLAVE, REPLICATION CLIENT, SHOW_ROUTINE ON *.* TO mover");
      createUser(onTarget, USER);
    }
    return Map.of("user", "mover", "database", DATABASE, "tls", "require");
  }

  @Override
  public List<String> describeSource(TestUnit source) throws SQLException {
    try (Connection admin = connectAsAdmin(source)) {
      var all = new TreeSet<>(listTables(source));
      for (String query :
          List.of(
              "SELECT CONCAT(schema_name, ' ', options) FROM information_schema.schemata_extensions",
              "SELECT trigger_name FROM information_schema.triggers",
              "SELECT CONCAT(user, ' ', account_locked) FROM mysql.user",
              "SELECT CONCAT('read-only ', @@read_only)")) {
        all.addAll(column(admin, query));
      }
      return List.copyOf(all);
    }
  }
}
