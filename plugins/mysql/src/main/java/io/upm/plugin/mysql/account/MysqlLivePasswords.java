package io.upm.plugin.mysql.account;

import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.account.PasswordChanges.Need;
import io.upm.plugin.mysql.account.PasswordChanges.PasswordChange;
import io.upm.plugin.mysql.client.MysqlFailure;
import io.upm.plugin.mysql.client.MysqlLogin;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.client.SemiSyncCheck;
import io.upm.plugin.mysql.client.SuperuserAccounts;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.LiveAccounts;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Rotates passwords with MySQL's dual passwords. The writable server gets the new passwords and
 * keeps the old ones as secondary. The other servers get both through replication.
 */
public final class MysqlLivePasswords implements LiveAccounts {
  /** Allows for a commit that waits for replicas. */
  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  private static final Duration LOGIN_TIMEOUT = Duration.ofSeconds(4);

  /** The accounts that this plugin creates. The same names with other hosts belong to the user. */
  private static final String ACCOUNTS =
      """
      SELECT user, host, %1$s AS marked,
        COALESCE(JSON_CONTAINS_PATH(user_attributes, 'one', '$.additional_password'), 0) AS second
      FROM mysql.user WHERE host IN ('localhost', '%%') OR %1$s\
      """
          .formatted(SuperuserAccounts.IS_MARKED);

  private static final String RETAINING_OLD = "?@? IDENTIFIED BY ? RETAIN CURRENT PASSWORD";
  private static final String REPLACING = "?@? IDENTIFIED BY ?";

  private final Accounts current;

  /**
   * An account as stored on the server.
   *
   * @param key the key of its password in the Secret
   */
  private record ServerAccount(String user, String host, String key, boolean hasSecondary) {}

  public MysqlLivePasswords(Accounts current) {
    this.current = current;
  }

  @Override
  public Optional<String> change(Instance instance, Accounts desired, Accounts previous) {
    List<PasswordChange> changes = PasswordChanges.of(instance, current, desired, previous);
    try (MysqlSession session =
        Administrator.session(instance, TIMEOUT, current, desired, previous)) {
      Set<String> accepted = usersWithAcceptedPassword(instance, changes);
      if (!SuperuserAccounts.tryLock(session)) {
        return Optional.of("superuser_networks is being applied");
      }
      List<ServerAccount> accounts = accounts(instance, session);
      if (session.isWritable()) {
        Optional<String> blocker = alterUsers(session, accounts, changes, accepted);
        if (blocker.isEmpty()) {
          new ReplicaLogin(session).updateGroupPassword(desired, instance);
        }
        return blocker;
      }
      List<String> refused =
          changes.stream()
              .map(PasswordChange::user)
              .filter(user -> !accepted.contains(user))
              .filter(user -> accounts.stream().anyMatch(one -> one.user().equals(user)))
              .toList();
      return refused.isEmpty()
          ? new ReplicaLogin(session).updatePassword(desired, instance)
          : Optional.of(
              "the new password of \"%s\" has not been replicated to this server yet"
                  .formatted(String.join("\", \"", refused)));
    } catch (SQLException e) {
      throw rotationFailure(e);
    }
  }

  @Override
  public Optional<String> settle(Instance instance, Accounts previous) {
    try (MysqlSession session = Administrator.session(instance, TIMEOUT, current)) {
      List<ServerAccount> withTwoPasswords =
          accounts(instance, session).stream()
              .filter(
                  account -> account.hasSecondary() && previous.password(account.key()).isPresent())
              .toList();
      if (!session.isWritable()) {
        return new ReplicaLogin(session)
            .updatePassword(current, instance)
            .or(() ->
                withTwoPasswords.isEmpty()
                    ? Optional.empty()
                    : Optional.of("the source still accepts the previous passwords"));
      }
      new ReplicaLogin(session).updateGroupPassword(current, instance);
      Optional<String> blocker =
          withTwoPasswords.isEmpty() ? Optional.empty() : commitBlocker(session);
      if (blocker.isPresent()) {
        return blocker;
      }
      for (ServerAccount account : withTwoPasswords) {
        session.run("ALTER USER ?@? DISCARD OLD PASSWORD", account.user(), account.host());
      }
      return Optional.empty();
    } catch (SQLException e) {
      throw rotationFailure(e);
    }
  }

  /** Returns the users whose desired password the server already accepts. */
  private static Set<String> usersWithAcceptedPassword(
      Instance instance, List<PasswordChange> changes) throws SQLException {
    var accepted = new TreeSet<String>();
    for (PasswordChange change : changes) {
      if (acceptsLogin(MysqlLogin.local(instance, change.user(), change.desired()))) {
        accepted.add(change.user());
      }
    }
    return accepted;
  }

  /**
   * Changes all passwords in one atomic statement. The server omits passwords when it logs it.
   *
   * @return what the change is waiting for; empty if it is done
   */
  private static Optional<String> alterUsers(
      MysqlSession session,
      List<ServerAccount> accounts,
      List<PasswordChange> changes,
      Set<String> accepted)
      throws SQLException {
    var parts = new ArrayList<String>();
    var values = new ArrayList<Object>();
    for (PasswordChange change : changes) {
      Need need = PasswordChanges.need(change, accepted.contains(change.user()));
      for (ServerAccount account : accounts) {
        if (need != Need.NOTHING && account.key().equals(change.user())) {
          parts.add(need == Need.CHANGE ? RETAINING_OLD : REPLACING);
          values.addAll(List.of(account.user(), account.host(), change.desired().reveal()));
        }
      }
    }
    if (parts.isEmpty()) {
      return Optional.empty();
    }
    Optional<String> blocker = commitBlocker(session);
    if (blocker.isPresent()) {
      return blocker;
    }
    try {
      session.run(
          "ALTER USER " + String.join(", ", parts) + " PASSWORD EXPIRE NEVER", values.toArray());
      return Optional.empty();
    } catch (SQLException e) {
      if (MysqlFailure.isPasswordNotAllowed(e)) {
        throw PluginException.user(
            "the server's password policy does not allow the new passwords (error %d); none was"
                    .formatted(e.getErrorCode())
                + " changed");
      }
      throw e;
    }
  }

  /** Doesn't wait, because the agent calls again soon. */
  private static Optional<String> commitBlocker(MysqlSession session) throws SQLException {
    Optional<String> blocker = SemiSyncCheck.findBlocker(session, Duration.ZERO);
    session.within(TIMEOUT);
    return blocker;
  }

  private static List<ServerAccount> accounts(Instance instance, MysqlSession session)
      throws SQLException {
    var accounts = new ArrayList<ServerAccount>();
    for (Map<String, String> row : session.rows(ACCOUNTS)) {
      accounts.add(
          new ServerAccount(
              row.getOrDefault("user", ""),
              row.getOrDefault("host", ""),
              "1".equals(row.get("marked"))
                  ? instance.user(MysqlEngine.ADMIN)
                  : row.getOrDefault("user", ""),
              row.getOrDefault("second", "0").equals("1")));
    }
    return accounts;
  }

  static boolean acceptsLogin(MysqlLogin login) throws SQLException {
    try (MysqlSession session = MysqlSession.open(login, LOGIN_TIMEOUT)) {
      return true;
    } catch (SQLException e) {
      if (MysqlFailure.isAccessDenied(e)) {
        return false;
      }
      throw e;
    }
  }

  private static PluginException rotationFailure(SQLException e) {
    return PluginException.retryable(
        "the passwords can't be changed on the server: "
            + MysqlFailure.describeWithoutServerText(e),
        e);
  }
}
