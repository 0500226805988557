package io.upm.hub.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Properties;
import org.mariadb.jdbc.Driver;
import org.mariadb.jdbc.MariaDbDataSource;

/**
 * Opens verified TLS connections to MySQL. It reads the password and the CA each time, because both
 * may be rotated. The driver is MariaDB's, whose licence (LGPL) puts no conditions on the hub's.
 */
final class MysqlSource extends MariaDbDataSource {
  static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);

  private final StoreSettings.Mysql settings;
  private final Duration statementTimeout;
  private final Duration idleTimeout;

  /**
   * @param idleTimeout after which the server closes a silent connection, and releases its locks
   */
  MysqlSource(StoreSettings.Mysql settings, Duration statementTimeout, Duration idleTimeout) {
    this.settings = settings;
    this.statementTimeout = statementTimeout;
    this.idleTimeout = idleTimeout;
  }

  @Override
  public Connection getConnection() throws SQLException {
    var options = new Properties();
    options.setProperty("user", settings.user());
    options.setProperty("password", read(settings.passwordFile()).replaceFirst("\\R\\z", ""));
    options.setProperty("sslMode", "verify-full");
    options.setProperty("serverSslCert", read(settings.caFile()).strip());
    options.setProperty("allowLocalInfile", "false");
    options.setProperty("connectTimeout", String.valueOf(CONNECT_TIMEOUT.toMillis()));
    options.setProperty("socketTimeout", String.valueOf(statementTimeout.toMillis()));
    options.setProperty(
        "initSql",
        // The text of a statement is compared byte by byte, like the columns.
        ("SET NAMES utf8mb4 COLLATE %s, transaction_isolation = 'READ-COMMITTED',"
                + " innodb_lock_wait_timeout = %d, wait_timeout = %d")
            .formatted(
                MysqlBackend.COLLATION, statementTimeout.toSeconds() / 2, idleTimeout.toSeconds()));
    return new Driver()
        .connect(
            "jdbc:mariadb://%s:%d/%s"
                .formatted(settings.host(), settings.port(), settings.database()),
            options);
  }

  private static String read(Path file) throws SQLException {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new SQLException(
          "The file %s can't be read. It appears once the database's user exists".formatted(file),
          e);
    }
  }
}
