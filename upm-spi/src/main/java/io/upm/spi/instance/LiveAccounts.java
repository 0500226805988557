package io.upm.spi.instance;

import java.util.Optional;

/**
 * Rotates the passwords of a running engine. For a while the engine accepts both the old and the
 * new password, so that no client is refused. The agent makes one call at a time for each instance.
 * {@link AgentContext#accounts()} has the passwords that the engine was last seen to accept, and
 * switches to the new ones only when {@link #change} has completed.
 *
 * <p>An engine with only one password for each account replaces it in {@link #change}, has nothing
 * to do in {@link #settle}, and says so in {@link #acceptsPrevious}. Its clients are refused until
 * they have reread the Secret.
 *
 * <p>Every call must be idempotent. It may follow a call that was interrupted at any point, in this
 * process or in an earlier one.
 */
public interface LiveAccounts {
  /**
   * Makes the engine accept the passwords of a changed Secret in addition to the current ones, if
   * this instance is responsible for that. Otherwise it checks whether this instance accepts them
   * by now.
   *
   * @param wanted the passwords in the Secret
   * @param former the previous passwords that the engine still accepts from an earlier rotation
   * @return empty if this instance and all clients in its Pod use the new passwords; otherwise what
   *     that is waiting for, as one sentence without passwords
   * @throws io.upm.spi.PluginException of kind USER if a password can't be used and none was
   *     changed; of another kind if the engine can't be queried
   */
  Optional<String> change(Instance instance, Accounts wanted, Accounts former);

  /**
   * Discards the previous passwords, if this instance is responsible for that. The agent calls it
   * when all clients have had time to switch to the current ones.
   *
   * @return empty if the engine no longer accepts them; otherwise what that is waiting for
   * @throws io.upm.spi.PluginException if the engine can't be queried
   */
  Optional<String> settle(Instance instance, Accounts former);

  /**
   * Whether the engine accepts a user's previous password between {@link #change} and {@link
   * #settle}. If it accepts none of the changed ones, the rotation has no overlap period. Since
   * 0.1.4.
   */
  default boolean acceptsPrevious(Instance instance, String user) {
    return true;
  }
}
