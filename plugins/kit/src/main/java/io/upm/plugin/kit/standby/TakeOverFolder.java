package io.upm.plugin.kit.standby;

import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import java.util.Map;
import java.util.function.Supplier;

/** Makes a set the owner of its backup folder, whichever set has owned it so far. */
public record TakeOverFolder(Supplier<StandbyAgent> standby)
    implements AgentAction<TakeOverFolder.Parameters> {
  static final String NAME = "take-over-backup-folder";

  /** The action has no parameters. */
  public record Parameters() {}

  @Override
  public ActionDescriptor<Parameters> descriptor() {
    return new ActionDescriptor<>(NAME, Parameters.class, true, ActionDescriptor.Engine.ANY, false);
  }

  @Override
  public String description() {
    return "Makes this set the owner of its backup folder. A set in another cluster with the same folder stops archiving and taking backups.";
  }

  @Override
  public ActionResult run(Parameters parameters, ActionContext context) {
    standby.get().takeOverFolder(context.instance());
    var identity = context.instance().identity();
    return new ActionResult(
        "This set owns its backup folder %s. Take a backup: upm backup %s -n %s"
            .formatted(
                RegistrationFile.exists(context.instance())
                    ? "now"
                    : "from the next backup that runs on " + identity.unit(),
                identity.set(),
                identity.namespace()),
        Map.of());
  }
}
