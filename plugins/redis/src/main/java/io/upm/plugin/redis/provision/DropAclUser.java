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
public final class DropAclUser implements AgentAction<DropAclUser.Wanted> {
  static final String NAME = "drop-user";

  /**
   * The action's parameters.
   *
   * @param name the user name
   */
  public record Wanted(
      @JsonPropertyDescription("User name.")
          @NotNull
          @Pattern(regexp = UserName.PATTERN, message = UserName.WORDS)
          String name) {}

  @Override
  public ActionDescriptor<Wanted> descriptor() {
    return new ActionDescriptor<>(NAME, Wanted.class, true, Engine.RUNNING, false);
  }

  @Override
  public String description() {
    return "Drops a user from this server, and closes their connections.";
  }

  @Override
  public ActionResult run(Wanted wanted, ActionContext context) {
    UserName.refuseOwn(context.instance(), wanted.name());
    return new ServerUsers(context).drop(wanted.name());
  }
}
