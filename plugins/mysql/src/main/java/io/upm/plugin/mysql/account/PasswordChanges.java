package io.upm.plugin.mysql.account;

import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.client.LoginPassword;
import io.upm.plugin.mysql.client.ReplicationPassword;
import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.engine.Account;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Derives the change for each account of a unit from its previous, current and desired password.
 */
final class PasswordChanges {
  private PasswordChanges() {}

  /**
   * An account that has a password in the Secret.
   *
   * @param user the user name
   * @param desired the password in the Secret
   * @param changed whether it differs from the current one
   * @param reverted whether it is the previous one, which the server may still accept
   */
  record PasswordChange(String user, Password desired, boolean changed, boolean reverted) {}

  /** What an account needs on the writable server. */
  enum Need {
    /** It has the desired password, and needs no change. */
    NOTHING,

    /** Set the desired password, and retain the current one as secondary. */
    CHANGE,

    /**
     * The server already accepts the desired password, either after an interrupted change or as the
     * secondary one. Set it without changing the secondary password, which is right in both cases.
     */
    CONFIRM
  }

  /**
   * Returns the changes for all accounts of the unit, one per user.
   *
   * @throws PluginException of kind USER if a password is invalid
   */
  static List<PasswordChange> of(
      Instance instance, Accounts current, Accounts desired, Accounts previous) {
    var changes = new ArrayList<PasswordChange>();
    for (Account account : MysqlEngine.DESCRIPTOR.accounts()) {
      String user = instance.user(account);
      Optional<Password> password = desired.password(user);
      check(account, user, password);
      boolean listed = changes.stream().anyMatch(change -> change.user().equals(user));
      if (password.isPresent() && !listed) {
        changes.add(
            new PasswordChange(
                user,
                password.get(),
                !current.password(user).equals(password),
                previous.password(user).equals(password)));
      }
    }
    return changes;
  }

  private static void check(Account account, String user, Optional<Password> password) {
    if (password.isEmpty()) {
      if (account.required()) {
        throw PluginException.user(
            "the Secret no longer has a password for \"%s\": add a key of that name"
                .formatted(user));
      }
      return;
    }
    LoginPassword.check(user, password.get());
    if (account.equals(MysqlEngine.REPLICATION)) {
      ReplicationPassword.check(user, password.get());
    }
  }

  /**
   * @param accepted whether the server accepts the desired password now
   */
  static Need need(PasswordChange change, boolean accepted) {
    if (!accepted || change.reverted()) {
      return Need.CHANGE;
    }
    return change.changed() ? Need.CONFIRM : Need.NOTHING;
  }
}
