package io.upm.plugin.postgresql.provision;

import io.upm.plugin.kit.action.DeclaredUsers;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.client.PostgresFailure;
import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.client.Quoted;
import io.upm.plugin.postgresql.client.Unlogged;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionResult;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** One provisioning action's session. It tracks whether anything was changed. */
final class PostgresProvisioning {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  private static final String ROLE =
      """
      SELECT rolpassword, rolcanlogin, rolconnlimit, rolcreatedb, rolreplication, (SELECT substr(one, 6) FROM pg_db_role_setting,
        unnest(setconfig) one WHERE setrole = a.oid AND setdatabase = 0 AND one LIKE 'role=%') AS acts,
        EXISTS (SELECT FROM pg_db_role_setting WHERE setrole = a.oid AND 'upm.dropped=on' = ANY (setconfig)) AS dropped
      FROM pg_authid a WHERE rolname = ?\
      """;

  /** Selects a row if the role can reach the server's files, and so the UnitSet's own passwords. */
  private static final String PRIVILEGED =
      """
      SELECT 1 FROM pg_roles asked, pg_roles r WHERE asked.rolname = ?
        AND (r.rolsuper OR r.rolname ~ '^pg_.*_server_(files|program)$'
          OR r.rolreplication AND NOT EXISTS (SELECT FROM pg_auth_members
            WHERE member = r.oid AND pg_get_userbyid(roleid) = 'upm:ATTRIBUTE:REPLICATION'))
        AND pg_has_role(asked.oid, r.oid, 'MEMBER')\
      """;

  /** The SQLSTATE classes for which a retry is useless. */
  private static final String PERMANENT_ERRORS = "(0A|0L|22|2B|3F|42|P0)...";

  private final ActionContext context;
  private final PostgresSession session;
  private boolean changed;

  /** What an action does on the server. */
  interface Work {
    ActionResult run(PostgresProvisioning server) throws SQLException;
  }

  private PostgresProvisioning(ActionContext context, PostgresSession session) {
    this.context = context;
    this.session = session;
  }

  static ActionResult onPrimary(ActionContext context, Work work) {
    return onAnyServer(
        context,
        server -> {
          if (server.session.inRecovery()) {
            throw PluginException.retryable("this unit is a standby, and is read-only", null);
          }
          return work.run(server);
        });
  }

  static ActionResult onAnyServer(ActionContext context, Work work) {
    try (PostgresSession session = open(context, PostgresLogin.MAINTENANCE)) {
      return work.run(new PostgresProvisioning(context, session));
    } catch (SQLException e) {
      throw String.valueOf(e.getSQLState()).matches(PERMANENT_ERRORS)
          ? PluginException.user("the server rejected the change: " + PostgresFailure.message(e))
          : PostgresFailure.queryFailed(e);
    }
  }

  private static PostgresSession open(ActionContext context, String database) throws SQLException {
    PostgresLogin login = PostgresLogin.administrator(context.instance(), context.accounts());
    PostgresSession opened = PostgresSession.open(login.withDatabase(database), TIMEOUT);
    try {
      opened.prepareForDdl();
      opened.run("SET lock_timeout = '20s'; " + Unlogged.NO_SAMPLING);
      return opened;
    } catch (SQLException | RuntimeException e) {
      opened.close();
      throw e;
    }
  }

  /** Opens another session, which the caller must close. */
  PostgresSession open(String database) throws SQLException {
    return open(context, database);
  }

  PostgresSession session() {
    return session;
  }

  /** Returns the databases that allow connections. */
  List<String> databases() throws SQLException {
    String sql = "SELECT datname FROM pg_database WHERE datallowconn AND datconnlimit <> -2";
    return column(session.rows(sql), "datname");
  }

  Optional<Map<String, String>> role(String name) throws SQLException {
    return session.rows(ROLE, name).stream().findFirst();
  }

  /** Returns the roles that a role is a direct member of. */
  Set<String> memberships(String name) throws SQLException {
    String sql =
        "SELECT pg_get_userbyid(roleid) AS name FROM pg_auth_members"
            + " WHERE pg_get_userbyid(member) = ?";
    return new TreeSet<>(column(session.rows(sql, name), "name"));
  }

  /**
   * Refuses UPM's accounts, and also the bootstrap superuser, even if the UnitSet now names another
   * one.
   */
  void refuseUpmAccount(String name) throws SQLException {
    DeclaredUsers.refuseOwn(name, PostgresEngine.DESCRIPTOR, context.instance());
    if (session.value("SELECT pg_get_userbyid(10)").equals(name)) {
      throw DeclaredUsers.own(name);
    }
  }

  /**
   * Declaring a user must not give access to privileges that were granted manually. {@link
   * GrantRoles} are exempt, because UPM revokes them.
   */
  void refusePrivileged(String user) throws SQLException {
    String own = "SELECT 1 FROM pg_roles WHERE rolname = ? AND rolsuper";
    boolean privileged = !session.rows(own, user).isEmpty();
    for (String role : memberships(user)) {
      privileged |=
          !role.startsWith(GrantRoles.PREFIX) && !session.rows(PRIVILEGED, role).isEmpty();
    }
    if (privileged) {
      throw DeclaredNames.notAllowed(
          "name",
          user,
          "a new name, or a role that is not a superuser and can't access the server's files");
    }
  }

  /**
   * A role that was given REPLICATION manually is adopted only if the declaration mentions that.
   */
  void refuseManualReplication(String user) throws SQLException {
    if (role(user).filter(role -> "t".equals(role.get("rolreplication"))).isPresent()
        && !memberships(user).contains(GrantRoles.of(RoleAttribute.REPLICATION))) {
      throw PluginException.user(
          "role \"%s\" has the REPLICATION attribute. Set spec.options.replication to \"true\" to keep it, or to \"false\" to revoke it"
              .formatted(user));
    }
  }

  /**
   * Ensures that a role which an object names exists, and that it gives no control over the server.
   */
  void ensureUnprivilegedRole(String field, String name) throws SQLException {
    refuseUpmAccount(DeclaredNames.requireFits(field, name));
    if (name.startsWith(GrantRoles.PREFIX) || !session.rows(PRIVILEGED, name).isEmpty()) {
      throw DeclaredNames.notAllowed(
          field,
          name,
          "a role of your own that is not a superuser and can't access the server's files");
    }
    ensureRole(name);
  }

  /** Creates a role without a login, unless one of that name exists. */
  void ensureRole(String role) throws SQLException {
    if (role(role).isEmpty()) {
      change("CREATE ROLE " + Quoted.identifier(role));
    }
  }

  void ensureMembership(String member, String role) throws SQLException {
    ensureRole(member);
    if (!memberships(member).contains(role)) {
      change("GRANT " + Quoted.identifier(role) + " TO " + Quoted.identifier(member));
    }
  }

  void change(String statement) throws SQLException {
    change(session, List.of(statement));
  }

  /** Runs the statements in one transaction. */
  void change(PostgresSession target, List<String> statements) throws SQLException {
    if (!statements.isEmpty()) {
      changed = true;
      target.within(TIMEOUT);
      target.run(String.join("; ", statements));
      session.within(TIMEOUT);
    }
  }

  ActionResult result(String subject, boolean created) {
    String state = created ? " was created" : changed ? " was updated" : " is up to date";
    return new ActionResult(subject + state, Map.of());
  }

  static List<String> column(List<Map<String, String>> rows, String name) {
    return rows.stream().map(row -> row.getOrDefault(name, "")).toList();
  }
}
