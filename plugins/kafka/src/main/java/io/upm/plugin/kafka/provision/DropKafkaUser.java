package io.upm.plugin.kafka.provision;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kafka.client.KafkaConnection;
import io.upm.plugin.kafka.client.LocalNode;
import io.upm.plugin.kafka.client.ScramUsers;
import io.upm.plugin.kafka.config.KafkaSettings;
import io.upm.plugin.kit.action.DeclaredUsers;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.util.Map;

/** Removes a declared user. */
public final class DropKafkaUser implements AgentAction<DropKafkaUser.Parameters> {
  static final String NAME = "drop-user";

  /** Parameters of the action. */
  public record Parameters(
      @JsonPropertyDescription("User name.")
          @NotNull
          @Pattern(regexp = KafkaSettings.USER_NAME, message = KafkaSettings.USER_NAME_REQUIREMENT)
          String name) {}

  @Override
  public String description() {
    return "Removes a user with their ACLs and quotas.";
  }

  @Override
  public ActionDescriptor<Parameters> descriptor() {
    return new ActionDescriptor<>(
        NAME, Parameters.class, true, ActionDescriptor.Engine.RUNNING, false);
  }

  @Override
  public ActionResult run(Parameters user, ActionContext context) {
    DeclaredUsers.refuseOwn(user.name(), KafkaEngine.DESCRIPTOR, context.instance());
    try (KafkaConnection wire = LocalNode.of(context).connect()) {
      ScramUsers.drop(wire.admin(), user.name());
      var rights = new KafkaUserPermissions(wire, user.name());
      rights.revokeAll();
      rights.setQuotas(ApplyKafkaUser.ClientQuotas.NONE);
    }
    return new ActionResult("user %s was removed".formatted(user.name()), Map.of());
  }
}
