package io.upm.plugin.mysql.provision;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.kit.action.DeclaredUsers;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.client.LoginPassword;
import io.upm.plugin.mysql.client.WritableServer;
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
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Creates a user, or sets the declared password and privileges of an existing one. Undeclared
 * global privileges, table privileges and roles are not changed.
 */
public final class ApplyUser implements AgentAction<ApplyUser.Parameters> {
  /**
   * The action's parameters.
   *
   * @param name the user name
   * @param host the hosts that the user may connect from
   * @param passwordKey the key in the action's Secret
   * @param grants all of the user's database privileges
   * @param discardFormer whether to discard the secondary password
   * @param options its global privileges
   */
  public record Parameters(
      @JsonPropertyDescription("User name.")
          @NotNull
          @Pattern(regexp = UserRules.USER, message = UserRules.USER_WORDS)
          String name,
      @JsonPropertyDescription("Hosts that the user may connect from.")
          @JsonProperty(defaultValue = "%")
          @Pattern(regexp = UserRules.ADDRESS, message = UserRules.ADDRESS_WORDS)
          String host,
      @JsonPropertyDescription("Key of the password in the Secret.") @NotBlank String passwordKey,
      @JsonPropertyDescription(
              "All database privileges of the user, each entry with a database and its"
                  + " privileges. Other database privileges are revoked.")
          List<Grant> grants,
      @JsonPropertyDescription("Whether to discard the previous password.")
          @Nullable Boolean discardFormer,
      @JsonPropertyDescription("Any of replication, flushTables.") @Nullable Options options) {
    /**
     * Returns MySQL's privilege names by database pattern, as the server stores them.
     *
     * @param literal whether the server treats the pattern as a literal name
     * @param folded whether the server stores database names in lower case
     */
    Map<String, Set<String>> privileges(boolean literal, boolean folded) {
      var all = new TreeMap<String, Set<String>>();
      for (Grant grant : grants) {
        GrantedDatabases where = grant.databases(folded);
        Set<String> at = all.computeIfAbsent(where.pattern(literal), key -> new TreeSet<>());
        // The server uses only the most specific of the grants that match a database.
        grants.stream()
            .filter(other -> other.databases(folded).includes(where))
            .flatMap(other -> Privilege.expand(other.privileges()).stream())
            .forEach(one -> at.add(one.sql()));
      }
      return all;
    }

    boolean discardsOldPassword() {
      return Boolean.TRUE.equals(discardFormer);
    }
  }

  /**
   * A user's privileges in one database.
   *
   * @param database the database
   * @param privileges the privileges
   */
  public record Grant(
      @JsonPropertyDescription(
              "Name of the database, which doesn't have to exist yet. A final * matches any ending.")
          @NotNull
          @Pattern(regexp = GrantedDatabases.RULE, message = GrantedDatabases.RULE_WORDS)
          String database,
      @JsonPropertyDescription("Privileges of the user in this database.") @NotEmpty
          List<Privilege> privileges) {
    GrantedDatabases databases(boolean folded) {
      return new GrantedDatabases(folded ? database.toLowerCase(Locale.ROOT) : database);
    }
  }

  /** The options that are specific to MySQL. */
  public record Options(
      @JsonPropertyDescription(
              "Whether the user may read the binary log, and so the changes of all databases.")
          @Pattern(regexp = DeclaredUsers.BOOLEAN, message = DeclaredUsers.BOOLEAN_WORDS)
          @FormField(
              advanced = true,
              choices = {"true", "false"})
          @Nullable String replication,
      @JsonPropertyDescription(
              "Whether the user may take the global read lock, which blocks all writes.")
          @Pattern(regexp = DeclaredUsers.BOOLEAN, message = DeclaredUsers.BOOLEAN_WORDS)
          @FormField(
              advanced = true,
              choices = {"true", "false"})
          @Nullable String flushTables) {}

  @Override
  public ActionDescriptor<Parameters> descriptor() {
    return new ActionDescriptor<>("apply-user", Parameters.class, false, Engine.RUNNING, false);
  }

  @Override
  public String description() {
    return "Creates a declared user, or sets their password and privileges.";
  }

  @Override
  public Optional<ProvisionDescriptor> provision() {
    return Optional.of(new ProvisionDescriptor(Subject.USER, DropUser.NAME));
  }

  @Override
  public ActionResult run(Parameters parameters, ActionContext context) {
    DeclaredUsers.refuseOwn(parameters.name(), MysqlEngine.DESCRIPTOR, context.instance());
    Password password = DeclaredUsers.password(parameters.passwordKey(), context);
    LoginPassword.check(parameters.name(), password);
    return WritableServer.use(
        context,
        session -> new MysqlUserReconciler(session, parameters, context::log).apply(password));
  }
}
