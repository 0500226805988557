package io.upm.plugin.mysql;

import io.upm.plugin.mysql.client.Sql;
import io.upm.plugin.mysql.config.UpmParameters;
import io.upm.spi.engine.ConnectionProfile;
import io.upm.spi.engine.ConnectionRequest;
import io.upm.spi.engine.Ownership;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes how clients connect to MySQL, and what the owner of a database may do. */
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
        request.isEnabled(UpmParameters.REQUIRE_TLS)
            || request.isEnabled(UpmParameters.SECURE_TRANSPORT));
  }

  /**
   * Django's test runner creates and drops {@code test_<name>}, if MySQL allows a name that long.
   */
  static Ownership ownership(String database) {
    Map<String, List<String>> grants =
        Stream.of(database, "test_" + database)
            .filter(name -> name.equals(database) || name.matches(Sql.DATABASE))
            .collect(Collectors.toMap(name -> name, _ -> List.of("ALL")));
    return new Ownership(Map.of(), grants, Map.of());
  }
}
