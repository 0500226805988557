package io.upm.plugin.postgresql.provision;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.postgresql.client.Quoted;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionDescriptor.Engine;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.util.Map;

/** Drops a database. Its {@link GrantRoles} are kept for the users that still declare it. */
public final class DropPostgresDatabase implements AgentAction<DropPostgresDatabase.Parameters> {
  static final String NAME = "drop-database";

  /** Parameters of the action. */
  public record Parameters(
      @JsonPropertyDescription("Name of the database.")
          @NotNull
          @Pattern(regexp = DeclaredNames.DATABASE, message = DeclaredNames.DATABASE_WORDS)
          String name) {}

  @Override
  public ActionDescriptor<Parameters> descriptor() {
    return new ActionDescriptor<>(NAME, Parameters.class, true, Engine.RUNNING, false);
  }

  @Override
  public String description() {
    return "Drops a database with all its data, and terminates its connections.";
  }

  @Override
  public ActionResult run(Parameters parameters, ActionContext context) {
    return PostgresProvisioning.onPrimary(
        context,
        server -> {
          if (DeclaredNames.fits(parameters.name())) {
            server.change(
                "DROP DATABASE IF EXISTS "
                    + Quoted.identifier(parameters.name())
                    + " WITH (FORCE)");
          }
          return new ActionResult("database " + parameters.name() + " no longer exists", Map.of());
        });
  }
}
