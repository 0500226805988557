package io.upm.spi.instance;

import io.upm.spi.Password;
import java.util.Optional;

/**
 * The passwords of an instance. Look them up at each use, so that changes are picked up. They are
 * the passwords that the engine was last seen to accept, and initially those of the mounted Secret.
 * For a plugin without {@link LiveAccounts} they are always those of the Secret.
 */
public interface Accounts {
  /** Returns the user's password, or empty if the Secret has no key of that name. */
  Optional<Password> password(String user);

  /**
   * The password that the mounted Secret has now. It differs from {@link #password} until this
   * instance has applied a change, which other instances may have applied already.
   */
  default Optional<Password> desired(String user) {
    return password(user);
  }
}
