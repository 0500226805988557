package io.upm.plugin.mysql.account;

import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.client.MysqlFailure;
import io.upm.plugin.mysql.client.MysqlHealthFacts;
import io.upm.plugin.mysql.client.MysqlLogin;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.client.SemiSyncCheck;
import io.upm.plugin.mysql.client.SuperuserAccounts;
import io.upm.plugin.mysql.config.AllowedNetwork;
import io.upm.plugin.mysql.config.UpmParameters;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Applies {@code superuser_networks} when it changes and when the server becomes writable. Replicas
 * get the accounts through replication. It works in the background, because a commit may wait for
 * replicas and a probe must not. Thread-safe.
 */
public final class SuperuserWatch implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Duration RETRY_DELAY = Duration.ofSeconds(5);

  /** The first attempts of a new source often fail, because its replicas aren't attached yet. */
  private static final int FAILURES_TO_REPORT = 4;

  private static final String ACCOUNTS =
      """
      SELECT user, host, account_locked, %1$s AS marked, plugin, HEX(authentication_string) AS hash,
        JSON_CONTAINS_PATH(user_attributes, 'one', '$.additional_password') AS rotating
      FROM mysql.user WHERE user = ? OR %1$s\
      """
          .formatted(SuperuserAccounts.IS_MARKED);

  private static final String DEFINERS =
      Stream.of("views", "routines", "triggers", "events")
          .map(table -> "SELECT definer AS account FROM information_schema." + table)
          .collect(Collectors.joining(" UNION "));

  private final Accounts accounts;
  private final InstantSource clock;
  private @Nullable List<AllowedNetwork> applied;
  private @Nullable Thread running;
  private Instant retryAt = Instant.MIN;
  private String blocker = "";
  private int failures;

  public SuperuserWatch(Accounts accounts, InstantSource clock) {
    this.accounts = accounts;
    this.clock = clock;
  }

  /** Starts a change if one is due, and adds advice while it is blocked. */
  public synchronized Health reconcile(Instance instance, Health health) {
    if (!"false".equals(health.facts().get(MysqlHealthFacts.READ_ONLY))) {
      forget();
      return health;
    }
    List<AllowedNetwork> desired = UpmParameters.superuserNetworks(instance);
    if (desired.equals(applied)) {
      return health;
    }
    if ((running == null || !running.isAlive()) && !clock.instant().isBefore(retryAt)) {
      running =
          Thread.ofVirtual()
              .name("superuser-networks")
              .start(() -> record(desired, tryApply(instance, desired)));
    }
    return failures < FAILURES_TO_REPORT || desired.contains(AllowedNetwork.ALL)
        ? health
        : health.withFact(
            Health.ADVICE + "superuserNetworks",
            "superuser_networks is not applied yet, because " + blocker);
  }

  /** Call this before a start, because the data may have been replaced. */
  public synchronized void forget() {
    applied = null;
    failures = 0;
  }

  private synchronized void record(List<AllowedNetwork> desired, Optional<String> failure) {
    applied = failure.isEmpty() ? desired : null;
    blocker = failure.orElse("");
    failures = failure.isEmpty() ? 0 : failures + 1;
    retryAt = failure.isEmpty() ? Instant.MIN : clock.instant().plus(RETRY_DELAY);
  }

  /** Returns why the accounts can't be changed now, or empty once they are as desired. */
  private Optional<String> tryApply(Instance instance, List<AllowedNetwork> desired) {
    try (MysqlSession session =
        MysqlSession.open(MysqlLogin.administrator(instance, accounts), TIMEOUT)) {
      SuperuserPlan first = plan(session, instance, desired);
      if (first.blocker().isPresent() || first.statements().isEmpty()) {
        return first.blocker().or(first::hiddenNetwork);
      }
      if (!SuperuserAccounts.tryLock(session)) {
        return Optional.of("the passwords are being changed; no action is needed");
      }
      return apply(session, plan(session, instance, desired));
    } catch (SQLException e) {
      return Optional.of("a statement failed: " + MysqlFailure.describeWithoutServerText(e));
    } catch (PluginException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  private static Optional<String> apply(MysqlSession session, SuperuserPlan plan)
      throws SQLException {
    Optional<String> blocked =
        plan.blocker().isPresent()
            ? plan.blocker()
            : SemiSyncCheck.findBlocker(session, Duration.ZERO);
    if (blocked.isEmpty()) {
      session.within(TIMEOUT);
      for (String statement : plan.statements()) {
        session.run(statement);
      }
    }
    return blocked.or(plan::hiddenNetwork);
  }

  private static SuperuserPlan plan(
      MysqlSession session, Instance instance, List<AllowedNetwork> desired) throws SQLException {
    String administrator = instance.user(MysqlEngine.ADMIN);
    return new SuperuserPlan(
        administrator,
        desired,
        session.rows(ACCOUNTS, administrator).stream()
            .map(row ->
                new SuperuserPlan.Account(
                    row.getOrDefault("user", ""),
                    row.getOrDefault("host", ""),
                    "Y".equals(row.get("account_locked")),
                    "1".equals(row.get("marked")),
                    row.getOrDefault("plugin", ""),
                    row.getOrDefault("hash", ""),
                    "1".equals(row.get("rotating"))))
            .toList(),
        desired.contains(AllowedNetwork.ALL) ? Set.of() : definers(session));
  }

  private static Set<String> definers(MysqlSession session) throws SQLException {
    return session.rows(DEFINERS).stream()
        .map(row -> row.getOrDefault("account", ""))
        .collect(Collectors.toSet());
  }

  @Override
  public synchronized void close() {
    if (running != null) {
      running.interrupt();
    }
  }
}
