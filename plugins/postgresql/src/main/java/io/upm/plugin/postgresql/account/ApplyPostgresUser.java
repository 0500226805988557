package io.upm.plugin.postgresql.account;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.kit.action.DeclaredUsers;
import io.upm.spi.Password;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionDescriptor.Engine;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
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
import org.jspecify.annotations.Nullable;

/**
 * Creates a user, or gives an existing role a login and the declared password and privileges.
 * Manual grants are kept.
 */
public final class ApplyPostgresUser implements AgentAction<ApplyPostgresUser.Wanted> {
  /** Parameters of the action. */
  public record Wanted(
      @JsonPropertyDescription("User name.")
          @NotNull
          @Pattern(regexp = DeclaredNames.ROLE, message = DeclaredNames.ROLE_WORDS)
          String name,
      @JsonPropertyDescription("Key of the password in the Secret.") @NotBlank String passwordKey,
      @JsonPropertyDescription(
              "The user's privileges, as a list of databases with privileges. Privileges"
                  + " that are no longer declared are revoked.")
          List<Grant> grants,
      @JsonPropertyDescription("Any of roles, actsAs, connectionLimit, usernameKey.")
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
      @JsonPropertyDescription("Comma-separated roles that the user is a member of.")
          @Nullable String roles,
      @JsonPropertyDescription(
              "Role that the user's sessions run as, and that owns what they create.")
          @Pattern(regexp = DeclaredNames.ROLE, message = DeclaredNames.ROLE_WORDS)
          @Nullable String actsAs,
      @JsonPropertyDescription("Maximum number of concurrent connections.")
          @Pattern(regexp = DeclaredNames.LIMIT, message = DeclaredNames.LIMIT_WORDS)
          @Nullable String connectionLimit,
      @JsonPropertyDescription(
              "Key in the Secret with the name that clients log in with. When the name"
                  + " changes with the password, the previous pair stays valid for a while.")
          @Nullable String usernameKey) {}

  @Override
  public ActionDescriptor<Wanted> descriptor() {
    return new ActionDescriptor<>("apply-user", Wanted.class, false, Engine.RUNNING, false);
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
  public ActionResult run(Wanted wanted, ActionContext context) {
    String name = DeclaredNames.checked("name", wanted.name());
    Password password = DeclaredUsers.password(wanted.passwordKey(), context);
    Options options =
        Objects.requireNonNullElse(wanted.options(), new Options(null, null, null, null));
    if (wanted.passwordKey().equals(options.usernameKey())) {
      throw DeclaredNames.refused(
          "options.usernameKey", wanted.passwordKey(), "a key other than the password's");
    }
    String present = UserLogins.wanted(name, options.usernameKey(), context);
    List<String> roles = roles(wanted, options);
    Set<String> carriers = carriers(wanted, roles);
    return PostgresProvisioning.use(
        context,
        server -> {
          server.refuseOwn(name);
          var logins = new UserLogins(server, name);
          logins.refuseTaken(present);
          server.refuseMighty(name);
          var login = new DeclaredLogin(server, name);
          boolean known = present.equals(name) && login.password(password);
          login.limit(options.connectionLimit());
          for (String role : roles) {
            server.group(options.actsAs() == null ? "options.roles" : "options.actsAs", role);
            server.join(Carriers.ofRole(role), role);
          }
          login.memberOf(carriers, options.actsAs());
          boolean made = login.commit();
          for (String database : server.databases()) {
            if (wanted.grants().stream().anyMatch(grant -> grant.database().equals(database))) {
              Carriers.supply(server, database);
            }
          }
          if (!present.equals(name)) {
            known = logins.open(present, password, options);
          }
          // The Secret may have changed again since the grace period of the previous password
          // started.
          boolean kept =
              logins.keepsOthers(present, known && Boolean.TRUE.equals(wanted.discardFormer()));
          return new ActionResult(
              server.result("user " + name, made).message()
                  + (present.equals(name) ? "" : ", and logs in as " + present),
              kept ? Map.of(ProvisionDescriptor.FORMER_KEPT, "true") : Map.of());
        });
  }

  private static Set<String> carriers(Wanted wanted, List<String> roles) {
    var carriers = new TreeSet<String>();
    for (Grant grant : wanted.grants()) {
      String database = DeclaredNames.checked("grants.database", grant.database());
      grant.privileges().forEach(one -> carriers.add(Carriers.of(one, database)));
    }
    roles.forEach(role -> carriers.add(Carriers.ofRole(role)));
    return carriers;
  }

  /** A session that runs as another role has only that role's privileges. */
  private static List<String> roles(Wanted wanted, Options options) {
    List<String> roles = DeclaredNames.list("options.roles", options.roles());
    String actsAs = options.actsAs();
    if (actsAs != null && !(roles.isEmpty() && wanted.grants().isEmpty())) {
      throw DeclaredNames.refused(
          "options.actsAs",
          actsAs,
          "only without grants and roles, because that role's privileges apply");
    }
    return actsAs == null ? roles : List.of(actsAs);
  }
}
