package io.upm.plugin.kit.recovery;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.action.RecoveryActions;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.sql.SQLException;
import java.util.Map;

/** The action that gives the current position in the primary's log a name. */
public record CreateRestorePoint(RecoveryEngine engine)
    implements AgentAction<CreateRestorePoint.Parameters> {
  /** The action's parameters. */
  public record Parameters(
      @JsonPropertyDescription("Name of the restore point.")
          @NotNull
          @Pattern(
              regexp = RecoveryActions.RESTORE_POINT_NAME,
              message = RecoveryActions.RESTORE_POINT_NAME_RULE)
          String name) {}

  @Override
  public ActionDescriptor<Parameters> descriptor() {
    return new ActionDescriptor<>(
        RecoveryActions.CREATE_RESTORE_POINT,
        Parameters.class,
        /* destructive= */ false,
        ActionDescriptor.Engine.RUNNING,
        /* cancellable= */ true);
  }

  @Override
  public String description() {
    return "Used by upm restore-point: writes a named restore point into the primary's log.";
  }

  @Override
  public boolean internal() {
    return true;
  }

  @Override
  public ActionResult run(Parameters parameters, ActionContext context) {
    try {
      if (engine.writableRunId(context).isEmpty()) {
        throw PluginException.user(
            "%s is read-only. Create the restore point on the primary."
                .formatted(context.instance().identity().unit()));
      }
      engine.createRestorePoint(parameters.name(), context);
    } catch (SQLException e) {
      throw PluginException.retryable(
          "The restore point can't be created: " + engine.describe(e), e);
    }
    return new ActionResult("Restore point %s is created.".formatted(parameters.name()), Map.of());
  }
}
