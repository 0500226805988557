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
      disconnect(session, user);
      return new ActionResult(
          "user %s@%s has no sessions".formatted(user.name(), user.host()), Map.of());
    } catch (SQLException e) {
      throw PluginException.retryable(
          "a statement failed: " + MysqlFailure.describeWithoutServerText(e), e);
    }
  }

  /**
   * Ends each session that may have logged in with a dropped account. The server shows a session's
   * name and address, but not its account. An account with a more specific host proves nothing,
   * because the session may be older. So its clients must reconnect too if both admit them.
   */
  static void disconnect(MysqlSession session, DropUser.Parameters user) throws SQLException {
    boolean hasNoAccount =
        session.rows("SELECT 1 FROM mysql.user WHERE user = ?", user.name()).isEmpty();
    var host = new AccountHost(user.host());
    MysqlClients.disconnectUser(
        session, user.name(), client -> hasNoAccount || host.admits(client));
  }
}
