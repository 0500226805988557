package io.upm.plugin.postgresql.replication;

import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.plugin.postgresql.client.PostgresFailure;
import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.config.HostRules;
import io.upm.plugin.postgresql.config.SettingsFile;
import io.upm.spi.Password;
import io.upm.spi.action.ActionContext;
import io.upm.spi.engine.Account;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessRunner;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the passwords that a clone's donor accepts.
 *
 * <p>A unit keeps its old passwords until it has replayed their change, and a unit that needs a
 * clone never replays it. So the Secret's passwords are used where the donor rejects the old ones.
 */
final class DonorLogin {
  private static final Duration LOGIN_TIMEOUT = Duration.ofSeconds(20);

  private DonorLogin() {}

  /** Returns the same context, but with the passwords that the donor accepts. */
  static ActionContext withAcceptedPasswords(ActionContext context, PostgresLogin donor) {
    awaitAdmission(context, donor);
    var accepted = new HashMap<String, Password>();
    newerPasswords(context)
        .forEach((user, password) -> {
          Password current = PostgresLogin.password(context.accounts(), user);
          if (!current.reveal().equals(password.reveal())
              && rejectsPassword(
                  new PostgresLogin(donor.host(), donor.port(), user, current)
                      .verifiedWith(donor.cas()))) {
            accepted.put(user, password);
          }
        });
    Accounts accounts =
        user -> Optional.ofNullable(accepted.get(user)).or(() -> context.accounts().password(user));
    return new WithAccounts(context, accounts);
  }

  private static Map<String, Password> newerPasswords(ActionContext context) {
    var newer = new HashMap<String, Password>();
    for (Account account : List.of(PostgresEngine.ADMIN, PostgresEngine.REPLICATION)) {
      String user = context.instance().user(account);
      context
          .accounts()
          .desired(user)
          .filter(desired -> !desired.equals(PostgresLogin.password(context.accounts(), user)))
          .ifPresent(desired -> newer.put(user, desired));
    }
    return newer;
  }

  /** A donor that limits its superuser may not know this Pod's address yet. */
  private static void awaitAdmission(ActionContext context, PostgresLogin donor) {
    if (!HostRules.limitsSuperuser(
        SettingsFile.read(PostgresLayout.of(context.instance()).configuration()))) {
      return;
    }
    try {
      PostgresSession.openOnceAdmitted(donor, LOGIN_TIMEOUT).close();
    } catch (SQLException ignored) {
      // The clone's own login reports it.
    }
  }

  private static boolean rejectsPassword(PostgresLogin login) {
    try {
      PostgresSession.open(login, LOGIN_TIMEOUT).close();
      return false;
    } catch (SQLException e) {
      return PostgresFailure.isWrongPassword(e);
    }
  }

  private record WithAccounts(ActionContext context, Accounts accounts) implements ActionContext {
    @Override
    public Instance instance() {
      return context.instance();
    }

    @Override
    public ProcessRunner processes() {
      return context.processes();
    }

    @Override
    public void progress(Progress progress) {
      context.progress(progress);
    }

    @Override
    public void log(String line) {
      context.log(line);
    }

    @Override
    public boolean cancelled() {
      return context.cancelled();
    }
  }
}
