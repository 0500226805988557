package io.upm.plugin.postgresql.client;

/** Quotes any text so that PostgreSQL reads it back unchanged. Has no side effects. */
public final class Quoted {
  private Quoted() {}

  /**
   * Quotes an SQL identifier. The server truncates one of more than 63 bytes, so callers must
   * refuse those first.
   */
  public static String identifier(String name) {
    return '"' + name.replace("\"", "\"\"") + '"';
  }

  /** Quotes an SQL string literal, for any value of {@code standard_conforming_strings}. */
  public static String literal(String text) {
    return (text.contains("\\") ? "E'" : "'") + text.replace("\\", "\\\\").replace("'", "''") + "'";
  }

  /** Quotes a value in {@code postgresql.conf}. */
  public static String setting(String value) {
    return "'" + value.replace("\\", "\\\\").replace("'", "''").replace("\n", "\\n") + "'";
  }

  /** Quotes a value in a libpq connection string. */
  public static String connection(String value) {
    return "'" + value.replace("\\", "\\\\").replace("'", "\\'") + "'";
  }
}
