package io.upm.acceptance.node.postgresql;

import io.upm.acceptance.node.support.SqlApplication;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.function.Supplier;

/** Connects the bystanders to PostgreSQL, with the current address and password. */
record PostgresApplication(Supplier<String> address, Supplier<String> password)
    implements SqlApplication {
  private static final String LOCK_NOT_AVAILABLE = "55P03";

  @Override
  public Connection connect() throws SQLException {
    return connectWith("ApplicationName=bystander");
  }

  Connection connectWith(String options) throws SQLException {
    String url =
        "jdbc:postgresql://%s/postgres?targetServerType=primary&connectTimeout=3&socketTimeout=%d&%s"
            .formatted(address.get(), SOCKET_TIMEOUT.toSeconds(), options);
    return DriverManager.getConnection(url, "postgres", password.get());
  }

  @Override
  public String slowCondition(Duration duration) {
    return "pg_sleep(%s)::text = ''".formatted(duration.toMillis() / 1000.0);
  }

  @Override
  public String setLockTimeout(Duration timeout) {
    return "SET lock_timeout = " + timeout.toMillis();
  }

  @Override
  public boolean isLockTimeout(SQLException error) {
    return LOCK_NOT_AVAILABLE.equals(error.getSQLState());
  }
}
