package io.upm.plugin.kit.ownership;

import io.upm.records.standby.FolderCodec;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.instance.Instance;
import java.util.Map;
import java.util.function.Supplier;

/** Makes a set the owner of its backup folder, whichever set has owned it so far. */
public record TakeOverFolder(Supplier<Registrar> registrar)
    implements AgentAction<TakeOverFolder.Parameters> {
  static final String NAME = FolderCodec.TAKE_OVER_ACTION;
  static final ActionDescriptor<Parameters> DESCRIPTOR =
      new ActionDescriptor<>(NAME, Parameters.class, true, ActionDescriptor.Engine.ANY, false);
  static final String DESCRIPTION =
      "Makes this set the owner of its backup folder. A set in another cluster with the same folder stops archiving and taking backups.";

  /** Runs a unit's {@link OwnershipRounds}, as a {@code StandbyAgent} does. */
  public interface Registrar {
    void takeOverFolder(Instance instance);
  }

  /** The action has no parameters. */
  public record Parameters() {}

  @Override
  public ActionDescriptor<Parameters> descriptor() {
    return DESCRIPTOR;
  }

  @Override
  public String description() {
    return DESCRIPTION;
  }

  @Override
  public ActionResult run(Parameters parameters, ActionContext context) {
    registrar.get().takeOverFolder(context.instance());
    return resultFor(context.instance());
  }

  static ActionResult resultFor(Instance instance) {
    var identity = instance.identity();
    return new ActionResult(
        "This set owns its backup folder %s. Take a backup: upm backup %s -n %s"
            .formatted(
                RegistrationFile.exists(instance)
                    ? "now"
                    : "from the next backup that runs on " + identity.unit(),
                identity.set(),
                identity.namespace()),
        Map.of());
  }
}
