package io.upm.plugin.postgresql.account;

import io.upm.plugin.kit.FileCache;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.plugin.postgresql.client.CachedSession;
import io.upm.plugin.postgresql.client.PostgresFailure;
import io.upm.plugin.postgresql.client.PostgresPrograms;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.client.SystemRoles;
import io.upm.plugin.postgresql.config.HostRules;
import io.upm.plugin.postgresql.live.PostgresLiveSettings;
import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.engine.Account;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Restores the passwords and login rights of UPM's own roles after they were changed in the server,
 * as every script of {@code pg_dumpall} does. Only a primary can do that, and the standbys replay
 * it.
 *
 * <p>It uses the probe's session, which survives a password change. If that session is gone and the
 * password is rejected, the superuser is trusted on the Unix socket for one run of psql. Only the
 * server's own container has that socket.
 */
public final class RoleRepair implements AutoCloseable {
  private static final Duration CONNECT_TIMEOUT = Duration.ofMillis(1500);
  private static final Duration QUERY_TIMEOUT = Duration.ofMillis(700);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(3);

  /**
   * Selects the roles that have the rights they need. The parameters are monitor, admin,
   * replication, monitor.
   */
  private static final String USABLE_ROLES =
      """
      SELECT rolname, rolpassword FROM pg_authid
      WHERE rolcanlogin AND coalesce(rolvaliduntil > now(), true) AND (rolsuper OR rolreplication OR rolname = ?)
        AND has_database_privilege(oid, current_database(), 'CONNECT') AND rolname IN (?, ?, ?)
      """;

  private final AgentContext context;
  private final CachedSession cachedSession;

  /**
   * Caches the last match for each user, because comparing a password with its verifier is slow by
   * design.
   */
  private final Map<String, Match> matches = new HashMap<>();

  private final FileCache<Boolean> trusting = new FileCache<>();
  private volatile @Nullable Thread worker;
  private volatile String failure = "";

  private record Match(String verifier, Password password) {}

  public RoleRepair(AgentContext context, CachedSession cachedSession) {
    this.context = context;
    this.cachedSession = cachedSession;
  }

  /** Starts a check without waiting for it, and adds advice if the last repair failed. */
  public Health checkInBackground(Instance instance, Health health) {
    Thread last = worker;
    if (last == null || !last.isAlive()) {
      worker = Thread.ofVirtual().name("postgresql-roles").start(() -> check(instance));
    }
    String reason = failure;
    return reason.isEmpty()
        ? health
        : health.withFact(
            Health.ADVICE + "roles",
            "One of UPM's roles was changed in the server, and UPM can't restore it: " + reason);
  }

  /** Repairs the roles if they need it. A failure is reported by the next probe. */
  public synchronized void check(Instance instance) {
    PostgresLayout layout = PostgresLayout.of(instance);
    try {
      if (trusting.get(
          List.of(layout.hba()), () -> Files.exists(layout.hba()) && isTrusting(instance))) {
        // An agent was killed during a repair.
        requirePasswords(instance);
      }
      if (!Files.exists(layout.data().resolve("standby.signal"))) {
        repair(instance);
      }
      failure = "";
    } catch (SQLException e) {
      failure = PostgresFailure.message(e);
    } catch (PluginException e) {
      failure = String.valueOf(e.getMessage());
    }
  }

  private void repair(Instance instance) throws SQLException {
    Map<String, String> verifiers;
    try {
      verifiers =
          cachedSession.use(
              instance, CONNECT_TIMEOUT, QUERY_TIMEOUT, session -> verifiers(instance, session));
    } catch (SQLException e) {
      // The probe reports any other failure.
      if (PostgresFailure.isWrongPassword(e) && refusesDesiredPassword(instance)) {
        repairWithoutPassword(instance);
      }
      return;
    }
    if (!PostgresEngine.DESCRIPTOR.accounts().stream()
        .allMatch(account -> isIntact(instance, account, verifiers))) {
      String transaction = transactionWithNewestPasswords(instance);
      cachedSession.use(
          instance,
          CONNECT_TIMEOUT,
          QUERY_TIMEOUT,
          session -> {
            session.run(transaction);
            return true;
          });
    }
  }

  /**
   * On a promoted standby, the source may have revoked the passwords that the Secret had before.
   */
  private String transactionWithNewestPasswords(Instance instance) {
    try {
      return SystemRoles.transaction(instance, context.accounts()::desired);
    } catch (PluginException invalidSecret) {
      return SystemRoles.transaction(instance, context.accounts());
    }
  }

  private static Map<String, String> verifiers(Instance instance, PostgresSession session)
      throws SQLException {
    String monitor = instance.user(PostgresEngine.MONITOR);
    String admin = instance.user(PostgresEngine.ADMIN);
    String replication = instance.user(PostgresEngine.REPLICATION);
    var verifiers = new HashMap<String, String>();
    for (var row : session.rows(USABLE_ROLES, monitor, admin, replication, monitor)) {
      verifiers.put(row.getOrDefault("rolname", ""), row.getOrDefault("rolpassword", ""));
    }
    return verifiers;
  }

  /** While the Secret is being rotated, both its old and its new password are valid. */
  private boolean isIntact(Instance instance, Account account, Map<String, String> verifiers) {
    String user = instance.user(account);
    String verifier = verifiers.getOrDefault(user, "");
    Accounts accounts = context.accounts();
    Optional<Password> current = accounts.password(user);
    return current.isEmpty()
        || isMatch(user, new Match(verifier, current.get()))
        || accounts
            .desired(user)
            .filter(desired -> isMatch(user, new Match(verifier, desired)))
            .isPresent();
  }

  private boolean isMatch(String user, Match match) {
    if (match.equals(matches.get(user))
        || SystemRoles.isVerifierOf(match.verifier(), match.password())) {
      matches.put(user, match);
      return true;
    }
    return false;
  }

  private boolean refusesDesiredPassword(Instance instance) {
    try {
      PostgresSession.openLocal(instance, context.accounts()::desired, CONNECT_TIMEOUT).close();
      return false;
    } catch (SQLException e) {
      return PostgresFailure.isWrongPassword(e);
    }
  }

  private void repairWithoutPassword(Instance instance) {
    String transaction = SystemRoles.transaction(instance, context.accounts());
    PostgresPrograms programs = PostgresPrograms.of(instance);
    Path hba = PostgresLayout.of(instance).hba();
    synchronized (PostgresLiveSettings.class) {
      try {
        FileWork.run(
            "pg_hba.conf can't be written",
            () ->
                PostgresLiveSettings.writeHostRules(
                    instance, HostRules.trust(instance) + "\n" + Files.readString(hba)));
        programs.reload(context.processes());
        programs.runSql(context.processes(), transaction);
      } finally {
        requirePasswords(instance);
      }
    }
  }

  private static boolean isTrusting(Instance instance) {
    Path hba = PostgresLayout.of(instance).hba();
    List<String> rules = FileWork.get("pg_hba.conf can't be read", () -> Files.readAllLines(hba));
    return rules.contains(HostRules.trust(instance));
  }

  private void requirePasswords(Instance instance) {
    synchronized (PostgresLiveSettings.class) {
      PostgresLiveSettings.writeHostRules(instance, context.accounts());
      PostgresPrograms.of(instance).reload(context.processes());
    }
  }

  @Override
  public void close() {
    Thread last = worker;
    try {
      if (last != null && !last.join(CLOSE_TIMEOUT)) {
        last.interrupt();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
