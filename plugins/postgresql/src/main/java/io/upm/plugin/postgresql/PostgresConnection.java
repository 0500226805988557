package io.upm.plugin.postgresql;

import io.upm.spi.engine.ConnectionProfile;
import io.upm.spi.engine.ConnectionRequest;
import java.util.Map;

/** Describes how clients connect to PostgreSQL. */
final class PostgresConnection {
  private PostgresConnection() {}

  static ConnectionProfile profile(ConnectionRequest request) {
    String database = request.database().isEmpty() ? "postgres" : request.database();
    String uri =
        "postgresql://%s/%s%s"
            .formatted(
                request.address(PostgresEngine.PORT),
                ConnectionRequest.encode(database),
                request.hasCertificate() ? "?sslmode=require" : "");
    return new ConnectionProfile(
        "postgresql",
        request.port(PostgresEngine.PORT),
        Map.of(
            ConnectionProfile.DATABASE,
            database,
            ConnectionProfile.URI,
            uri,
            ConnectionProfile.JDBC_URL,
            "jdbc:" + uri),
        /* requiresLogin= */ true,
        request.isEnabled("require_tls"));
  }
}
