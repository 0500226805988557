package io.upm.plugin.postgresql.provision;

import io.upm.plugin.postgresql.client.Quoted;
import io.upm.plugin.postgresql.client.SystemRoles;
import io.upm.plugin.postgresql.client.Unlogged;
import io.upm.spi.Password;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Collects the changes to one user, and applies them in one transaction. */
final class DeclaredLogin {
  private final PostgresProvisioning server;
  private final String name;
  private final Map<String, String> existing;
  private final List<String> changes = new ArrayList<>();
  private final Map<RoleAttribute, Boolean> attributes = new EnumMap<>(RoleAttribute.class);

  DeclaredLogin(PostgresProvisioning server, String name) throws SQLException {
    this.server = server;
    this.name = name;
    this.existing = server.role(name).orElse(Map.of());
    if (existing.isEmpty()) {
      changes.add("CREATE ROLE " + Quoted.identifier(name));
    }
  }

  /**
   * Sends the server a SCRAM verifier, never the password. Returns whether the role could already
   * log in with it.
   */
  boolean setPassword(Password password) {
    int before = changes.size();
    String verifier = SystemRoles.verifier(password);
    if (!SystemRoles.isVerifierOf(existing.getOrDefault("rolpassword", ""), password)) {
      // A verifier allows offline guessing of the password.
      changes.add(
          Unlogged.statements(
              "ALTER ROLE %s PASSWORD %s"
                  .formatted(Quoted.identifier(name), Quoted.literal(verifier))));
    }
    if (!canLogIn()) {
      alter("LOGIN");
    }
    return changes.size() == before;
  }

  boolean canLogIn() {
    return "t".equals(existing.get("rolcanlogin"));
  }

  void setConnectionLimit(@Nullable String connections) {
    if (connections != null && !connections.equals(existing.get("rolconnlimit"))) {
      alter("CONNECTION LIMIT " + Integer.parseInt(connections));
    }
  }

  /** Gives or revokes the declared attributes. Call it before {@link #setMemberships}. */
  void setAttributes(ApplyPostgresUser.Options options) {
    for (RoleAttribute attribute : RoleAttribute.values()) {
      attribute.declaredIn(options).ifPresent(value -> attributes.put(attribute, value));
    }
  }

  /** Keeps the role, but without a login. */
  void disableLogin() {
    alter("NOLOGIN PASSWORD NULL");
  }

  /** Marks a role that may have to be kept, so that a new user doesn't get what it owns. */
  void markDropped() {
    alter("SET upm.dropped TO 'on'");
  }

  /** A marked role that can log in is in use, because only an administrator gives it a login. */
  void takeOverIfDropped(boolean isAllowed) {
    if (!"t".equals(existing.get("dropped"))) {
      return;
    }
    if (!isAllowed && !canLogIn()) {
      throw DeclaredNames.notAllowed(
          "name",
          name,
          "use another name, because the role of a dropped user with this name still has objects, privileges or members. To give them to this user, set options.inheritDropped to \"true\"");
    }
    alter("RESET upm.dropped");
  }

  /**
   * Makes the role a member of exactly these {@link GrantRoles}, and of those for its attributes.
   */
  void setMemberships(Set<String> declared, @Nullable String actsAs) throws SQLException {
    Set<String> current = server.memberships(name);
    var grantRoles = new TreeSet<>(declared);
    for (RoleAttribute attribute : RoleAttribute.values()) {
      String grantRole = GrantRoles.of(attribute);
      boolean has = "t".equals(existing.get(attribute.column()));
      if (attributes.getOrDefault(attribute, has && !current.contains(grantRole)) != has) {
        alter((has ? "NO" : "") + attribute);
      }
      if (attributes.getOrDefault(attribute, false)) {
        grantRoles.add(grantRole);
      }
    }
    for (String grantRole : grantRoles) {
      if (!current.contains(grantRole)) {
        server.ensureRole(grantRole);
        changes.add("GRANT " + Quoted.identifier(grantRole) + " TO " + Quoted.identifier(name));
      }
    }
    current.stream()
        .filter(role -> role.startsWith(GrantRoles.PREFIX) && !grantRoles.contains(role))
        .forEach(role ->
            changes.add("REVOKE " + Quoted.identifier(role) + " FROM " + Quoted.identifier(name)));
    String currentActsAs = existing.getOrDefault("acts", "");
    if (actsAs != null && !actsAs.equals(currentActsAs)) {
      alter("SET role TO " + Quoted.identifier(actsAs));
    } else if (actsAs == null && current.contains(GrantRoles.ofRole(currentActsAs))) {
      alter("RESET role");
    }
  }

  /** Applies the changes, and returns whether the role is new. */
  boolean commit() throws SQLException {
    server.change(server.session(), changes);
    return existing.isEmpty();
  }

  private void alter(String clause) {
    changes.add("ALTER ROLE " + Quoted.identifier(name) + " " + clause);
  }
}
