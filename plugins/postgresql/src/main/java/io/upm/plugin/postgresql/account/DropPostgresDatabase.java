package io.upm.plugin.postgresql.account;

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
public final class DropPostgresDatabase implements AgentAction<DropPostgresDatabase.Wanted> {
  static final String NAME = "drop-database";

  /** Parameters of the action. */
  public record Wanted(
      @JsonPropertyDescription("Name of the database.")
          @NotNull
          @Pattern(regexp = DeclaredNames.DATABASE, message = DeclaredNames.DATABASE_WORDS)
          String name) {}

  @Override
  public ActionDescriptor<Wanted> descriptor() {
    return new ActionDescriptor<>(NAME, Wanted.class, true, Engine.RUNNING, false);
  }

  @Override
  public String description() {
    return "Drops a database with all its data, and terminates its connections.";
  }

  @Override
  public ActionResult run(Wanted wanted, ActionContext context) {
    return PostgresProvisioning.use(
        context,
        server -> {
          if (DeclaredNames.fits(wanted.name())) {
            server.change(
                "DROP DATABASE IF EXISTS " + Quoted.identifier(wanted.name()) + " WITH (FORCE)");
          }
          return new ActionResult("database " + wanted.name() + " no longer exists", Map.of());
        });
  }
}
