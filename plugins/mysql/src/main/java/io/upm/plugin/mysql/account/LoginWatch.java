package io.upm.plugin.mysql.account;

import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.client.MonitoringLogins;
import io.upm.plugin.mysql.client.MysqlFailure;
import io.upm.plugin.mysql.client.MysqlLogin;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

/**
 * Notices that the server refuses the administrator's password, as after {@code ALTER USER}, the
 * import of a dump, or a new Secret for old volumes. Probes use another account and keep their
 * connection, so nothing else would show it before a backup fails.
 */
public final class LoginWatch {
  private static final Duration INTERVAL = Duration.ofSeconds(15);
  private static final Duration LOGIN_TIMEOUT = Duration.ofSeconds(1);

  /** A single refusal may coincide with a change of the Secret. */
  private static final int REFUSALS_TO_REPORT = 2;

  private final Accounts accounts;
  private final MonitoringLogins logins = new MonitoringLogins();
  private final InstantSource clock;
  private Instant due;
  private int refusals;

  public LoginWatch(Accounts accounts, InstantSource clock) {
    this.accounts = accounts;
    this.clock = clock;
    this.due = clock.instant().plus(INTERVAL);
  }

  /** Tries a login if one is due, and says what to do while logins are refused. */
  public synchronized Optional<String> advice(Instance instance) {
    String user = instance.user(MysqlEngine.ADMIN);
    Instant now = clock.instant();
    if (!now.isBefore(due)) {
      due = now.plus(INTERVAL);
      accounts
          .password(user)
          .ifPresent(password -> tryLogin(MysqlLogin.local(instance, user, password)));
    }
    return refusals < REFUSALS_TO_REPORT
        ? Optional.empty()
        : Optional.of(
            ("the server refuses the Secret's password for \"%1$s\", so backups, parameter changes and"
                    + " declared users fail: set the Secret's key %1$s to the password that the account has, or give"
                    + " '%1$s'@'%%' the Secret's password with ALTER USER on the source")
                .formatted(user));
  }

  private void tryLogin(MysqlLogin login) {
    try {
      logins.open(login, LOGIN_TIMEOUT).close();
      refusals = 0;
    } catch (SQLException e) {
      if (MysqlFailure.isAccessDenied(e)) {
        refusals = Math.min(refusals + 1, REFUSALS_TO_REPORT);
      }
    }
  }
}
