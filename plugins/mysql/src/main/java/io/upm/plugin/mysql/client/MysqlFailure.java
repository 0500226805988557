package io.upm.plugin.mysql.client;

import io.upm.plugin.kit.client.NetworkFailure;
import io.upm.spi.PluginException;
import java.sql.SQLException;
import java.util.Set;

/** Classifies failures of a server, and describes them in one short sentence without secrets. */
public final class MysqlFailure {
  private static final int TOO_MANY_CONNECTIONS = 1040;
  private static final int ACCESS_DENIED = 1045;
  private static final int ACCOUNT_LOCKED = 3118;
  private static final int SERVER_SHUTDOWN = 1053;

  /** The error in {@code offline_mode}, in which only administrators can log in. */
  private static final int OFFLINE = 3032;

  private static final Set<Integer> PASSWORD_NOT_ALLOWED = Set.of(1819, 3638);
  private static final int EXECUTION_TIME_EXCEEDED = 3024;

  /** The errors of Group Replication's statements and functions, which quote no statement. */
  private static final Set<Integer> GROUP_ERRORS =
      Set.of(1123, 3092, 3093, 3094, 3095, 3096, 3097, 3663, 3910);

  private MysqlFailure() {}

  public static String describe(Throwable failure) {
    return NetworkFailure.sentence(failure)
        .orElseGet(() ->
            failure instanceof SQLException sql
                ? describe(sql)
                : failure.getClass().getSimpleName());
  }

  /** Returns a retryable exception for a failed query. */
  public static PluginException queryFailed(SQLException failure) {
    return PluginException.retryable("the server can't be queried: " + describe(failure), failure);
  }

  /** Whether the server rejected the user or the password. */
  public static boolean isAccessDenied(SQLException failure) {
    return failure.getErrorCode() == ACCESS_DENIED;
  }

  /** Whether a password violates the server's policy, because it is weak or was used recently. */
  public static boolean isPasswordNotAllowed(SQLException failure) {
    return PASSWORD_NOT_ALLOWED.contains(failure.getErrorCode());
  }

  static boolean isAccountLocked(SQLException failure) {
    return failure.getErrorCode() == ACCOUNT_LOCKED;
  }

  /** Whether the server has reached its connection limit. */
  public static boolean isTooManyConnections(SQLException failure) {
    return failure.getErrorCode() == TOO_MANY_CONNECTIONS;
  }

  /** Whether the server itself returned the error, which shows that it is running. */
  public static boolean isServerError(SQLException failure) {
    return NetworkFailure.causes(failure)
        .anyMatch(cause -> cause instanceof SQLException sql && sql.getErrorCode() != 0);
  }

  /** Whether the server refuses clients because it is shutting down or in offline mode. */
  public static boolean isShuttingDownOrOffline(SQLException failure) {
    return failure.getErrorCode() == SERVER_SHUTDOWN || failure.getErrorCode() == OFFLINE;
  }

  /** Whether the server ended a statement because of {@code max_execution_time}. */
  static boolean isInterrupted(SQLException failure) {
    return failure.getErrorCode() == EXECUTION_TIME_EXCEEDED;
  }

  /** Whether the request timed out. */
  public static boolean isTimeout(SQLException failure) {
    return NetworkFailure.isTimeout(failure);
  }

  /** Whether the connection was refused. */
  public static boolean isRefused(Throwable failure) {
    return NetworkFailure.isRefused(failure);
  }

  private static String describe(SQLException failure) {
    if (isAccessDenied(failure)) {
      return "it rejects the user or the password";
    }
    if (isTooManyConnections(failure)) {
      return "it has too many connections";
    }
    String message = failure.getMessage();
    return failure.getErrorCode() == 0 || message == null
        ? "the connection broke"
        : MessageText.truncate(
            "it answers with error %d: %s".formatted(failure.getErrorCode(), message));
  }

  /**
   * Like {@link #describe}, but gives only the number of a server error whose message may quote a
   * statement with a password.
   */
  public static String describeWithoutServerText(SQLException failure) {
    boolean mayQuoteStatement =
        failure.getErrorCode() != 0
            && !isAccessDenied(failure)
            && !isTooManyConnections(failure)
            && !GROUP_ERRORS.contains(failure.getErrorCode());
    return mayQuoteStatement
        ? "it answers with error "
            + failure.getErrorCode()
            + switch (failure.getErrorCode()) {
              case 1205 -> ", because a statement or LOCK TABLES of another session holds a lock";
              case 3857 -> ", because another session holds LOCK INSTANCE FOR BACKUP";
              default -> "";
            }
        : describe(failure);
  }
}
