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
 * Passwords of UPM's accounts. A role has one, so it is replaced: on a primary in one transaction,
 * which standbys replay. Sessions that are open, those of standbys too, stay so.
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
        return Optional.of("it is a standby, and waits for the passwords from its primary");
      }
      Passfile.write(instance, wanted);
      return Optional.empty();
    } catch (SQLException e) {
      if (PostgresFailure.isNotYetOpen(e)) {
        // A new copy may accept no session until it has streamed from its primary.
        alternatePassfile(instance, wanted);
      }
      throw PostgresFailure.unanswered(e);
    }
  }

  /** A standby that doesn't stream can't know which of the two its primary accepts by now. */
  private void alternatePassfile(Instance instance, Accounts wanted) {
    offersWanted = !offersWanted;
    Passfile.write(instance, offersWanted ? wanted : present);
  }

  /** The change may have been made, by the primary or before a crash. */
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
        // Any other answer, such as too many connections, comes after the password was taken.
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
