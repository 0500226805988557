package io.upm.plugin.mysql.binlog;

import io.upm.plugin.mysql.client.Sql;
import io.upm.spi.action.RecoveryActions;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The statement that stands for a named restore point in the binary log. It drops a procedure that
 * doesn't exist, so it needs no table and changes nothing, but gets a GTID and is logged as it was
 * sent. Only an administrator may run it, because it names the system database.
 */
public final class RestorePointStatement {
  private static final String START = "DROP PROCEDURE IF EXISTS mysql.";
  private static final String PREFIX = "upm_restore_point_";
  private static final Pattern LOGGED =
      Pattern.compile(
          Pattern.quote(START + "`" + PREFIX) + "(" + RecoveryActions.RESTORE_POINT_NAME + ")`");

  private RestorePointStatement() {}

  public static String of(String name) {
    return START + Sql.quoted(PREFIX + name);
  }

  /** Returns the restore point's name, if the statement is one. */
  public static Optional<String> parseName(LoggedStatement statement) {
    Matcher parts = LOGGED.matcher(statement.text());
    return parts.matches() ? Optional.of(parts.group(1)) : Optional.empty();
  }
}
