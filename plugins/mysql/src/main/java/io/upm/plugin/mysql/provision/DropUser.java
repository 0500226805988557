package io.upm.plugin.mysql.provision;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.kit.action.DeclaredUsers;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.client.WritableServer;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionDescriptor.Engine;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.util.Map;

/** Drops a user. The objects that they created stay. */
public final class DropUser implements AgentAction<DropUser.Parameters> {
  static final String NAME = "drop-user";

  /**
   * The action's parameters.
   *
   * @param name the user name
   * @param host the hosts that the user may connect from
   */
  public record Parameters(
      @JsonPropertyDescription("User name.")
          @NotNull
          @Pattern(regexp = UserRules.USER, message = UserRules.USER_WORDS)
          String name,
      @JsonPropertyDescription("Hosts that the user may connect from.")
          @JsonProperty(defaultValue = "%")
          @Pattern(regexp = UserRules.HOST, message = UserRules.HOST_WORDS)
          String host) {}

  @Override
  public ActionDescriptor<Parameters> descriptor() {
    return new ActionDescriptor<>(NAME, Parameters.class, true, Engine.RUNNING, false);
  }

  @Override
  public String description() {
    return "Drops a user. The objects that they created stay.";
  }

  @Override
  public ActionResult run(Parameters parameters, ActionContext context) {
    DeclaredUsers.refuseOwn(parameters.name(), MysqlEngine.DESCRIPTOR, context.instance());
    return WritableServer.use(
        context,
        session -> {
          WritableServer.awaitReplicas(session);
          session.run("DROP USER IF EXISTS ?@?", parameters.name(), parameters.host());
          EndUserSessions.disconnect(session, parameters);
          return new ActionResult(
              "user %s@%s no longer exists".formatted(parameters.name(), parameters.host()),
              Map.of());
        });
  }
}
