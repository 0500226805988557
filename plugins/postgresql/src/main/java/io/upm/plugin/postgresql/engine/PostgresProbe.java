package io.upm.plugin.postgresql.engine;

import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.plugin.postgresql.account.RoleRepair;
import io.upm.plugin.postgresql.client.CachedSession;
import io.upm.plugin.postgresql.client.PostgresFailure;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.live.SynchronizedStandbySlots;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import java.nio.file.Files;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;

/** Checks the health of the local server. */
final class PostgresProbe implements AutoCloseable {
  private static final Duration CONNECT_TIMEOUT = Duration.ofMillis(1500);
  private static final Duration QUERY_TIMEOUT = Duration.ofMillis(700);

  private final CachedSession cachedSession;
  private final RoleRepair roles;
  private final Accounts accounts;

  PostgresProbe(AgentContext context) {
    this.cachedSession = new CachedSession(context.accounts());
    this.accounts = context.accounts();
    this.roles = new RoleRepair(context, cachedSession);
  }

  Health run(Instance instance) {
    try {
      return roles.checkInBackground(
          instance,
          cachedSession.use(
              instance, CONNECT_TIMEOUT, QUERY_TIMEOUT, session -> queryHealth(instance, session)));
    } catch (SQLException e) {
      if (PostgresFailure.isOutOfConnections(e)) {
        return outOfConnections(instance);
      }
      String reason = PostgresFailure.message(e);
      if (PostgresFailure.isWrongPassword(e)) {
        return roles.checkInBackground(
            instance, Health.notReady(reason + wrongPasswordHint(instance)));
      }
      return PostgresFailure.isServerError(e) ? Health.notReady(reason) : Health.down(reason);
    }
  }

  /**
   * The server stays in its Services, so that clients get its error or the next free connection.
   */
  private static Health outOfConnections(Instance instance) {
    boolean standby =
        Files.exists(PostgresLayout.of(instance).data().resolve(StandbyStart.STANDBY_SIGNAL));
    String advice =
        "All connections are in use, so UPM can't log in. Close sessions,"
            + " especially those of superusers, or raise max_connections";
    return new Health(
        true,
        true,
        standby ? "standby" : "primary",
        "",
        Map.of(Health.ADVICE + "connections", advice),
        Map.of());
  }

  private static String wrongPasswordHint(Instance instance) {
    if (Files.exists(PostgresLayout.of(instance).standbySettings())) {
      return ". A standby has its source's passwords. If this lasts, give both BackupStores the same encryptionKey, or copy the values of the source's Secret into this set's";
    }
    return (". The server's password differs from the Secret's, and the primary's agent"
            + " resets it. If the set has no primary, set the Secret's key \"%s\" to the"
            + " server's password")
        .formatted(instance.user(PostgresEngine.ADMIN));
  }

  /** A primary restarts as a standby, and can't reset a changed password after that. */
  void repairRolesBeforeStop(Instance instance) {
    if (PostgresEngine.isReplicated(instance.mode())) {
      roles.check(instance);
    }
  }

  private Health queryHealth(Instance instance, PostgresSession session) throws SQLException {
    SynchronizedStandbySlots.update(instance, session);
    new CopiedSubscriptions(PostgresLayout.of(instance).data()).disableIfMarked(session);
    new CopiedForeignServers(instance, accounts).makeReadOnlyIfMarked(session);
    return StandbyStart.readHealth(session);
  }

  @Override
  public void close() {
    roles.close();
    cachedSession.close();
  }

  CachedSession session() {
    return cachedSession;
  }
}
