package io.upm.plugin.postgresql.provision;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.kit.action.DeclaredUsers;
import io.upm.spi.Password;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionDescriptor.Engine;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.action.FormField;
import io.upm.spi.action.ProvisionDescriptor;
import io.upm.spi.action.ProvisionDescriptor.Subject;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotEmpty;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Creates a user, or gives an existing role a login and the declared password and privileges.
 * Manual grants are kept.
 */
public final class ApplyPostgresUser implements AgentAction<ApplyPostgresUser.Parameters> {
  /** Parameters of the action. */
  public record Parameters(
      @JsonPropertyDescription("User name.")
          @NotNull
          @Pattern(regexp = DeclaredNames.ROLE, message = DeclaredNames.ROLE_WORDS)
          String name,
      @JsonPropertyDescription("Key of the password in the Secret.") @NotBlank String passwordKey,
      @JsonPropertyDescription(
              "The user's privileges, as a list of databases with privileges. Privileges"
                  + " that are no longer declared are revoked.")
          List<Grant> grants,
      @JsonPropertyDescription(
              "Any of roles, actsAs, connectionLimit, usernameKey, createdb, replication, inheritDropped.")
          @Nullable Options options,
      @JsonPropertyDescription("Whether to disable the user's previous login names.")
          @Nullable Boolean discardFormer) {}

  /** A user's privileges in one database. */
  public record Grant(
      @JsonPropertyDescription("Name of the database, which doesn't have to exist yet.")
          @NotNull
          @Pattern(regexp = DeclaredNames.DATABASE, message = DeclaredNames.DATABASE_WORDS)
          String database,
      @JsonPropertyDescription("The user's privileges in it.") @NotEmpty
          List<DatabasePrivilege> privileges) {}

  /** The options that are specific to PostgreSQL. */
  public record Options(
      @JsonPropertyDescription(
              "Comma-separated roles that the user is a member of. A missing role is created, so check the spelling.")
          @Nullable String roles,
      @JsonPropertyDescription(
              "Role that the user's sessions run as, and that owns what they create.")
          @Pattern(regexp = DeclaredNames.ROLE, message = DeclaredNames.ROLE_WORDS)
          @FormField(advanced = true)
          @Nullable String actsAs,
      @JsonPropertyDescription("Maximum number of concurrent connections.")
          @Pattern(regexp = DeclaredNames.LIMIT, message = DeclaredNames.LIMIT_WORDS)
          @FormField(advanced = true)
          @Nullable String connectionLimit,
      @JsonPropertyDescription(
              "Key in the Secret with the name that clients log in with. When the name"
                  + " changes with the password, the previous pair stays valid for a while.")
          @FormField(advanced = true)
          @Nullable String usernameKey,
      @JsonPropertyDescription("Whether the user may create databases.")
          @Pattern(regexp = DeclaredUsers.BOOLEAN, message = DeclaredUsers.BOOLEAN_WORDS)
          @FormField(choices = {"true", "false"})
          @Nullable String createdb,
      @JsonPropertyDescription(
              "Whether the user may use replication connections and slots, and so read all data.")
          @Pattern(regexp = DeclaredUsers.BOOLEAN, message = DeclaredUsers.BOOLEAN_WORDS)
          @FormField(
              advanced = true,
              choices = {"true", "false"})
          @Nullable String replication,
      @JsonPropertyDescription(
              "Whether the user gets what a dropped user with this name still owns.")
          @Pattern(regexp = DeclaredUsers.BOOLEAN, message = DeclaredUsers.BOOLEAN_WORDS)
          @FormField(
              advanced = true,
              choices = {"true", "false"})
          @Nullable String inheritDropped) {}

  @Override
  public ActionDescriptor<Parameters> descriptor() {
    return new ActionDescriptor<>("apply-user", Parameters.class, false, Engine.RUNNING, false);
  }

  @Override
  public String description() {
    return "Creates a declared user, or sets their password, roles and privileges.";
  }

  @Override
  public Optional<ProvisionDescriptor> provision() {
    return Optional.of(new ProvisionDescriptor(Subject.USER, DropPostgresUser.NAME));
  }

  @Override
  public ActionResult run(Parameters declared, ActionContext context) {
    String name = DeclaredNames.requireFits("name", declared.name());
    Password password = DeclaredUsers.password(declared.passwordKey(), context);
    Options options =
        Objects.requireNonNullElse(
            declared.options(), new Options(null, null, null, null, null, null, null));
    if (declared.passwordKey().equals(options.usernameKey())) {
      throw DeclaredNames.notAllowed(
          "options.usernameKey", declared.passwordKey(), "a key other than the password's");
    }
    String loginName = UserLogins.desiredName(name, options.usernameKey(), context);
    List<String> roles = roles(declared, options);
    Set<String> grantRoles = grantRoles(declared, roles);
    return PostgresProvisioning.onPrimary(
        context,
        server -> {
          server.refuseUpmAccount(name);
          var logins = new UserLogins(server, name);
          logins.refuseTaken(loginName);
          server.refusePrivileged(name);
          if (options.replication() == null) {
            server.refuseManualReplication(name);
          }
          var login = new DeclaredLogin(server, name);
          login.takeOverIfDropped(DeclaredUsers.isTrue(options.inheritDropped()));
          boolean passwordUnchanged = loginName.equals(name) && login.setPassword(password);
          login.setConnectionLimit(options.connectionLimit());
          login.setAttributes(options);
          for (String role : roles) {
            server.ensureUnprivilegedRole(
                options.actsAs() == null ? "options.roles" : "options.actsAs", role);
            server.ensureMembership(GrantRoles.ofRole(role), role);
          }
          login.setMemberships(grantRoles, options.actsAs());
          boolean created = login.commit();
          for (String database : server.databases()) {
            if (declared.grants().stream().anyMatch(grant -> grant.database().equals(database))) {
              GrantRoles.grantMissing(server, database);
            }
          }
          if (!loginName.equals(name)) {
            passwordUnchanged = logins.enableLogin(loginName, password, options);
          }
          // The Secret may have changed again since the grace period of the previous password
          // started.
          boolean previousLoginKept =
              logins.retireOtherLogins(
                  loginName, passwordUnchanged && Boolean.TRUE.equals(declared.discardFormer()));
          return new ActionResult(
              server.result("user " + name, created).message()
                  + (loginName.equals(name) ? "" : ", and logs in as " + loginName),
              previousLoginKept ? Map.of(ProvisionDescriptor.FORMER_KEPT, "true") : Map.of());
        });
  }

  private static Set<String> grantRoles(Parameters declared, List<String> roles) {
    var grantRoles = new TreeSet<String>();
    for (Grant grant : declared.grants()) {
      String database = DeclaredNames.requireFits("grants.database", grant.database());
      grant.privileges().forEach(privilege -> grantRoles.add(GrantRoles.of(privilege, database)));
    }
    roles.forEach(role -> grantRoles.add(GrantRoles.ofRole(role)));
    return grantRoles;
  }

  /** A session that runs as another role has only that role's privileges. */
  private static List<String> roles(Parameters declared, Options options) {
    List<String> roles = DeclaredNames.parseList("options.roles", options.roles());
    String actsAs = options.actsAs();
    if (actsAs != null && !(roles.isEmpty() && declared.grants().isEmpty())) {
      throw DeclaredNames.notAllowed(
          "options.actsAs",
          actsAs,
          "only without grants and roles, because that role's privileges apply");
    }
    if (actsAs != null
        && Stream.of(RoleAttribute.values())
            .anyMatch(attribute -> attribute.declaredIn(options).orElse(false))) {
      throw DeclaredNames.notAllowed(
          "options.actsAs",
          actsAs,
          "only without createdb and replication, because that role's attributes apply");
    }
    return actsAs == null ? roles : List.of(actsAs);
  }
}
