package io.upm.plugin.postgresql.live;

import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.client.OwnRoles;
import io.upm.plugin.postgresql.client.Passfile;
import io.upm.plugin.postgresql.client.PendingPasswords;
import io.upm.plugin.postgresql.client.PostgresFailure;
import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.client.PostgresSession;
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
  private static final Duration LIMIT = Duration.ofSeconds(10);

  private final Accounts present;
  private boolean offersWanted;

  public RolePasswords(Accounts present) {
    this.present = present;
  }

  @Override
  public Optional<String> change(Instance instance, Accounts wanted, Accounts former) {
    String transaction = OwnRoles.transaction(instance, wanted);
    PendingPasswords.write(instance, wanted);
    try (PostgresSession session = open(instance, wanted)) {
      if (!session.inRecovery()) {
        session.run(transaction);
      } else if (!takesAll(instance, wanted)) {
        if (!session.value("SELECT status FROM pg_stat_wal_receiver").equals("streaming")) {
          alternatePassfile(instance, wanted);
        }
        return Optional.of(
            "this standby is waiting to replicate the new passwords from its primary");
      }
      Passfile.write(instance, wanted);
      return Optional.empty();
    } catch (SQLException e) {
      if (PostgresFailure.isNotYetOpen(e)) {
        // A new clone may accept no session until it has streamed from its primary.
        alternatePassfile(instance, wanted);
      }
      throw PostgresFailure.unanswered(e);
    }
  }

  /**
   * Alternates between the old and the new password, because a standby that isn't streaming can't
   * know which one its primary accepts.
   */
  private void alternatePassfile(Instance instance, Accounts wanted) {
    offersWanted = !offersWanted;
    Passfile.write(instance, offersWanted ? wanted : present);
  }

  /**
   * Tries the new password too, because the primary, or an agent that then crashed, may have
   * changed it already.
   */
  private PostgresSession open(Instance instance, Accounts wanted) throws SQLException {
    try {
      return PostgresSession.beside(instance, present, LIMIT);
    } catch (SQLException e) {
      if (!PostgresFailure.isWrongPassword(e)) {
        throw e;
      }
      return PostgresSession.beside(instance, wanted, LIMIT);
    }
  }

  private static boolean takesAll(Instance instance, Accounts wanted) throws SQLException {
    for (Account account : PostgresEngine.DESCRIPTOR.accounts()) {
      String user = instance.user(account);
      Optional<Password> password = wanted.password(user);
      try {
        if (password.isPresent()) {
          PostgresSession.open(PostgresLogin.beside(instance, user, password.get()), LIMIT).close();
        }
      } catch (SQLException e) {
        if (PostgresFailure.isWrongPassword(e)) {
          return false;
        }
        // Any other error, such as too many connections, comes after the password was accepted.
        if (!PostgresFailure.isAnswer(e) || PostgresFailure.isNotYetOpen(e)) {
          throw e;
        }
      }
    }
    return true;
  }

  @Override
  public Optional<String> settle(Instance instance, Accounts former) {
    return Optional.empty();
  }
}
