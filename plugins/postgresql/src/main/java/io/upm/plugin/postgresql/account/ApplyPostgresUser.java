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
 * Makes a user, or gives a role that is there a login, the password and the rights that are
 * declared. What it was granted by hand stays.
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
              "What the user may do in databases: a database and privileges each. What was"
                  + " declared before and is left out is taken away.")
          List<Grant> grants,
      @JsonPropertyDescription("Any of roles, actsAs, connectionLimit, usernameKey.")
          @Nullable Options options,
      @JsonPropertyDescription("Whether names before the present one are to log in no longer.")
          @Nullable Boolean discardFormer) {}

  /** What a user may do in one database. */
  public record Grant(
      @JsonPropertyDescription("Name of the database, which need not be there yet.")
          @NotNull
          @Pattern(regexp = DeclaredNames.DATABASE, message = DeclaredNames.DATABASE_WORDS)
          String database,
      @JsonPropertyDescription("What the user may do in it.") @NotEmpty
          List<DatabasePrivilege> privileges) {}

  /** What only PostgreSQL has. */
  public record Options(
      @JsonPropertyDescription("Roles that it is a member of, between commas.")
          @Nullable String roles,
      @JsonPropertyDescription("Role that its sessions work as, and that owns what they make.")
          @Pattern(regexp = DeclaredNames.ROLE, message = DeclaredNames.ROLE_WORDS)
          @Nullable String actsAs,
      @JsonPropertyDescription("Connections at the same time.")
          @Pattern(regexp = DeclaredNames.LIMIT, message = DeclaredNames.LIMIT_WORDS)
          @Nullable String connectionLimit,
      @JsonPropertyDescription(
              "Key in the Secret with the name that clients log in with. When it changes with the password, the former pair works for a while.")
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
          "options.usernameKey", wanted.passwordKey(), "another key than that of the password");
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
          // The Secret may have changed again since the time of the former password began.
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

  /** A session that works as a role has that one's rights and no others. */
  private static List<String> roles(Wanted wanted, Options options) {
    List<String> roles = DeclaredNames.list("options.roles", options.roles());
    String actsAs = options.actsAs();
    if (actsAs != null && !(roles.isEmpty() && wanted.grants().isEmpty())) {
      throw DeclaredNames.refused(
          "options.actsAs", actsAs, "only without grants and roles, as that role's rights count");
    }
    return actsAs == null ? roles : List.of(actsAs);
  }
}
