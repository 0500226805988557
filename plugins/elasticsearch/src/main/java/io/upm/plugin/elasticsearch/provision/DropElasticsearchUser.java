package io.upm.plugin.elasticsearch.provision;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.elasticsearch.Distribution;
import io.upm.plugin.elasticsearch.client.LocalServer;
import io.upm.plugin.elasticsearch.config.ElasticsearchConfig;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.util.Map;

/** Removes a declared user. */
public final class DropElasticsearchUser implements AgentAction<DropElasticsearchUser.Parameters> {
  static final String NAME = "drop-user";

  /** The parameters of the action. */
  public record Parameters(
      @JsonPropertyDescription("The user's name.")
          @NotNull
          @Pattern(
              regexp = ElasticsearchConfig.USER_NAME,
              message = ElasticsearchConfig.USER_NAME_WORDS)
          String name) {}

  @Override
  public ActionDescriptor<Parameters> descriptor() {
    return new ActionDescriptor<>(
        NAME, Parameters.class, true, ActionDescriptor.Engine.RUNNING, false);
  }

  @Override
  public String description() {
    return "Removes a user, its own role and its API keys.";
  }

  @Override
  public ActionResult run(Parameters user, ActionContext context) {
    ElasticsearchUser.refuseReserved(user.name(), context.instance());
    LocalServer server = LocalServer.of(context.instance());
    if (Distribution.isOpenSearch(context.instance())) {
      new OpenSearchUsers(server.connect()).drop(user.name());
    } else {
      new NativeUsers(server).drop(user.name());
    }
    return new ActionResult("User %s is removed.".formatted(user.name()), Map.of());
  }
}
