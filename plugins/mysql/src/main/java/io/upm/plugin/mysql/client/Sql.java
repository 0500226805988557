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

  private Sql() {}

  /** Quotes an identifier. */
  public static String quoted(String name) {
    return "`" + name.replace("`", "``") + "`";
  }
}
