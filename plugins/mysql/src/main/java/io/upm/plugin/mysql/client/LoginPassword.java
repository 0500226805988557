package io.upm.plugin.mysql.client;

import io.upm.spi.Password;
import io.upm.spi.PluginException;

/** Checks that a password is short enough for a login. */
public final class LoginPassword {
  /** Without TLS, the password is encrypted with the server's 2048-bit RSA key. */
  private static final int MAX_BYTES = 213;

  private LoginPassword() {}

  /**
   * @throws PluginException of kind USER if a login with it would fail
   */
  public static void check(String user, Password password) {
    int bytes = password.utf8().length;
    if (bytes == 0 || bytes > MAX_BYTES) {
      throw PluginException.user(
          "the password of \"%s\" has %d bytes: 1 to %d are allowed"
              .formatted(user, bytes, MAX_BYTES));
    }
  }
}
