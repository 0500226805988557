package io.upm.spi.instance;

import io.upm.spi.Password;
import java.util.Optional;

/**
 * Passwords of an instance, asked for at each use, so that a change is seen: those that the engine
 * was last seen to take, and before the first time those of the mounted Secret. With a plugin that
 * has no {@link LiveAccounts} they are always those of the Secret.
 */
public interface Accounts {
  /** Password of the user, or empty when the Secret has no key of that name. */
  Optional<Password> password(String user);

  /**
   * The password that the mounted Secret has now. It differs from {@link #password} until this
   * instance has applied a change, which other instances may have applied already. Older agents
   * lack this method: catch {@link NoSuchMethodError}.
   */
  default Optional<Password> desired(String user) {
    return password(user);
  }
}
