package io.upm.plugin.mysql;

import io.upm.spi.engine.ConnectionProfile;
import io.upm.spi.engine.ConnectionRequest;
import java.util.Map;

/** Describes how clients connect to MySQL. */
final class MysqlConnection {
  private MysqlConnection() {}

  static ConnectionProfile profile(ConnectionRequest request) {
    String uri =
        "mysql://%s/%s"
            .formatted(
                request.address(MysqlEngine.MYSQL), ConnectionRequest.encode(request.database()));
    return new ConnectionProfile(
        "mysql",
        request.port(MysqlEngine.MYSQL),
        Map.of(
            ConnectionProfile.DATABASE,
            request.database(),
            ConnectionProfile.URI,
            uri,
            ConnectionProfile.JDBC_URL,
            "jdbc:" + uri + "?sslMode=REQUIRED"),
        /* requiresLogin= */ true,
        request.isEnabled("require_tls"));
  }
}
