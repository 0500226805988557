package io.upm.plugin.postgresql.account;

import io.upm.plugin.postgresql.client.OwnRoles;
import io.upm.plugin.postgresql.client.Quoted;
import io.upm.spi.Password;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Collects the changes to one user, and applies them in one transaction. */
final class DeclaredLogin {
  private final PostgresProvisioning server;
  private final String name;
  private final Map<String, String> found;
  private final List<String> changes = new ArrayList<>();

  DeclaredLogin(PostgresProvisioning server, String name) throws SQLException {
    this.server = server;
    this.name = name;
    this.found = server.role(name).orElse(Map.of());
    if (found.isEmpty()) {
      changes.add("CREATE ROLE " + Quoted.identifier(name));
    }
  }

  /**
   * Sends the server a SCRAM verifier, never the password. Returns whether the role could already
   * log in with it.
   */
  boolean password(Password password) {
    int before = changes.size();
    String verifier = OwnRoles.verifier(password);
    if (!OwnRoles.isVerifierOf(found.getOrDefault("rolpassword", ""), password)) {
      alter("PASSWORD " + Quoted.literal(verifier));
    }
    if (!isOpen()) {
      alter("LOGIN");
    }
    return changes.size() == before;
  }

  boolean isOpen() {
    return "t".equals(found.get("rolcanlogin"));
  }

  void limit(@Nullable String connections) {
    if (connections != null && !connections.equals(found.get("rolconnlimit"))) {
      alter("CONNECTION LIMIT " + Integer.parseInt(connections));
    }
  }

  /** Keeps the role, but without a login. */
  void close() {
    alter("NOLOGIN PASSWORD NULL");
  }

  /** Makes the role a member of exactly these {@link GrantRoles}. */
  void memberOf(Set<String> carriers, @Nullable String actsAs) throws SQLException {
    Set<String> present = server.memberships(name);
    for (String carrier : carriers) {
      if (!present.contains(carrier)) {
        server.make(carrier);
        changes.add("GRANT " + Quoted.identifier(carrier) + " TO " + Quoted.identifier(name));
      }
    }
    present.stream()
        .filter(role -> role.startsWith(Carriers.PREFIX) && !carriers.contains(role))
        .forEach(role ->
            changes.add("REVOKE " + Quoted.identifier(role) + " FROM " + Quoted.identifier(name)));
    String acts = found.getOrDefault("acts", "");
    if (actsAs != null && !actsAs.equals(acts)) {
      alter("SET role TO " + Quoted.identifier(actsAs));
    } else if (actsAs == null && present.contains(Carriers.ofRole(acts))) {
      alter("RESET role");
    }
  }

  /** Applies the changes, and returns whether the role is new. */
  boolean commit() throws SQLException {
    server.change(server.session(), changes);
    return found.isEmpty();
  }

  private void alter(String what) {
    changes.add("ALTER ROLE " + Quoted.identifier(name) + " " + what);
  }
}
