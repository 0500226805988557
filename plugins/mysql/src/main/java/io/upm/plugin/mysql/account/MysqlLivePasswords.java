package io.upm.plugin.mysql.account;

import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.account.PasswordChanges.Need;
import io.upm.plugin.mysql.account.PasswordChanges.PasswordChange;
import io.upm.plugin.mysql.client.Acknowledgement;
import io.upm.plugin.mysql.client.MysqlFailure;
import io.upm.plugin.mysql.client.MysqlLogin;
import io.upm.plugin.mysql.client.MysqlSession;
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
  private static final Duration LIMIT = Duration.ofSeconds(15);

  private static final Duration LOGIN = Duration.ofSeconds(4);

  /** The accounts that this plugin creates. The same names with other hosts belong to the user. */
  private static final String ACCOUNTS =
      """
      SELECT user, host,
        COALESCE(JSON_CONTAINS_PATH(user_attributes, 'one', '$.additional_password'), 0) AS second
      FROM mysql.user WHERE host IN ('localhost', '%')\
      """;

  private static final String BESIDE = "?@? IDENTIFIED BY ? RETAIN CURRENT PASSWORD";
  private static final String ALONE = "?@? IDENTIFIED BY ?";

  private final Accounts inForce;

  /** An account as stored on the server. */
  private record Present(String user, String host, boolean second) {}

  public MysqlLivePasswords(Accounts inForce) {
    this.inForce = inForce;
  }

  @Override
  public Optional<String> change(Instance instance, Accounts wanted, Accounts former) {
    List<PasswordChange> changes = PasswordChanges.of(instance, inForce, wanted, former);
    try (MysqlSession session = Administrator.session(instance, LIMIT, inForce, wanted, former)) {
      Set<String> taken = taken(instance, changes);
      List<Present> accounts = accounts(session);
      if (session.isWritable()) {
        return alter(session, accounts, changes, taken);
      }
      List<String> refused =
          changes.stream()
              .map(PasswordChange::user)
              .filter(user -> !taken.contains(user))
              .filter(user -> accounts.stream().anyMatch(one -> one.user().equals(user)))
              .toList();
      return refused.isEmpty()
          ? new ReplicaLogin(session).moveTo(wanted, instance.user(MysqlEngine.REPLICATION))
          : Optional.of(
              "the new password of \"%s\" has not been replicated to this server yet"
                  .formatted(String.join("\", \"", refused)));
    } catch (SQLException e) {
      throw unanswered(e);
    }
  }

  @Override
  public Optional<String> settle(Instance instance, Accounts former) {
    try (MysqlSession session = Administrator.session(instance, LIMIT, inForce)) {
      List<Present> both =
          accounts(session).stream()
              .filter(account -> account.second() && former.password(account.user()).isPresent())
              .toList();
      if (!session.isWritable()) {
        String user = instance.user(MysqlEngine.REPLICATION);
        return new ReplicaLogin(session)
            .moveTo(inForce, user)
            .or(() ->
                both.isEmpty()
                    ? Optional.empty()
                    : Optional.of("the source still accepts the previous passwords"));
      }
      Optional<String> awaited = both.isEmpty() ? Optional.empty() : awaited(session);
      if (awaited.isPresent()) {
        return awaited;
      }
      for (Present account : both) {
        session.run("ALTER USER ?@? DISCARD OLD PASSWORD", account.user(), account.host());
      }
      return Optional.empty();
    } catch (SQLException e) {
      throw unanswered(e);
    }
  }

  /** Returns the users whose desired password the server already accepts. */
  private static Set<String> taken(Instance instance, List<PasswordChange> changes)
      throws SQLException {
    var taken = new TreeSet<String>();
    for (PasswordChange change : changes) {
      if (takes(MysqlLogin.local(instance, change.user(), change.wanted()))) {
        taken.add(change.user());
      }
    }
    return taken;
  }

  /**
   * Changes all passwords in one atomic statement. The server omits passwords when it logs it.
   *
   * @return what the change is waiting for; empty if it is done
   */
  private static Optional<String> alter(
      MysqlSession session, List<Present> accounts, List<PasswordChange> changes, Set<String> taken)
      throws SQLException {
    var parts = new ArrayList<String>();
    var values = new ArrayList<Object>();
    for (PasswordChange change : changes) {
      Need need = PasswordChanges.need(change, taken.contains(change.user()));
      for (Present account : accounts) {
        if (need != Need.NOTHING && account.user().equals(change.user())) {
          parts.add(need == Need.CHANGE ? BESIDE : ALONE);
          values.addAll(List.of(account.user(), account.host(), change.wanted().reveal()));
        }
      }
    }
    if (parts.isEmpty()) {
      return Optional.empty();
    }
    Optional<String> awaited = awaited(session);
    if (awaited.isPresent()) {
      return awaited;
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
  private static Optional<String> awaited(MysqlSession session) throws SQLException {
    Optional<String> awaited = Acknowledgement.awaited(session, Duration.ZERO);
    session.within(LIMIT);
    return awaited;
  }

  private static List<Present> accounts(MysqlSession session) throws SQLException {
    var accounts = new ArrayList<Present>();
    for (Map<String, String> row : session.rows(ACCOUNTS)) {
      accounts.add(
          new Present(
              row.getOrDefault("user", ""),
              row.getOrDefault("host", ""),
              row.getOrDefault("second", "0").equals("1")));
    }
    return accounts;
  }

  static boolean takes(MysqlLogin login) throws SQLException {
    try (MysqlSession session = MysqlSession.open(login, LOGIN)) {
      return true;
    } catch (SQLException e) {
      if (MysqlFailure.isAccessDenied(e)) {
        return false;
      }
      throw e;
    }
  }

  private static PluginException unanswered(SQLException e) {
    return PluginException.retryable(
        "the passwords can't be changed on the server: " + MysqlFailure.withoutText(e), e);
  }
}
