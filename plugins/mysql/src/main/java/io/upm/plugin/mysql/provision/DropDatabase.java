package io.upm.plugin.mysql.provision;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.mysql.client.Sql;
import io.upm.plugin.mysql.client.WritableServer;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionDescriptor.Engine;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.util.Map;

/** Drops a database with all its content. */
public final class DropDatabase implements AgentAction<DropDatabase.Parameters> {
  static final String NAME = "drop-database";

  /**
   * The action's parameters.
   *
   * @param name the database
   */
  public record Parameters(
      @JsonPropertyDescription("Name of the database, which is dropped with all its content.")
          @NotNull
          @Pattern(regexp = Sql.DATABASE, message = Sql.DATABASE_WORDS)
          String name) {}

  @Override
  public ActionDescriptor<Parameters> descriptor() {
    return new ActionDescriptor<>(NAME, Parameters.class, true, Engine.RUNNING, false);
  }

  @Override
  public String description() {
    return "Drops a database with all its content.";
  }

  @Override
  public ActionResult run(Parameters parameters, ActionContext context) {
    return WritableServer.use(
        context,
        session -> {
          WritableServer.runWithShortLockWait(
              session, "DROP DATABASE IF EXISTS " + Sql.quoted(parameters.name()));
          return new ActionResult(
              "database %s no longer exists".formatted(parameters.name()), Map.of());
        });
  }
}
