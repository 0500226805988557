package io.upm.plugin.kit.standby;

import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.topology.StandbyProtocol;
import java.util.function.Supplier;

/** Gives a standby's unit a new copy of its source's data. */
public record ReseedStandby(Supplier<StandbyAgent> standby)
    implements AgentAction<ReseedStandby.Parameters> {
  /** The action has no parameters. */
  public record Parameters() {}

  @Override
  public ActionDescriptor<Parameters> descriptor() {
    return new ActionDescriptor<>(
        StandbyProtocol.RESEED_ACTION,
        Parameters.class,
        true,
        ActionDescriptor.Engine.STOPPED,
        true);
  }

  @Override
  public String description() {
    return "Replaces the data of a unit of a set with spec.standbyOf by the source's newest backup. The old data is moved aside.";
  }

  @Override
  public void precheck(Parameters parameters, ActionContext context) {
    var _ = standby.get().reseeder(context.instance()).prepare();
  }

  @Override
  public ActionResult run(Parameters parameters, ActionContext context) {
    return standby.get().seed(standby.get().reseeder(context.instance()), context);
  }
}
