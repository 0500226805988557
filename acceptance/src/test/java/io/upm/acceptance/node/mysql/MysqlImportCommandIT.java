package io.upm.acceptance.node.mysql;

import io.upm.acceptance.node.support.DatabaseClient;
import io.upm.acceptance.node.support.ImportScenario;
import java.util.List;
import org.junit.jupiter.api.Tag;

/**
 * Imports from a MySQL server with its default settings: no GTIDs, and a self-signed certificate.
 */
@Tag("mysql")
class MysqlImportCommandIT extends ImportScenario {
  MysqlImportCommandIT() {
    super("mysql", DatabaseClient.PORT);
  }

  /** The source has the certificate that MySQL generates for itself. */
  @Override
  public List<String> importOptions() {
    return List.of("--tls", "require");
  }

  @Override
  public String sourceScript() {
    return """
    cat > /source/init.sql <<SQL
    CREATE USER mover IDENTIFIED BY '%s';
    GRANT REPLICATION SLAVE, REPLICATION CLIENT, SHOW_ROUTINE ON *.* TO mover;
    GRANT SELECT, SHOW VIEW, TRIGGER, EVENT, LOCK TABLES, ALTER, INSERT, DELETE ON shop.* TO mover;
    CREATE DATABASE shop;
    CREATE TABLE shop.numbered (serial_number BIGINT AUTO_INCREMENT PRIMARY KEY, id BIGINT);
    SQL
    mysqld --no-defaults --datadir=/source/data --initialize-insecure --init-file=/source/init.sql
    exec mysqld --no-defaults --datadir=/source/data --socket=/source/socket --mysqlx=OFF --skip-name-resolve
    """
        .formatted(PASSWORD);
  }
}
