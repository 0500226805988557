package io.upm.plugin.kit.client;

import io.upm.spi.Password;

/** Formats passwords for the files that client programs read them from. */
public final class LoginFiles {
  private LoginFiles() {}

  /**
   * Returns text in double quotes with backslash escapes, as in a MySQL option file, a curl
   * configuration or a JAAS configuration.
   */
  public static String quote(String text) {
    return '"'
        + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n").replace("\r", "\\r")
        + '"';
  }

  /** Returns a libpq password file that has the password for any server, database and user. */
  public static String passfile(Password password) {
    return "*:*:*:*:" + password.reveal().replace("\\", "\\\\").replace(":", "\\:") + "\n";
  }
}
