package io.upm.plugin.postgresql.client;

import io.upm.plugin.kit.client.NetworkFailure;
import io.upm.spi.PluginException;
import java.sql.SQLException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.postgresql.util.PSQLException;
import org.postgresql.util.ServerErrorMessage;

/** Classifies the driver's exceptions. The codes are those of appendix A of PostgreSQL's manual. */
public final class PostgresFailure {
  private static final Pattern REJECTION =
      Pattern.compile("pg_hba\\.conf rejects connection for host \"([^\"]+)\"");

  private PostgresFailure() {}

  /** Also true for a role that doesn't exist, because the server doesn't distinguish the two. */
  public static boolean isWrongPassword(SQLException failure) {
    return "28P01".equals(failure.getSQLState());
  }

  /**
   * Returns the client's address as the server saw it, if a {@code reject} rule refused the login.
   * Only the message has it, and UPM's servers report in English.
   */
  public static Optional<String> rejectedAddress(SQLException failure) {
    Matcher rejection = REJECTION.matcher(String.valueOf(failure.getMessage()));
    return "28000".equals(failure.getSQLState()) && rejection.find()
        ? Optional.of(rejection.group(1))
        : Optional.empty();
  }

  /** Whether the server is starting, recovering or shutting down. */
  public static boolean isNotAcceptingConnections(SQLException failure) {
    return "57P03".equals(failure.getSQLState());
  }

  /** Whether the server is up, but has no free connection. */
  public static boolean isOutOfConnections(SQLException failure) {
    return "53300".equals(failure.getSQLState());
  }

  /** Whether the server itself returned the error, as opposed to a failed connection. */
  public static boolean isServerError(SQLException failure) {
    return failure.getSQLState() != null && !failure.getSQLState().startsWith("08");
  }

  /**
   * Whether the server refuses sessions for now: it is starting or stopping, or all connections are
   * in use.
   */
  public static boolean isTemporary(SQLException failure) {
    return String.valueOf(failure.getSQLState()).matches("(53|57)...");
  }

  /**
   * A library that fails to load may refuse a login with any code except those that have other
   * causes.
   */
  public static boolean mayBeCausedByLibrary(SQLException failure) {
    return isServerError(failure)
        && !isTemporary(failure)
        && !String.valueOf(failure.getSQLState()).matches("(28|3D)...");
  }

  /** Returns a single-line message for users. */
  public static String message(SQLException failure) {
    return NetworkFailure.sentence(failure)
        .orElseGet(() ->
            String.valueOf(failure.getMessage())
                .lines()
                .findFirst()
                .orElse("")
                .replaceFirst("^(ERROR|FATAL): ", ""));
  }

  /** Returns the message with the server's advice, such as the parameter to raise. */
  public static String messageWithHint(SQLException failure) {
    ServerErrorMessage error =
        failure instanceof PSQLException known ? known.getServerErrorMessage() : null;
    String hint = error == null ? null : error.getHint();
    return hint == null ? message(failure) : message(failure) + ". " + hint.replace('\n', ' ');
  }

  /** Returns the exception to throw when a retry may succeed. */
  public static PluginException queryFailed(SQLException failure) {
    return PluginException.retryable("the server can't be queried: " + message(failure), failure);
  }
}
