package io.upm.acceptance.node;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** Runs the shared scenarios on MySQL with semi-synchronous replication. */
@Tag("side-by-side")
@Tag("mysql")
class MysqlScenariosIT extends SqlScenarios {
  MysqlScenariosIT() {
    super(Replicated.MYSQL);
  }

  @Override
  Connection connect(String host, String database) throws SQLException {
    Connection connection = DatabaseClient.at(host).connect();
    try {
      connection.setCatalog(database);
      return connection;
    } catch (SQLException e) {
      connection.close();
      throw e;
    }
  }

  @Override
  String systemDatabase() {
    return "mysql";
  }

  @Override
  DurabilitySetting durabilitySetting() {
    return new DurabilitySetting(
        "innodb_flush_log_at_trx_commit",
        List.of("SET GLOBAL innodb_flush_log_at_trx_commit = 0"),
        List.of("SET GLOBAL innodb_flush_log_at_trx_commit = 1"));
  }
}
