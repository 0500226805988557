package io.upm.plugin.postgresql.provision;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.client.Quoted;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionDescriptor.Engine;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.sql.SQLException;
import java.util.Map;
import java.util.Set;

/**
 * Drops a user. If something depends on it, it only loses its login: DROP OWNED would delete data,
 * and REASSIGN OWNED would make its functions and views run with another role's privileges.
 */
public final class DropPostgresUser implements AgentAction<DropPostgresUser.Parameters> {
  static final String NAME = "drop-user";

  private static final String DEPENDENT_OBJECTS_EXIST = "2BP01";

  /**
   * Selects statements that revoke the user's default privileges for {@link GrantRoles}, unless the
   * user owns something.
   */
  private static final String REVOKE_DEFAULT_PRIVILEGES =
      """
      SELECT DISTINCT format('ALTER DEFAULT PRIVILEGES FOR ROLE %I REVOKE ALL ON %s FROM %I',
        pg_get_userbyid(defaclrole), kind, pg_get_userbyid(grantee)) AS statement
      FROM pg_default_acl, aclexplode(defaclacl),
        (VALUES ('SCHEMAS'), ('TABLES'), ('SEQUENCES'), ('ROUTINES')) k(kind)
      WHERE pg_get_userbyid(defaclrole) = ? AND starts_with(pg_get_userbyid(grantee), ?)
        AND NOT EXISTS (SELECT FROM pg_shdepend WHERE refobjid = defaclrole AND deptype = 'o'
          AND classid <> 'pg_default_acl'::regclass)\
      """;

  /** Parameters of the action. */
  public record Parameters(
      @JsonPropertyDescription("User name.")
          @NotNull
          @Pattern(regexp = DeclaredNames.ROLE, message = DeclaredNames.ROLE_WORDS)
          String name) {}

  @Override
  public ActionDescriptor<Parameters> descriptor() {
    return new ActionDescriptor<>(NAME, Parameters.class, true, Engine.RUNNING, false);
  }

  @Override
  public String description() {
    return "Drops a user. A user that owns objects is kept as a role without a login.";
  }

  @Override
  public ActionResult run(Parameters parameters, ActionContext context) {
    String name = parameters.name();
    return PostgresProvisioning.onPrimary(
        context,
        server -> {
          server.refuseUpmAccount(name);
          boolean gone =
              !DeclaredNames.fits(name)
                  || server.role(name).isEmpty()
                  || new UserLogins(server, name).isLoginOfAnotherUser()
                  || drop(server, name);
          String message =
              gone
                  ? "user %s no longer exists"
                  : "user %s can no longer log in; the role is kept, because objects or users"
                      + " depend on it";
          return new ActionResult(message.formatted(name), Map.of());
        });
  }

  private static boolean drop(PostgresProvisioning server, String name) throws SQLException {
    for (String extraLogin : new UserLogins(server, name).extraLogins()) {
      drop(server, extraLogin);
    }
    var login = new DeclaredLogin(server, name);
    login.disableLogin();
    login.markDropped();
    login.setMemberships(Set.of(), null);
    login.commit();
    // Its open sessions would keep their privileges.
    server
        .session()
        .run(
            "SELECT pg_terminate_backend(pid, 5000) FROM pg_stat_activity WHERE usename = ?", name);
    String members =
        "SELECT 1 FROM pg_auth_members WHERE pg_get_userbyid(roleid) = ?"
            + " AND (NOT starts_with(pg_get_userbyid(member), ?)"
            + " OR member IN (SELECT roleid FROM pg_auth_members))";
    if (!server.session().rows(members, name, GrantRoles.PREFIX).isEmpty()) {
      return false;
    }
    for (String database : server.databases()) {
      try (PostgresSession databaseSession = server.open(database)) {
        server.change(
            databaseSession,
            PostgresProvisioning.column(
                databaseSession.rows(REVOKE_DEFAULT_PRIVILEGES, name, GrantRoles.PREFIX),
                "statement"));
      }
    }
    try {
      server.change("DROP ROLE " + Quoted.identifier(name));
      return true;
    } catch (SQLException e) {
      if (DEPENDENT_OBJECTS_EXIST.equals(e.getSQLState())) {
        return false;
      }
      throw e;
    }
  }
}
