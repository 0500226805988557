package io.upm.plugin.postgresql;

import io.upm.plugin.postgresql.config.PostgresParameters;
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
            "jdbc:" + uri + (bindsChannel(request) ? "&channelBinding=require" : "")),
        /* requiresLogin= */ true,
        request.isEnabled("require_tls"));
  }

  /**
   * With channel binding, the server proves that it knows the password and that it is the end of
   * the TLS connection, so a client needs no CA. It works only with SCRAM, which the user's own
   * rules may replace. The URI can't have it, because some drivers send it on as a setting.
   */
  private static boolean bindsChannel(ConnectionRequest request) {
    return request.hasCertificate()
        && request.isEnabled("require_tls")
        && request.parameters().getOrDefault(PostgresParameters.HOST_RULES, "").isBlank();
  }
}
