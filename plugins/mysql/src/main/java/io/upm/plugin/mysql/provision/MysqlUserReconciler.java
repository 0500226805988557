package io.upm.plugin.mysql.provision;

import io.upm.plugin.kit.client.StoredPassword;
import io.upm.plugin.mysql.client.MysqlFailure;
import io.upm.plugin.mysql.client.MysqlSession;
import io.upm.plugin.mysql.client.Sql;
import io.upm.plugin.mysql.client.WritableServer;
import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.ProvisionDescriptor;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Reconciles one user in a server. It changes only what differs from the declaration. */
final class MysqlUserReconciler {
  private static final String ACCOUNT =
      """
      SELECT plugin, HEX(authentication_string) AS kept,
        COALESCE(JSON_CONTAINS_PATH(user_attributes, 'one', '$.additional_password'), 0) AS second
      FROM mysql.user WHERE user = ? AND host = ?\
      """;

  private static final String PRIVILEGES =
      """
      SELECT table_schema AS place, privilege_type AS privilege, is_grantable AS hands_on
      FROM information_schema.schema_privileges
      WHERE CAST(grantee AS BINARY) = CONCAT(QUOTE(?), '@', QUOTE(?))\
      """;

  private static final String GLOBAL_PRIVILEGES =
      """
      SELECT privilege_type AS privilege FROM information_schema.user_privileges
      WHERE CAST(grantee AS BINARY) = CONCAT(QUOTE(?), '@', QUOTE(?))\
      """;

  private static final String HAS_ATTRIBUTE =
      """
      SELECT 1 FROM mysql.user WHERE user = ? AND host = ?
        AND JSON_CONTAINS_PATH(user_attributes, 'one', CONCAT('$.metadata.', JSON_QUOTE(?)))\
      """;

  /**
   * With partial revokes, database names in grants are not patterns. A server with case-insensitive
   * names stores them in lower case.
   */
  private static final String RULES =
      "SELECT @@GLOBAL.partial_revokes AS literal, @@GLOBAL.lower_case_table_names <> 0 AS folded";

  private final MysqlSession session;
  private final ApplyUser.Parameters desired;
  private final Consumer<String> log;
  private final List<String> changes = new ArrayList<>();
  private final Map<String, String> values = new TreeMap<>();
  private boolean replicasChecked;

  /** What must be done about the password. */
  enum PasswordStep {
    /** The user doesn't exist yet. */
    CREATE,
    /** The password is already the declared one. */
    KEEP,
    /** Set the new password, and retain the current one as secondary. */
    SET_RETAINING_OLD,
    /** Set the new password. There is no current one to retain. */
    SET
  }

  /**
   * @param log receives a line for each change
   */
  MysqlUserReconciler(MysqlSession session, ApplyUser.Parameters desired, Consumer<String> log) {
    this.session = session;
    this.desired = desired;
    this.log = log;
  }

  ActionResult apply(Password password) throws SQLException {
    Map<String, String> rules = session.row(RULES).orElseThrow();
    Map<String, Set<String>> desiredPrivileges =
        desired.privileges("1".equals(rules.get("literal")), "1".equals(rules.get("folded")));
    Optional<Map<String, String>> account =
        session.rows(ACCOUNT, desired.name(), desired.host()).stream().findFirst();
    PasswordStep step = passwordStep(account.map(MysqlUserReconciler::stored), password);
    setPassword(step, password);
    boolean hasSecondary =
        account.filter(row -> row.getOrDefault("second", "0").equals("1")).isPresent();
    if (desired.discardsOldPassword() && step == PasswordStep.KEEP && hasSecondary) {
      write("ALTER USER ?@? DISCARD OLD PASSWORD", desired.name(), desired.host());
      changes.add("its previous password was discarded");
    } else if (hasSecondary || step == PasswordStep.SET_RETAINING_OLD) {
      // This includes a password retained by an attempt whose result was lost.
      values.put(ProvisionDescriptor.FORMER_KEPT, "true");
    }
    reconcileGrants(desiredPrivileges);
    for (GlobalPrivilege privilege : GlobalPrivilege.values()) {
      reconcileGlobal(privilege);
    }
    values.put("account", desired.name() + "@" + desired.host());
    return new ActionResult(
        "user %s@%s: %s"
            .formatted(
                desired.name(),
                desired.host(),
                changes.isEmpty() ? "is up to date" : String.join("; ", changes)),
        values);
  }

  /** Decides what must be done about the password. */
  static PasswordStep passwordStep(Optional<StoredPassword> stored, Password password) {
    if (stored.isEmpty()) {
      return PasswordStep.CREATE;
    }
    boolean same =
        stored
            .get()
            .isOf(password)
            .orElseThrow(() ->
                PluginException.user(
                    ("the user already exists and logs in with %s, which uses no password: drop"
                            + " it first")
                        .formatted(stored.get().plugin())));
    if (same) {
      return PasswordStep.KEEP;
    }
    return stored.get().kept().length == 0 || UnusablePassword.isStoredIn(stored.get())
        ? PasswordStep.SET
        : PasswordStep.SET_RETAINING_OLD;
  }

  static StoredPassword stored(Map<String, String> row) {
    return new StoredPassword(
        row.getOrDefault("plugin", ""), HexFormat.of().parseHex(row.getOrDefault("kept", "")));
  }

  private void setPassword(PasswordStep step, Password password) throws SQLException {
    String statement =
        switch (step) {
          case KEEP -> "";
          case CREATE -> "CREATE USER IF NOT EXISTS ?@? IDENTIFIED BY ?";
          case SET_RETAINING_OLD -> "ALTER USER ?@? IDENTIFIED BY ? RETAIN CURRENT PASSWORD";
          case SET -> "ALTER USER ?@? IDENTIFIED BY ?";
        };
    if (statement.isEmpty()) {
      return;
    }
    try {
      write(statement, desired.name(), desired.host(), password.reveal());
    } catch (SQLException e) {
      if (MysqlFailure.isPasswordNotAllowed(e)) {
        throw PluginException.user(
            "the server's password policy does not allow the password of \"%s\" (error %d)"
                .formatted(desired.name(), e.getErrorCode()));
      }
      throw e;
    }
    changes.add(step == PasswordStep.CREATE ? "was created" : "has a new password");
  }

  /** Grants before it revokes, so that no statement is refused in between. */
  private void reconcileGrants(Map<String, Set<String>> desiredPrivileges) throws SQLException {
    Map<String, Set<String>> current =
        GrantChange.parseCurrent(session.rows(PRIVILEGES, desired.name(), desired.host()));
    for (GrantChange change : GrantChange.between(current, desiredPrivileges)) {
      if (!change.granted().isEmpty()) {
        change("GRANT", change.pattern(), GrantChange.list(change.granted()), "TO");
      }
      if (!change.revoked().isEmpty()) {
        change("REVOKE", change.pattern(), GrantChange.list(change.revoked()), "FROM");
      }
    }
  }

  /** The mark is set first and removed last, so that an interruption leaves no unmarked grant. */
  private void reconcileGlobal(GlobalPrivilege privilege) throws SQLException {
    Optional<Boolean> declared = privilege.declaredIn(desired.options());
    boolean marked =
        !session
            .rows(HAS_ATTRIBUTE, desired.name(), desired.host(), privilege.attribute())
            .isEmpty();
    if (declared.isEmpty() && !marked) {
      return;
    }
    boolean granted = declared.orElse(false);
    if (granted && !marked) {
      setAttribute(privilege.attribute(), "true");
    }
    long held =
        session.rows(GLOBAL_PRIVILEGES, desired.name(), desired.host()).stream()
            .filter(row -> privilege.names().contains(row.getOrDefault("privilege", "")))
            .count();
    if (held != (granted ? privilege.names().size() : 0)) {
      String names = GrantChange.list(privilege.names());
      String statement =
          granted ? "GRANT " + names + " ON *.* TO " : "REVOKE " + names + " ON *.* FROM ";
      write(statement + "?@?", desired.name(), desired.host());
      log.accept(statement + desired.name());
      changes.add((granted ? "gains " : "loses ") + names);
    }
    if (!granted && marked) {
      setAttribute(privilege.attribute(), "null");
    }
  }

  private void setAttribute(String key, String json) throws SQLException {
    write(
        "ALTER USER ?@? ATTRIBUTE ?",
        desired.name(),
        desired.host(),
        "{\"%s\": %s}".formatted(key, json));
  }

  private void change(String verb, String pattern, String privileges, String preposition)
      throws SQLException {
    write(
        "%s %s ON %s.* %s ?@?".formatted(verb, privileges, Sql.quoted(pattern), preposition),
        desired.name(),
        desired.host());
    log.accept("%s %s ON %s".formatted(verb, privileges, pattern));
    changes.add(
        "%s privileges in %s"
            .formatted(
                verb.equals("GRANT") ? "gains" : "loses",
                pattern.replace("\\_", "_").replace('%', '*')));
  }

  private void write(String sql, Object... arguments) throws SQLException {
    if (!replicasChecked) {
      WritableServer.awaitReplicas(session);
      replicasChecked = true;
    }
    session.run(sql, arguments);
  }
}
