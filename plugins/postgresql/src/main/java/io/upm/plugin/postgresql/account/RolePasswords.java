package io.upm.plugin.postgresql.account;

import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.client.Passfile;
import io.upm.plugin.postgresql.client.PostgresFailure;
import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.client.SystemRoles;
import io.upm.spi.Password;
import io.upm.spi.engine.Account;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.LiveAccounts;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;

/**
 * Rotates the passwords of UPM's accounts. A role has only one password, so it is replaced on the
 * primary in one transaction, which the standbys replay. Open sessions stay open, including
 * replication connections.
 */
public final class RolePasswords implements LiveAccounts {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final Accounts current;
  private boolean passfileHasDesired;

  public RolePasswords(Accounts current) {
    this.current = current;
  }

  @Override
  public Optional<String> change(Instance instance, Accounts desired, Accounts previous) {
    String transaction = SystemRoles.transaction(instance, desired);
    try (PostgresSession session = open(instance, desired)) {
      if (!session.inRecovery()) {
        session.run(transaction);
      } else if (!acceptsAllPasswords(instance, desired)) {
        if (!session.value("SELECT status FROM pg_stat_wal_receiver").equals("streaming")) {
          alternatePassfile(instance, desired);
        }
        return Optional.of(
            "this standby is waiting to replicate the new passwords from its primary");
      }
      Passfile.write(instance, desired);
      return Optional.empty();
    } catch (SQLException e) {
      if (PostgresFailure.isNotAcceptingConnections(e)) {
        // A new clone may accept no session until it has streamed from its primary.
        alternatePassfile(instance, desired);
      }
      throw PostgresFailure.queryFailed(e);
    }
  }

  /**
   * Alternates between the old and the new password, because a standby that isn't streaming can't
   * know which one its primary accepts.
   */
  private void alternatePassfile(Instance instance, Accounts desired) {
    passfileHasDesired = !passfileHasDesired;
    Passfile.write(instance, passfileHasDesired ? desired : current);
  }

  /**
   * Tries the new password too, because the primary, or an agent that then crashed, may have
   * changed it already.
   */
  private PostgresSession open(Instance instance, Accounts desired) throws SQLException {
    try {
      return PostgresSession.openLocal(instance, current, TIMEOUT);
    } catch (SQLException e) {
      if (!PostgresFailure.isWrongPassword(e)) {
        throw e;
      }
      return PostgresSession.openLocal(instance, desired, TIMEOUT);
    }
  }

  private static boolean acceptsAllPasswords(Instance instance, Accounts desired)
      throws SQLException {
    for (Account account : PostgresEngine.DESCRIPTOR.accounts()) {
      String user = instance.user(account);
      Optional<Password> password = desired.password(user);
      try {
        if (password.isPresent()) {
          PostgresSession.open(PostgresLogin.local(instance, user, password.get()), TIMEOUT)
              .close();
        }
      } catch (SQLException e) {
        if (PostgresFailure.isWrongPassword(e)) {
          return false;
        }
        // Any other error, such as too many connections, comes after the password was accepted.
        if (!PostgresFailure.isServerError(e) || PostgresFailure.isNotAcceptingConnections(e)) {
          throw e;
        }
      }
    }
    return true;
  }

  @Override
  public Optional<String> settle(Instance instance, Accounts previous) {
    return Optional.empty();
  }

  @Override
  public boolean acceptsPrevious(Instance instance, String user) {
    return false;
  }
}
