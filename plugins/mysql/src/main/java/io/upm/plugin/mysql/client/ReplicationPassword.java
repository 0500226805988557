package io.upm.plugin.mysql.client;

import io.upm.spi.Password;
import io.upm.spi.PluginException;

/**
 * Checks that a replication channel can store a password: at most 32 bytes, and no characters
 * beyond U+FFFF. The server would accept other passwords for the account, and replicas would then
 * fail to log in.
 */
public final class ReplicationPassword {
  private static final int MAX_BYTES = 32;

  private ReplicationPassword() {}

  /**
   * @throws PluginException of kind USER when replicas could not log in with it
   */
  public static void check(String user, Password password) {
    String text = password.reveal();
    boolean hasSupplementary = text.codePoints().anyMatch(Character::isSupplementaryCodePoint);
    if (hasSupplementary || password.utf8().length > MAX_BYTES) {
      throw PluginException.user(
          ("the password of \"%s\" can't be stored by a replication channel: use at"
                      + " most %d bytes, and no")
                  .formatted(user, MAX_BYTES)
              + " characters beyond U+FFFF such as emoji");
    }
  }
}
