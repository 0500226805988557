package io.upm.plugin.postgresql.client;

/** Any text, written so that PostgreSQL reads it back as it is. Pure. */
public final class Quoted {
  private Quoted() {}

  /** A name in SQL. The server cuts one of more than 63 bytes: refuse those before. */
  public static String identifier(String name) {
    return '"' + name.replace("\"", "\"\"") + '"';
  }

  /** A text in SQL, whatever {@code standard_conforming_strings} is. */
  public static String literal(String text) {
    return (text.contains("\\") ? "E'" : "'") + text.replace("\\", "\\\\").replace("'", "''") + "'";
  }

  /** A value in {@code postgresql.conf}. */
  public static String setting(String value) {
    return "'" + value.replace("\\", "\\\\").replace("'", "''").replace("\n", "\\n") + "'";
  }

  /** A value in a connection string of libpq. */
  public static String connection(String value) {
    return "'" + value.replace("\\", "\\\\").replace("'", "\\'") + "'";
  }
}
