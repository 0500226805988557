package io.upm.plugin.mysql.client;

/** Validates and quotes the names that are used in statements. */
public final class Sql {
  /** The pattern of MySQL's system databases. */
  public static final String SYSTEM_DATABASES =
      "(?i:mysql|sys|information_schema|performance_schema|ndbinfo)";

  /** The pattern of a database name, excluding the system databases. */
  public static final String DATABASE =
      "(?!" + SYSTEM_DATABASES + "$)[A-Za-z0-9_$][A-Za-z0-9_$-]{0,63}";

  public static final String DATABASE_WORDS =
      "1 to 64 letters, digits, _, $ and -, and not a system database";

  /**
   * Follows a user's table in a FROM clause. The server refuses this hint for a view. The user may
   * have replaced the table with one, whose functions would run with this session's privileges.
   */
  public static final String NOT_A_VIEW = " USE INDEX FOR ORDER BY ()";

  private Sql() {}

  /** Quotes an identifier. */
  public static String quoted(String name) {
    return "`" + name.replace("`", "``") + "`";
  }
}
