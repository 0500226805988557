package io.upm.plugin.proxysql.client;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;

/**
 * Statements for the admin interface, which speaks SQLite's dialect and can't bind parameters.
 * Pure.
 *
 * <p>The plugin writes GLOBAL_VARIABLES in capitals. The name in lower case has ProxySQL rebuild
 * its table of runtime variables first, which is slow.
 */
public final class AdminSql {
  /** The comment of the server row that stands for the database's read-write Service. */
  public static final String SERVICE_COMMENT = "upm-service";

  /** The query rule that is active from the start of a drain until writes resume. */
  public static final int DRAIN_RULE = -1;

  /** The variable that lets clients share server connections. */
  public static final String MULTIPLEXING = "mysql-multiplexing";

  public static final String LOAD_VARIABLES = "LOAD MYSQL VARIABLES TO RUNTIME";
  public static final String LOAD_SERVERS = "LOAD MYSQL SERVERS TO RUNTIME";
  public static final String LOAD_RULES = "LOAD MYSQL QUERY RULES TO RUNTIME";

  /** The table on disk that exists while {@code require_tls} is on. */
  public static final String TLS_TABLE = "upm_require_tls";

  public static final String FIND_TLS_TABLE =
      "SELECT 1 FROM disk.sqlite_master WHERE name = '" + TLS_TABLE + "'";

  private AdminSql() {}

  /**
   * Anything but a plain word goes in hexadecimal, because ProxySQL collapses blanks even inside
   * quotes.
   */
  public static String text(String value) {
    return value.matches("[\\w.:-]*") ? "'" + value + "'" : hexText(hex(value));
  }

  public static String hexText(String hex) {
    return "CAST(X'%s' AS TEXT)".formatted(hex);
  }

  public static String hex(String value) {
    return HexFormat.of().withUpperCase().formatHex(value.getBytes(StandardCharsets.UTF_8));
  }

  /** Unlike SET, an UPDATE isn't logged. */
  public static String setVariable(String name, String value) {
    return "UPDATE GLOBAL_VARIABLES SET variable_value = %s WHERE variable_name = %s"
        .formatted(text(value), text(name));
  }

  public static List<String> beginDrain() {
    return List.of(
        "UPDATE mysql_query_rules SET active = 1 WHERE rule_id = " + DRAIN_RULE, LOAD_RULES);
  }

  /** Restores the variables that a drain has changed at runtime only. */
  public static List<String> endDrain() {
    return List.of(
        LOAD_VARIABLES,
        "UPDATE mysql_query_rules SET active = 0 WHERE rule_id = " + DRAIN_RULE,
        LOAD_RULES);
  }
}
