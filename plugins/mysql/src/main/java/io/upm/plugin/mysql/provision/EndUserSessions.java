package io.upm.plugin.mysql.provision;

import io.upm.plugin.kit.action.DeclaredUsers;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.client.MysqlClients;
import io.upm.plugin.mysql.client.MysqlFailure;
import io.upm.plugin.mysql.client.MysqlLogin;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionDescriptor.Engine;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.action.ProvisionDescriptor;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;

/** Ends the sessions of a dropped user on this server, where they would keep their privileges. */
public final class EndUserSessions implements AgentAction<DropUser.Parameters> {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  @Override
  public ActionDescriptor<DropUser.Parameters> descriptor() {
    return new ActionDescriptor<>(
        ProvisionDescriptor.END_SESSIONS_ACTION,
        DropUser.Parameters.class,
        false,
        Engine.RUNNING,
        false);
  }

  @Override
  public String description() {
    return "Ends the sessions of a dropped user on a replica.";
  }

  @Override
  public ActionResult run(DropUser.Parameters user, ActionContext context) {
    DeclaredUsers.refuseOwn(user.name(), MysqlEngine.DESCRIPTOR, context.instance());
    try (MysqlSession session =
        MysqlSession.open(
            MysqlLogin.administrator(context.instance(), context.accounts()), TIMEOUT)) {
      String account = "SELECT 1 FROM mysql.user WHERE user = ? AND host = ?";
      if (!session.rows(account, user.name(), user.host()).isEmpty()) {
        throw DeclaredUsers.notDroppedYet(user.name());
      }
      return new ActionResult(
          (disconnect(session, user.name())
                  ? "user %s has no sessions"
                  : "the sessions of %s stay, because that name has an account for another host")
              .formatted(user.name()),
          Map.of());
    } catch (SQLException e) {
      throw PluginException.retryable(
          "a statement failed: " + MysqlFailure.describeWithoutServerText(e), e);
    }
  }

  /**
   * Returns false if the name still has an account, because a session doesn't show which account of
   * that name it has.
   */
  static boolean disconnect(MysqlSession session, String name) throws SQLException {
    boolean hasNoAccount = session.rows("SELECT 1 FROM mysql.user WHERE user = ?", name).isEmpty();
    if (hasNoAccount) {
      MysqlClients.disconnectUser(session, name);
    }
    return hasNoAccount;
  }
}
