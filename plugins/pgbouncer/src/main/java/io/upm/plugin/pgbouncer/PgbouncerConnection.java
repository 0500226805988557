package io.upm.plugin.pgbouncer;

import io.upm.spi.engine.ConnectionProfile;
import io.upm.spi.engine.ConnectionRequest;
import io.upm.spi.engine.Port;
import java.util.Map;

/** Describes how clients connect to the read-write pool. */
final class PgbouncerConnection {
  private static final String ADMIN_CONSOLE = "pgbouncer";

  private PgbouncerConnection() {}

  static ConnectionProfile profile(ConnectionRequest request) {
    Port port = Pooler.READ_WRITE.port();
    String database = database(request);
    boolean offersTls =
        request.hasCertificate()
            && !"disable"
                .equalsIgnoreCase(request.parameters().get(PgbouncerConfig.CLIENT_TLS_MODE));
    String uri =
        "postgresql://%s/%s%s"
            .formatted(
                request.address(port),
                ConnectionRequest.encode(database),
                offersTls ? "?sslmode=require" : "");
    return new ConnectionProfile(
        "postgresql",
        request.port(port),
        Map.of(
            ConnectionProfile.DATABASE,
            database,
            ConnectionProfile.URI,
            uri,
            ConnectionProfile.JDBC_URL,
            "jdbc:" + uri),
        /* requiresLogin= */ true,
        PgbouncerConfig.requiresTls(request.parameters()));
  }

  /** PgBouncer's administrator is no role in PostgreSQL, and can use only the console. */
  private static String database(ConnectionRequest request) {
    if (!request.database().isEmpty()) {
      return request.database();
    }
    return request.user().equals(PgbouncerPlugin.ADMIN.defaultUser()) ? ADMIN_CONSOLE : "postgres";
  }
}
