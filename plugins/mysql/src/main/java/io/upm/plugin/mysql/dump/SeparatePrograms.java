package io.upm.plugin.mysql.dump;

/**
 * The objects of a backup for stored programs that the {@code mysql} client could misread. Each
 * line is one statement in hexadecimal. They are not read from the dump, where a user's text could
 * imitate such a line.
 */
public enum SeparatePrograms {
  /** Routines, which the dump's views may call. */
  BEFORE_DUMP("before-data.hex"),
  /** Triggers and events, which must follow the rows. */
  AFTER_DUMP("after-data.hex");

  private final String objectName;

  SeparatePrograms(String objectName) {
    this.objectName = objectName;
  }

  public String objectName() {
    return objectName;
  }
}
