package io.upm.plugin.elasticsearch.provision;

import io.upm.plugin.elasticsearch.Distribution;
import io.upm.plugin.elasticsearch.client.LocalServer;
import io.upm.plugin.kit.action.DeclaredUsers;
import io.upm.spi.Password;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.action.ProvisionDescriptor;
import java.util.Map;
import java.util.Optional;

/** Gives a declared user its password and roles. */
public final class ApplyElasticsearchUser implements AgentAction<ElasticsearchUser> {
  @Override
  public ActionDescriptor<ElasticsearchUser> descriptor() {
    return new ActionDescriptor<>(
        "apply-user", ElasticsearchUser.class, false, ActionDescriptor.Engine.RUNNING, false);
  }

  @Override
  public String description() {
    return "Creates a declared user and its role, or updates them.";
  }

  @Override
  public Optional<ProvisionDescriptor> provision() {
    return Optional.of(
        new ProvisionDescriptor(ProvisionDescriptor.Subject.USER, DropElasticsearchUser.NAME));
  }

  @Override
  public ActionResult run(ElasticsearchUser user, ActionContext context) {
    ElasticsearchUser.refuseReserved(user.name(), context.instance());
    Password password = DeclaredUsers.password(user.passwordKey(), context);
    LocalServer server = LocalServer.of(context.instance());
    String message = "User %s is as declared.".formatted(user.name());
    if (Distribution.isOpenSearch(context.instance())) {
      new OpenSearchUsers(server.connect()).apply(user, password);
      return new ActionResult(message, Map.of());
    }
    return new ActionResult(
        message,
        new NativeUsers(server).apply(user, password)
            ? Map.of(ProvisionDescriptor.FORMER_KEPT, "true")
            : Map.of());
  }
}
