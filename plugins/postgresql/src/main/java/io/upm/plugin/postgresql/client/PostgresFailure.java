package io.upm.plugin.postgresql.client;

import io.upm.plugin.kit.client.NetworkFailure;
import io.upm.spi.PluginException;
import java.sql.SQLException;

/** What an exception of the driver means. The codes are those of the manual's appendix A. */
public final class PostgresFailure {
  private PostgresFailure() {}

  /** Also for a role that isn't there: the server doesn't tell which. */
  public static boolean isWrongPassword(SQLException failure) {
    return "28P01".equals(failure.getSQLState());
  }

  /** The server runs, and starts, recovers or shuts down. */
  public static boolean isNotYetOpen(SQLException failure) {
    return "57P03".equals(failure.getSQLState());
  }

  /** The server serves its clients, and has no connection left for another. */
  public static boolean isOutOfConnections(SQLException failure) {
    return "53300".equals(failure.getSQLState());
  }

  /** Whether the server itself said no, as opposed to a connection that failed. */
  public static boolean isAnswer(SQLException failure) {
    return failure.getSQLState() != null && !failure.getSQLState().startsWith("08");
  }

  /** The server refuses sessions for now: it starts or stops, or all connections are in use. */
  public static boolean isTemporary(SQLException failure) {
    return String.valueOf(failure.getSQLState()).matches("(53|57)...");
  }

  /** A library that fails to load may refuse a login with any code but those of other causes. */
  public static boolean mayBeCausedByLibrary(SQLException failure) {
    return isAnswer(failure)
        && !isTemporary(failure)
        && !String.valueOf(failure.getSQLState()).matches("(28|3D)...");
  }

  /** For users, on one line. */
  public static String sentence(SQLException failure) {
    return NetworkFailure.sentence(failure)
        .orElseGet(() ->
            String.valueOf(failure.getMessage())
                .lines()
                .findFirst()
                .orElse("")
                .replaceFirst("^(ERROR|FATAL): ", ""));
  }

  /** To throw where it is worth another attempt. */
  public static PluginException unanswered(SQLException failure) {
    return PluginException.retryable("the server can't be asked: " + sentence(failure), failure);
  }
}
