package io.upm.acceptance.node.mysql;

import io.upm.acceptance.node.support.SqlApplication;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.function.Supplier;

/** Connects the bystanders to MySQL, with the current address and password. */
record MysqlApplication(Supplier<String> address, String user, Supplier<String> password)
    implements SqlApplication {
  private static final int LOCK_WAIT_TIMEOUT = 1205;

  @Override
  public Connection connect() throws SQLException {
    String url =
        "jdbc:mysql://%s/acceptance?sslMode=REQUIRED&connectTimeout=3000&socketTimeout=%d"
            .formatted(address.get(), SOCKET_TIMEOUT.toMillis());
    return DriverManager.getConnection(url, user, password.get());
  }

  /** An interrupted {@code SLEEP} returns 1. */
  @Override
  public String slowCondition(Duration duration) {
    return "SLEEP(%s) >= 0".formatted(duration.toMillis() / 1000.0);
  }

  @Override
  public String setLockTimeout(Duration timeout) {
    return "SET SESSION lock_wait_timeout = " + timeout.toSeconds();
  }

  @Override
  public boolean isLockTimeout(SQLException error) {
    return error.getErrorCode() == LOCK_WAIT_TIMEOUT;
  }
}
