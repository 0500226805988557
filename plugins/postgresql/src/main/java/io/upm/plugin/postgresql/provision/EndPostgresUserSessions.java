package io.upm.plugin.postgresql.provision;

import io.upm.plugin.kit.action.DeclaredUsers;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionDescriptor.Engine;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.action.ProvisionDescriptor;
import java.util.Map;

/** Ends the sessions of a dropped user on a standby, where they would keep their privileges. */
public final class EndPostgresUserSessions implements AgentAction<DropPostgresUser.Parameters> {
  /**
   * The session of a dropped role has no name any more. A role that was kept has no login, and an
   * extra login has also lost the membership that tied it to its user.
   */
  private static final String TERMINATE =
      """
      SELECT pg_terminate_backend(pid, 5000)
      FROM pg_stat_activity LEFT JOIN pg_roles r ON r.oid = usesysid
      WHERE usesysid IS NOT NULL AND (r.oid IS NULL OR NOT rolcanlogin AND (rolname = ?
        OR starts_with(rolname, ?)
          AND NOT EXISTS (SELECT FROM pg_auth_members WHERE r.oid IN (member, roleid))))\
      """;

  @Override
  public ActionDescriptor<DropPostgresUser.Parameters> descriptor() {
    return new ActionDescriptor<>(
        ProvisionDescriptor.END_SESSIONS_ACTION,
        DropPostgresUser.Parameters.class,
        false,
        Engine.RUNNING,
        false);
  }

  @Override
  public String description() {
    return "Ends the sessions of a dropped user on a standby.";
  }

  @Override
  public ActionResult run(DropPostgresUser.Parameters parameters, ActionContext context) {
    String name = parameters.name();
    return PostgresProvisioning.onAnyServer(
        context,
        server -> {
          server.refuseUpmAccount(name);
          var logins = new UserLogins(server, name);
          if (DeclaredNames.fits(name) && !logins.isLoginOfAnotherUser()) {
            if (new DeclaredLogin(server, name).canLogIn() || !logins.extraLogins().isEmpty()) {
              throw DeclaredUsers.notDroppedYet(name);
            }
            server.session().run(TERMINATE, name, name);
          }
          return new ActionResult("user %s has no sessions".formatted(name), Map.of());
        });
  }
}
