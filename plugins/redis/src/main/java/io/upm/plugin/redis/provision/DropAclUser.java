package io.upm.plugin.redis.provision;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionDescriptor.Engine;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;

/** Drops a user from this server, which closes the user's connections. */
public final class DropAclUser implements AgentAction<DropAclUser.Parameters> {
  static final String NAME = "drop-user";

  /**
   * The action's parameters.
   *
   * @param name the user name
   */
  public record Parameters(
      @JsonPropertyDescription("User name.")
          @NotNull
          @Pattern(regexp = UserName.PATTERN, message = UserName.REQUIREMENT)
          String name) {}

  @Override
  public ActionDescriptor<Parameters> descriptor() {
    return new ActionDescriptor<>(NAME, Parameters.class, true, Engine.RUNNING, false);
  }

  @Override
  public String description() {
    return "Drops a user from this server, and closes their connections.";
  }

  @Override
  public ActionResult run(Parameters parameters, ActionContext context) {
    UserName.refuseReserved(context.instance(), parameters.name());
    return new ServerUsers(context).drop(parameters.name());
  }
}
