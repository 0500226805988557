package io.upm.plugin.mysql.action;

import io.upm.plugin.mysql.client.WritableServer;
import io.upm.plugin.mysql.engine.TimeZones;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionDescriptor.Engine;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import java.util.Map;

/**
 * Reloads the time zone tables on the source, from where they replicate. Use it for a data
 * directory that UPM created without them, or after time zone rules have changed.
 */
public final class LoadTimeZones implements AgentAction<LoadTimeZones.Parameters> {
  /** The action has no parameters. */
  public record Parameters() {}

  @Override
  public ActionDescriptor<Parameters> descriptor() {
    return new ActionDescriptor<>(
        "load-time-zones", Parameters.class, false, Engine.RUNNING, false);
  }

  @Override
  public String description() {
    return "Loads the time zone tables into the source, from where they replicate.";
  }

  @Override
  public ActionResult run(Parameters parameters, ActionContext context) {
    String count =
        WritableServer.use(
            context,
            server -> {
              for (String statement : TimeZones.reloadStatements()) {
                server.run(statement);
              }
              return server
                  .row("SELECT COUNT(*) AS zones FROM mysql.time_zone_name")
                  .orElseThrow()
                  .getOrDefault("zones", "");
            });
    return new ActionResult(
        ("the server has %s named time zones; zones that it has already cached stay"
                    + " unchanged until")
                .formatted(count)
            + " its next start",
        Map.of("timeZones", count));
  }
}
