package io.upm.plugin.postgresql.replication;

import io.upm.plugin.postgresql.client.PostgresFailure;
import java.sql.SQLException;
import java.util.Optional;

/**
 * The error that a server returned to UPM. Such a server is running, and may be serving its
 * clients.
 *
 * @param sqlState the error code, as in appendix A of PostgreSQL's manual
 * @param message the server's own text
 */
record LoginRefusal(String sqlState, String message) {

  /** Returns empty if the connection failed without a response from the server. */
  static Optional<LoginRefusal> of(SQLException failure) {
    return Optional.ofNullable(failure.getSQLState())
        .filter(_ -> PostgresFailure.isServerError(failure))
        .map(state -> new LoginRefusal(state, PostgresFailure.message(failure)));
  }

  boolean isStartingOrStopping() {
    return sqlState.startsWith("57P");
  }

  /** Returns what the user can do about this error. */
  String advice(String server, PostgresSituation situation) {
    PostgresReplicationSpec.Users secret = situation.spec().secret();
    String log = situation.logHint(server);
    if (isStartingOrStopping()) {
      return "%s is starting or shutting down. If this persists, %s".formatted(server, log);
    }
    return switch (sqlState) {
      case "28P01" ->
          ("%1$s is running, but the password of role %2$s differs from key %2$s of"
                  + " Secret %3$s. Put the role's password into the Secret, or reset it with"
                  + " ALTER ROLE")
              .formatted(server, secret.postgres(), secret.name());
      case "53300" ->
          ("%s is running, but has no free connection. Close sessions, especially"
                  + " those of superusers, or raise max_connections")
              .formatted(server);
      default ->
          "%s is running. Undo the change that causes this error; for details, %s"
              .formatted(server, log);
    };
  }
}
