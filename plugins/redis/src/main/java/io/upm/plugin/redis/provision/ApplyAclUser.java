package io.upm.plugin.redis.provision;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.kit.action.DeclaredUsers;
import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionDescriptor.Engine;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.action.ProvisionDescriptor;
import io.upm.spi.action.ProvisionDescriptor.Subject;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Creates a declared user on this server, or updates its password and rules. */
public final class ApplyAclUser implements AgentAction<ApplyAclUser.Parameters> {
  /**
   * The action's parameters.
   *
   * @param name the user name
   * @param passwordKey the key in the action's Secret
   * @param options the user's permissions; required, because omitting them would revoke all
   * @param discardFormer whether to remove the user's previous passwords
   */
  public record Parameters(
      @JsonPropertyDescription("User name.")
          @NotNull
          @Pattern(regexp = UserName.PATTERN, message = UserName.REQUIREMENT)
          String name,
      @JsonPropertyDescription("Key of the password in the Secret.") @NotBlank String passwordKey,
      @JsonPropertyDescription("The user's permissions.") @NotNull @Valid Options options,
      @JsonPropertyDescription("Whether to remove the user's previous passwords.")
          @Nullable Boolean discardFormer) {
    /**
     * Returns the arguments for {@code ACL SETUSER}.
     *
     * @throws PluginException of kind USER if the rules contain a password
     */
    List<String> rules() {
      if (AclRules.containsPassword(options.rules())) {
        throw PluginException.user(
            "options.rules contains a password; put it in the Secret that secretRef"
                + " names instead");
      }
      return AclRules.withConnectionCommands(AclRules.parse(options.rules()));
    }

    /** Returns a warning to append to the action's message, or an empty string. */
    String warning() {
      return AclRules.lacksKeys(options.rules())
          ? ". Warning: its rules give it no keys, so each command on a key fails with NOPERM."
              + " Add a pattern such as ~%s:* or ~* to options.rules".formatted(name)
          : "";
    }

    boolean discardsPrevious() {
      return Boolean.TRUE.equals(discardFormer);
    }
  }

  /**
   * A user's permissions.
   *
   * @param rules the rules in the syntax of {@code ACL SETUSER}
   */
  public record Options(
      @JsonPropertyDescription(
              "All of the user's permissions, in the syntax of ACL SETUSER: ~orders:*"
                  + " &news +@read +@write -@dangerous. Administrative commands are always"
                  + " excluded.")
          @NotBlank
          String rules) {
    public Options {
      // An error thrown here quotes the rules, so it must not be thrown if they contain a password.
      if (!AclRules.containsPassword(rules)) {
        AclRules.parse(rules);
      }
    }
  }

  @Override
  public ActionDescriptor<Parameters> descriptor() {
    return new ActionDescriptor<>("apply-user", Parameters.class, false, Engine.RUNNING, false);
  }

  @Override
  public String description() {
    return "Creates a declared user on this server, or sets their password and rules.";
  }

  @Override
  public Optional<ProvisionDescriptor> provision() {
    return Optional.of(new ProvisionDescriptor(Subject.USER, DropAclUser.NAME, true));
  }

  @Override
  public ActionResult run(Parameters parameters, ActionContext context) {
    UserName.refuseReserved(context.instance(), parameters.name());
    Password password = DeclaredUsers.password(parameters.passwordKey(), context);
    return new ServerUsers(context).apply(parameters, password);
  }
}
